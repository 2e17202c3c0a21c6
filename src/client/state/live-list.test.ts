import { Code } from '@connectrpc/connect';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ClientError } from '../client-error.js';
import type { ChatSnapshot } from './chat-snapshot.js';
import { LiveList } from './live-list.js';

it('repeats a load that fails while the stream stays connected', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const load = vi
    .fn<() => Promise<string[]>>()
    .mockRejectedValueOnce(new ClientError(Code.Unavailable, 'STORE_UNAVAILABLE', ''))
    .mockResolvedValue(['due']);
  const list = new LiveList(load);
  const snapshot = { connection: { state: 'connected' } } as ChatSnapshot;
  const listen = () => () => undefined;
  list.start({ getSnapshot: () => snapshot, subscribe: listen, on: listen }, 'remindersChanged');
  await vi.runAllTimersAsync();
  expect(list.getSnapshot()).toEqual({ items: ['due'] });
});
