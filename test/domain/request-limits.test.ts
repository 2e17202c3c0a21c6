import { expect, it } from 'vitest';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { defaultLimits } from '../../src/config/limits-config.js';
import { RequestLimits } from '../../src/rpc/limits/request-limits.js';

it('lets an account have eight lists at a time, and others meanwhile', async () => {
  const limits = new RequestLimits(defaultLimits, Date.now);
  const ends: (() => void)[] = [];
  const endless = async () => new Promise<void>((resolve) => ends.push(resolve));
  const ann = Array.from({ length: 8 }, async () => limits.list('ann', endless));
  const refused = await limits.list('ann', endless).catch((error: unknown) => error);
  expect(refused).toBeInstanceOf(ChatError);
  expect(refused).toMatchObject({ reason: 'CALLS_TOO_MANY', retryDelay: 1_000 });
  expect(await limits.list('ben', async () => Promise.resolve('found'))).toBe('found');
  for (const end of ends) end();
  await Promise.all(ann);
  expect(await limits.list('ann', async () => Promise.resolve('found'))).toBe('found');
});

it('lets an account make 200 tokens or hooks at once, and one a minute after that', () => {
  let now = 0;
  const limits = new RequestLimits(defaultLimits, () => now);
  const make = (accountId: string) => () => limits.botAccess({ accountId });
  for (let i = 0; i < 200; i += 1) make('ann')();
  expect(make('ann')).toThrow(expect.objectContaining({ reason: 'CALLS_TOO_MANY', retryDelay: 60_000 }));
  expect(make('ben')).not.toThrow();
  now += 60_000;
  expect(make('ann')).not.toThrow();
});

it('lets the event loop run between the pages of a long queue, although no read waits', async () => {
  const limits = new RequestLimits(defaultLimits, Date.now);
  let read = 0;
  const readBeforeTurn = new Promise((resolve) => setImmediate(() => resolve(read)));
  await Promise.all(
    Array.from({ length: 100 }, () => limits.page('ann', () => Promise.resolve((read += 1)))),
  );
  expect([await readBeforeTurn, read]).toEqual([16, 100]);
});

it('bounds the sign-ins that a flood from many addresses begins, and still admits other networks', () => {
  const limits = new RequestLimits(defaultLimits, () => 0);
  const admitted = (count: number, addressOf: (i: number) => string) =>
    Array.from({ length: count }, (_, i) => addressOf(i)).filter((address) => {
      try {
        limits.signIn(address);
        return true;
      } catch {
        return false;
      }
    }).length;
  expect(admitted(10_100, (i) => `2001:db8:0:${i.toString(16)}::1`)).toBe(10_050);
  expect(admitted(20, () => '192.0.2.1')).toBe(20);
  expect(admitted(10_000, (i) => `2001:db8:${(i + 1).toString(16)}::1`)).toBe(9_930);
});
