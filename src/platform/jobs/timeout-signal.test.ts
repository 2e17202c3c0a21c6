import { once } from 'node:events';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { timeoutSignal } from './timeout-signal.js';

it('times out although garbage is collected meanwhile', async () => {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  const signal = timeoutSignal(200, new AbortController().signal);
  const aborted = once(signal, 'abort');
  await nextTurn();
  collect();
  await aborted;
  expect(signal.reason).toMatchObject({ name: 'TimeoutError' });
});

it('aborts with the given signal', () => {
  const closing = new AbortController();
  const signal = timeoutSignal(60_000, closing.signal);
  closing.abort('closed');
  expect(signal.reason).toBe('closed');
});
