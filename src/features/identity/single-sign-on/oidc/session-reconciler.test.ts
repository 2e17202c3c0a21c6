import { expect, it } from 'vitest';
import { silentLogger } from '../../../../../test/testkit/domain/test-chat.js';
import { MemoryStore } from '../../../../../test/testkit/store/memory-store.js';
import { tables } from '../../../../chat/tables/tables.js';
import type { TokenCheck } from '../identities/sign-in-provider.js';
import { signInTables } from '../tables.js';
import { ProviderSessions } from './provider-sessions.js';
import { SessionReconciler, type SessionReconcilerParts } from './session-reconciler.js';

type Options = {
  readonly answer?: (person: number) => TokenCheck['result'];
  readonly isInUse?: (person: number) => boolean;
};

/** So many people who are signed in. The account id and the refresh token of each are its number. */
async function start(count: number, { answer = () => 'valid', isInUse = () => true }: Options = {}) {
  const store = new MemoryStore();
  const people = Array.from({ length: count }, (_, i) => String(i).padStart(22, '0'));
  const writes = people.flatMap((id) => {
    const record = { provider: 'work', issuer: 'i', subject: id, sid: '', refreshToken: Buffer.from(id) };
    return [
      {
        type: 'put',
        key: signInTables.session.key(id, 's'),
        value: signInTables.session.encode({ ...record, refreshExpireTime: 0 }),
      } as const,
    ];
  });
  for (let at = 0; at < count; at += 500)
    await store.commit({ checks: [], writes: writes.slice(at, at + 500) });
  const value = new Uint8Array(1);
  for (const id of people)
    await store.commit({ checks: [], writes: [{ type: 'put', key: tables.session.key(id, 's'), value }] });
  let now = 0;
  let asked: number[] = [];
  const ended = new Set<number>();
  const suspended = new Set<number>();
  const refused = new Set<number>();
  const context = { store, now: () => now, elapsed: () => now, logger: silentLogger };
  const revoke = async ({ accountId }: { accountId: string }) =>
    Promise.resolve(void ended.add(Number(accountId)));
  const check = async (token: string) => {
    asked.push(Number(token));
    return Promise.resolve({ result: answer(Number(token)) });
  };
  const reconciler = new SessionReconciler({
    groups: new Map(),
    context,
    every: 40_000,
    isMyTurn: () => true,
    live: { isInUse: (id: string) => isInUse(Number(id)) },
    providers: [{ id: 'work', check }],
    outsideSessions: new ProviderSessions(context, { revoke }),
    passwordRule: { permits: async () => Promise.resolve(true) },
    leavers: {
      suspend: async (id: string) => Promise.resolve(void suspended.add(Number(id))),
      noteRefusal: async (id: string) => Promise.resolve(void refused.add(Number(id))),
    },
    seal: { open: async (sealed: Uint8Array) => Promise.resolve(Buffer.from(sealed).toString()) },
  } as unknown as SessionReconcilerParts);
  /** Returns whom the provider was asked about. */
  const pass = async (seconds: number) => {
    asked = [];
    for (let i = 0; i < seconds; i += 4, now += 4_000) await reconciler.round();
    return asked;
  };
  // A node waits before it takes over.
  await pass(12);
  return { store, pass, ended, suspended, refused, reconciler };
}

it('leaves tokens alone while a restore is unfinished', async () => {
  const { store, pass } = await start(1, { answer: () => 'valid' });
  const value = tables.importMarker.encode({ file: '', run: '', line: 1, state: 'unfinished' });
  await store.commit({ checks: [], writes: [{ type: 'put', key: tables.importMarker.key(), value }] });
  expect(await pass(40)).toEqual([]);
});

it('puts any of 1,500 people out within 40 seconds of being disabled', async () => {
  let leavers: readonly number[] = [];
  const { pass, ended } = await start(1_500, {
    answer: (one) => (leavers.includes(one) ? 'refused' : 'valid'),
  });
  expect(new Set(await pass(40)).size).toBe(1_500);
  leavers = [0, 700, 1_499];
  await pass(40);
  expect([...ended].sort((a, b) => a - b)).toEqual(leavers);
});

it('signs everybody out but suspends nobody when a provider has lost its sessions', async () => {
  let isLost = false;
  const { pass, ended, suspended, refused, reconciler } = await start(82, {
    answer: (one) => (isLost || one === 7 ? 'refused' : 'valid'),
  });
  await pass(40);
  expect([[...suspended], reconciler.troubles]).toEqual([[7], []]);
  isLost = true;
  await pass(40);
  expect([ended.size, [...suspended], reconciler.troubles]).toEqual([82, [7], ['rejected']]);
  // A refusal would end their emergency access, just when the provider is faulty.
  expect(refused.size).toBe(0);
});

it('asks others before it suspends the only person who was due', async () => {
  let isLost = false;
  const { pass, ended, suspended } = await start(41, { answer: () => (isLost ? 'refused' : 'valid') });
  // The first 40 people are asked in one round, and the last one alone in the next.
  await pass(4);
  isLost = true;
  await pass(40);
  expect([ended.size, suspended.size]).toEqual([41, 0]);
});

it('asks about the others although the answers about one person say nothing', async () => {
  const { pass } = await start(40, { answer: (one) => (one === 0 ? 'unknown' : 'valid') });
  expect(new Set(await pass(40)).size).toBe(40);
});

it('leaves a provider alone that is down, and catches up when it is back', async () => {
  let isDown = true;
  const { pass, ended } = await start(40, { answer: () => (isDown ? 'unknown' : 'valid') });
  const failed = await pass(4);
  expect(failed.length).toBeLessThan(20);
  isDown = false;
  expect(new Set([...failed, ...(await pass(4))]).size).toBe(40);
  expect(ended.size).toBe(0);
});

it('asks about 500 people in a round at most, first about those who are using the service', async () => {
  const { pass } = await start(4_100, { isInUse: (one) => one >= 3_600 });
  const asked = await pass(4);
  expect([asked.length, Math.min(...asked)]).toEqual([500, 3_600]);
});

it('finds a leaver behind many people about whom the answers never say anything', async () => {
  const { pass, ended } = await start(21, { answer: (one) => (one < 20 ? 'unknown' : 'refused') });
  await pass(40);
  expect([...ended]).toEqual([20]);
});
