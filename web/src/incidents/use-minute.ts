import { useEffect, useState } from 'react';
import { serverClock } from '../../../src/client/transport/server-clock.js';
import type { Time } from '../../../src/client/types.js';
import { watchClock } from '../ui/time/watch-clock.js';

/** The servers' time. Renders the component often enough for texts that count minutes. */
export function useMinute(): Time {
  const [, setTicks] = useState(0);
  useEffect(
    () =>
      watchClock(
        () => Date.now() + 10_000,
        () => setTicks((ticks) => ticks + 1),
      ),
    [],
  );
  return serverClock.time();
}
