import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { ChatError } from '../../chat/errors/chat-error.js';
import { ParsedRequests } from './parsed-requests.js';
import { RequestDeadline } from './request-deadline.js';

const mebibyte = 1_024 * 1_024;

/** A request's name begins with its sender's letter. Costs are in MiB. */
function start(limit = 100) {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const parsed = new ParsedRequests(limit * mebibyte);
  const running = new Map<string, () => void>();
  const refused: string[] = [];
  const send = (name: string, cost: number): void => {
    const work = async () => new Promise<void>((resolve) => running.set(name, resolve));
    parsed
      .run(name.charAt(0), { bytes: mebibyte, cost: cost * mebibyte }, work)
      .catch((error: unknown) => refused.push(`${name} ${(error as ChatError).reason}`));
  };
  const flood = (sender: string, count: number, cost: number): void => {
    for (let i = 1; i <= count; i += 1) send(`${sender}${i}`, cost);
  };
  const end = async (...names: readonly string[]): Promise<void> => {
    for (const name of names) {
      running.get(name)?.();
      running.delete(name);
    }
    await nextTurn();
    await nextTurn();
  };
  return { parsed, send, flood, end, refused, running: () => [...running.keys()] };
}

it('begins requests at once while they fit, and the others in order as memory is released', async () => {
  const { parsed, flood, end, running } = start();
  flood('a', 6, 10);
  expect(running()).toEqual(['a1', 'a2', 'a3', 'a4']);
  await end('a2');
  expect(running()).toEqual(['a1', 'a3', 'a4', 'a5']);
  await end(...running());
  await end('a6');
  expect([parsed.bytes, vi.getTimerCount()]).toEqual([0, 0]);
});

it.each([10, 0.5])('leaves room for other senders during a flood of requests that cost %d MiB', (cost) => {
  const { send, flood, running } = start(64);
  flood('a', 90, cost);
  send('b', cost);
  expect(running()).toContain('b');
});

it('leaves room for small requests while many senders flood it with large ones', async () => {
  const { parsed, send, flood, end, running } = start();
  for (const sender of 'abcdefghijkl') flood(sender, 12, 1);
  await end();
  expect(parsed.bytes).toBeLessThanOrEqual(75 * mebibyte);
  send('a-small', 0.1);
  expect(running()).toContain('a-small');
});

it('lets senders take turns, also with requests that cost more than the limit', async () => {
  const { send, flood, end, running } = start();
  flood('a', 20, 30);
  send('b', 1_000);
  // These would fit, but would keep the room from ever being free.
  flood('c', 2, 1);
  await end('a1');
  expect(running()).toEqual(['a2']);
  await end('a2');
  expect(running()).toEqual(['b', 'c1']);
});

it("keeps a sender's small requests in order", async () => {
  const { send, flood, end, running } = start(1);
  flood('a', 2, 0.5);
  send('a3', 0.000_1);
  expect(running()).toEqual(['a1']);
  await end('a1');
  await end('a2');
  expect(running()).toEqual(['a3']);
});

it('lets the event loop turn between waiting requests', async () => {
  const { parsed } = start();
  let count = 0;
  const all = [1, 2, 3, 4].map(async () =>
    parsed.run('a', { bytes: 1, cost: Infinity }, async () => Promise.resolve((count += 1))),
  );
  await nextTurn();
  expect(count).toBeLessThan(4);
  await Promise.all(all);
});

it('refuses at once when too much of one sender waits, and the rest after 20 s', async () => {
  const { parsed, send, flood, end, refused, running } = start();
  flood('a', 98, 50);
  send('b', 50);
  await end();
  expect(refused).toEqual(['a98 SERVER_OVERLOADED']);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(refused).toHaveLength(98);
  await end('a1');
  send('b', 50);
  expect([running(), parsed.bytes]).toEqual([['b'], 50 * mebibyte]);
});

it('counts work that outlasts its deadline until it has ended', async () => {
  const { parsed, end } = start();
  const deadline = new RequestDeadline(100);
  let finish = (): void => undefined;
  const work = async () => deadline.apply('change', async () => new Promise<void>((done) => (finish = done)));
  const outcome = parsed.run('a', { bytes: 1, cost: 7 }, work, deadline).catch((error: unknown) => error);
  await vi.advanceTimersByTimeAsync(100);
  expect([await outcome, parsed.bytes]).toMatchObject([{ reason: 'OUTCOME_UNKNOWN' }, 7]);
  finish();
  await end();
  expect(parsed.bytes).toBe(0);
});
