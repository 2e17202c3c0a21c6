import { useMemo } from 'react';
import type { ChatClient } from '../../../src/client/chat-client.js';
import { serverClock } from '../../../src/client/transport/server-clock.js';
import type { Time } from '../../../src/client/types.js';
import { useLiveList, type ListSource } from './use-live-list.js';
import { usePolling } from './use-polling.js';

export type PolledData<T> = {
  /** The last response. It stays when a later request fails. */
  readonly value: T | undefined;
  /** When `value` arrived. */
  readonly time: Time;
  /** Why the value is missing or outdated. Empty if nothing has failed. */
  readonly problem: string;
  readonly reload: () => Promise<void>;
};

/** Reads every `interval` milliseconds, because no event reports changes. Pass the same `read` each time. */
export function usePolledData<T>(read: (client: ChatClient) => Promise<T>, interval = 10_000): PolledData<T> {
  const source = useMemo(
    (): ListSource<{ readonly value: T; readonly time: Time }> => ({
      load: async (client) => [{ value: await read(client), time: serverClock.time() }],
      changed: () => false,
    }),
    [read],
  );
  const { items: [last] = [], problem, list } = useLiveList(source);
  usePolling(list, interval);
  return {
    value: last?.value,
    time: last?.time ?? 0,
    problem,
    reload: async () => list?.load(),
  };
}
