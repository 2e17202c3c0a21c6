import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { Store } from '../../src/storage/kv/store.js';
import { backupText, restoreText } from '../testkit/data/backup.js';
import { answersOf, bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { say, startChat } from '../testkit/domain/test-chat.js';
import { GroupPeople, groupStep, type GroupStep } from '../testkit/models/group-steps.js';
import { howOften } from '../testkit/runner/how-often.js';
import { checkStore } from '../testkit/store/check-store.js';
import { dyingAfter } from '../testkit/store/faulty-store.js';
import { auditGroups } from '../testkit/store/group-audit.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

/** Two groups that are in use, whoever does what to them then. */
const begun: readonly GroupStep[] = [
  { type: 'create', who: 'ann', at: 0, whom: 'ben', open: true },
  { type: 'create', who: 'ben', at: 1, whom: 'cat', open: false },
  { type: 'invite', who: 'ben', at: 1, all: true },
  { type: 'send', who: 'ann', at: 0, text: '@ben', id: 0, count: 12 },
  { type: 'send', who: 'ben', at: 0, text: '@all', id: 0, count: 12 },
];
const many = fc.array(groupStep, { minLength: 30, maxLength: 80 });

/** Ids of invitations are random: two servers make other ones from the same steps. */
function withoutCodes(answers: unknown): unknown {
  return JSON.parse(JSON.stringify(answers, (key, value: unknown) => (key === 'invitations' ? [] : value)));
}

async function emptyStore(): Promise<Store> {
  const store = new MemoryStore();
  await raiseSchema(store);
  return store;
}

describe.each([
  [
    'an export that is imported',
    async (from: Store, to: Store) => {
      const text = await exportText(from, { pageSize: 7 });
      await importText(to, text);
      expect(bodyOf(await exportText(to))).toEqual(bodyOf(text));
    },
  ],
  ['a backup that is restored', async (from: Store, to: Store) => restoreText(to, await backupText(from))],
])('%s', (_, move) => {
  it('shows each member of a group what it may see, with the same counts, and groups go on', async () => {
    const runs = howOften(12, 25);
    let sent = 0;
    await fc.assert(
      fc.asyncProperty(many, many, async (before, after) => {
        const old = await startChat({ store: await emptyStore() });
        const there = await GroupPeople.start(old);
        await there.run([...begun, ...before]);
        const store = await emptyStore();
        await move(old.store, store);
        expect(await auditGroups(store)).toEqual([]);
        const fresh = await startChat({ store });
        const here = await there.on(fresh);
        const names = there.names();
        const answers = await answersOf(old.chat, names);
        expect(await answersOf(fresh.chat, names)).toEqual(answers);
        sent += answers.flatMap(({ histories }) => histories.flat()).length;
        expect(await here.run(after)).toEqual(await there.run(after));
        const left = there.names();
        expect(withoutCodes(await answersOf(fresh.chat, left))).toEqual(
          withoutCodes(await answersOf(old.chat, left)),
        );
        expect(await auditGroups(store)).toEqual([]);
        for (const { chat } of [old, fresh]) await chat.close();
      }),
      { numRuns: runs, endOnFailure: true },
    );
    expect(sent).toBeGreaterThan(runs * 40);
  });
});

it.each([
  ['another one is there', begun],
  ['no other one is left', begun.filter(({ at }) => at === 0)],
])('a group that is made again after the move is not the deleted one of before: %s', async (_, steps) => {
  const old = await startChat({ store: await emptyStore() });
  const there = await GroupPeople.start(old);
  const again = { type: 'create', who: 'ann', at: 0, whom: 'ben', open: true } as const;
  await there.run([...steps, { type: 'read', who: 'ben', at: 0, seq: 20 }]);
  await there.run([{ type: 'delete', who: 'ben', at: 0, seqs: [2, 3], forEveryone: false }]);
  await there.run([{ type: 'end', who: 'ann', at: 0 }]);
  const store = await emptyStore();
  await importText(store, await exportText(old.store));
  const here = await there.on(await startChat({ store }));
  expect(await here.take(again)).toBe(await there.take(again));
  await here.take({ type: 'send', who: 'ann', at: 0, text: 'hi', id: 0, count: 3 });
  const [ben] = await answersOf(here.test.chat, ['ben']);
  expect(ben?.conversations.find(({ group }) => group?.handle === 'group0')).toMatchObject({
    unreadCount: 3,
  });
});

it('an export has notification settings', async () => {
  const { chat, store, join } = await startChat();
  const [ann, ben] = [await join('ann'), await join('ben')];
  const { conversationId } = await say(chat, ben, 'ann', 'hello');
  const before = await exportText(store);
  const notifications = { level: 'none' as const };
  await chat.conversations.setNotifications(ann, { conversationId, notifications });
  const quiet = await exportText(store);
  const copy = await openStore();
  await importText(copy, quiet);
  expect(bodyOf(await exportText(copy))).toEqual(bodyOf(quiet));
  await chat.conversations.setNotifications(ann, { conversationId, notifications: undefined });
  expect(await exportText(store)).toBe(before);
});

it.each(['end', 'deleteAccount'] as const)(
  'groups are whole or gone after the move when somebody was cut off in "%s", as after a new start',
  async (type) => {
    let cutOff = 0;
    for (let commits = 0; ; commits += 1) {
      const store = await emptyStore();
      const before = await startChat({ store });
      const everybody = await GroupPeople.start(before);
      // Ben's is ended, or left to its last member.
      await everybody.run([...begun, { type: 'leave', who: 'cat', at: 1 }]);
      await before.chat.close();
      const dying = await startChat({ store: dyingAfter(store, commits), clock: before.clock });
      const taken = everybody.through(dying).take({ type, who: 'ben', at: 1 });
      const refusal = await taken.catch(() => 'out of reach');
      await dying.chat.close();
      const other = await emptyStore();
      await importText(other, await exportText(store));
      const [after, restarted] = [await startChat({ store: other }), await startChat({ store })];
      expect(await checkStore(other)).toEqual([]);
      const names = (await after.chat.accounts.list({ pattern: '*', pageSize: 0, pageToken: '' })).items;
      const left = names.map(({ username }) => username);
      expect(await answersOf(after.chat, left)).toEqual(await answersOf(restarted.chat, left));
      if (refusal === undefined) break;
      cutOff += 1;
    }
    expect(cutOff).toBeGreaterThan(5);
  },
);
