import { expect, it, onTestFinished, vi } from 'vitest';
import { systemClock } from '../async/clock.js';
import type { ChatSnapshot } from '../state/chat-snapshot.js';
import type { ChatEvent, Message } from '../types.js';
import { UrgentNotifier } from './urgent-notifier.js';

it('rings again while a message waits, but not in quiet hours or for each change', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const message = { conversationId: 'c', seq: 1, content: { type: 'urgent' } } as Message;
  let pending = [{ message, mayRing: false }];
  let emit: (event: ChatEvent) => void = () => undefined;
  let rings = 0;
  const notifier = new UrgentNotifier({
    list: async () => Promise.resolve(pending),
    clock: systemClock,
    ring: () => (rings += 1),
  });
  const ringsAfter = async (seconds: number) => {
    await vi.advanceTimersByTimeAsync(seconds * 1_000);
    return rings;
  };
  notifier.start({
    getSnapshot: () => ({ connection: { state: 'connected' } }) as ChatSnapshot,
    subscribe: () => () => undefined,
    on: (listener) => {
      emit = listener;
      return () => undefined;
    },
  });
  expect(await ringsAfter(1)).toBe(0);
  pending = [{ message, mayRing: true }];
  emit({ type: 'quietChanged' });
  expect(await ringsAfter(1)).toBe(1);
  emit({ type: 'messageChanged', message, mentioned: [] });
  expect(await ringsAfter(1)).toBe(1);
  expect(await ringsAfter(120)).toBe(2);
  pending = [];
  expect(await ringsAfter(600)).toBe(2);
  notifier.close();
});
