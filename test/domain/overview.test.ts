import { expect, it } from 'vitest';
import { readStaff } from '../../src/chat/service/staff.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { tables } from '../../src/chat/tables/tables.js';
import { plainAccount } from '../../src/chat/tables/account-tables.js';
import type { Caller } from '../../src/chat/context/types.js';
import { mailTables } from '../../src/features/messaging/notifications/email/mail-tables.js';
import type { PushServices } from '../../src/features/messaging/notifications/push/push-service.js';
import { findUnreachable } from '../../src/features/workspace/overview/unreachable-people.js';
import type { Entry, Store } from '../../src/storage/kv/store.js';
import { actorOf, joinAs, operator, reasonOf } from '../testkit/domain/admin.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';

const bytes = new Uint8Array(1);
const push: PushServices = {
  accepts: () => true,
  isValid: () => true,
  mayWithdraw: () => true,
  pause: () => 0,
  close: () => undefined,
  newKeyPair: () => ({ publicKey: bytes, privateKey: bytes }),
  send: async () => Promise.resolve('accepted'),
};
const mail = {
  service: {
    send: async () => Promise.resolve({ result: 'accepted' as const, answer: '' }),
    close: () => undefined,
  },
  pages: () => ['https://chat.example'],
};
const isMyTurn = () => false;

async function put(store: Store, rows: readonly Pick<Entry, 'key' | 'value'>[]): Promise<void> {
  for (const row of rows) await store.commit({ checks: [], writes: [{ type: 'put', ...row }] });
}

function mailBox({ accountId }: Caller, address: string) {
  const times = { awayTime: 0, toldTime: 0, failures: 0, retryTime: 0 };
  const box = { address, withText: false, language: 'en', secret: '', isThere: false, ...times } as const;
  return mailTables.box.at(accountId).with(box);
}

it('names the people whom neither push nor email can reach, admins first', async () => {
  const world = await startChat({ push, mail, isMyTurn });
  const { chat, store, clock, join } = world;
  const subscribe = async (caller: Caller) =>
    chat.push.subscribe(caller, {
      endpoint: `https://push.example/${caller.accountId}`,
      key: bytes,
      secret: bytes,
      withText: true,
    });
  await subscribe(await joinAs(world, 'ann', 'owner'));
  const zoe = await joinAs(world, 'zoe', 'administrator');
  const ben = await join('ben');
  await subscribe(await join('cleo'));
  await put(store, [mailBox(await join('dan'), 'dan@example.org'), mailBox(await join('eve'), '')]);
  await joinAs(world, 'fay', 'administrator');
  await chat.administration.disable(operator, { username: 'fay' });
  expect((await chat.overview.get(actorOf(zoe))).unreachable).toEqual({
    usernames: ['zoe', 'ben', 'eve'],
    count: 3,
    adminCount: 1,
    reachableAdminCount: 1,
    partial: false,
  });
  expect(await reasonOf(chat.overview.get(actorOf(ben)))).toBe('ADMINISTRATORS_ONLY');

  // A server without a mail server can't use addresses.
  const withoutMail = await startChat({ store, clock, push, isMyTurn });
  expect((await withoutMail.chat.overview.get(operator)).unreachable.usernames).toContain('dan');

  // A device whose session has expired gets nothing.
  clock.now += 1_000 * 86_400_000;
  expect((await chat.overview.get(operator)).unreachable).toMatchObject({
    usernames: ['ann', 'zoe', 'ben', 'cleo', 'eve'],
    reachableAdminCount: 0,
  });
});

it('counts the answers to the newest drill, and knows the last manual backup', async () => {
  const { chat, clock, join } = await startChat({ isMyTurn });
  expect(await chat.overview.get(operator)).toMatchObject({
    lastDrill: undefined,
    manualBackupTime: undefined,
  });
  const ann = await join('ann');
  await join('ben');
  await chat.drills.admin.start(operator, 'z', ['ben']);
  clock.now += 1_000;
  await chat.drills.admin.start(operator, 'a', []);
  await chat.drills.answers.answer(ann);
  await chat.backups.note(operator, clock.now - 5);
  expect(await chat.overview.get(operator)).toMatchObject({
    lastDrill: { createTime: clock.now, people: 2, answered: 1 },
    manualBackupTime: clock.now - 5,
  });
});

it('checks 5,000 people with few reads, and never skips an admin', async () => {
  const store = new MemoryStore();
  await raiseSchema(store);
  let reads = 0;
  const counted = storeOver(store, {
    read: async (requests, options) => {
      reads += 1;
      return store.read(requests, options);
    },
  });
  const world = await startChat({ store: counted, push, mail, isMyTurn });
  await joinAs(world, 'zoe', 'owner');
  const accounts = Array.from({ length: 4_999 }, (_, i) => {
    const username = `u${String(i).padStart(4, '0')}`;
    const record = { ...plainAccount, id: username, username, passwordHash: '', createTime: 0 };
    return tables.account.at(username).with({ ...record, state: 'active' });
  });
  await put(store, accounts);
  reads = 0;
  const { unreachable } = await world.chat.overview.get(operator);
  expect(unreachable).toMatchObject({ count: 5_000, adminCount: 1, partial: false });
  expect([unreachable.usernames.length, ...unreachable.usernames.slice(0, 2)]).toEqual([20, 'zoe', 'u0000']);
  expect(reads).toBeLessThan(150);

  const limits = { named: 2, checked: 400 };
  expect(await findUnreachable(store, world.chat.reachability, await readStaff(store), limits)).toMatchObject(
    {
      usernames: ['zoe', 'u0000'],
      count: 401,
      partial: true,
    },
  );
});
