import { expect, it } from 'vitest';
import { Random } from '../../robustness/random.js';
import type { Caller } from '../../src/chat/context/types.js';
import type { CreateGroupRequest } from '../../src/chat/groups/groups.js';
import { tables } from '../../src/chat/tables/tables.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { Chat } from '../../src/features/create-chat.js';
import { groupOf, membersOf, write } from '../testkit/domain/group-requests.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { auditGroups } from '../testkit/store/group-audit.js';
import { MemoryStore, unevenly } from '../testkit/store/memory-store.js';
import { storedData } from '../testkit/store/stored-data.js';

const day = 86_400_000;

async function start() {
  const store = new MemoryStore();
  await raiseSchema(store);
  const random = new Random(1);
  const one = await startChat({ store: unevenly(store, () => random.next()) });
  const { clock, join } = one;
  const two = await startChat({ store: unevenly(store, () => random.next()), clock });
  const [ann, ben] = [await join('ann'), await join('ben')];
  const { id } = await one.chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
  return { store, clock, join, one: one.chat, two: two.chat, ann, ben, id };
}

const creations: readonly (readonly [Partial<CreateGroupRequest>, string])[] = [
  [{ title: '' }, 'TITLE_MISSING'],
  [{ title: ' \u00a0 ' }, 'TITLE_MISSING'],
  [{ title: 'x'.repeat(101) }, 'TITLE_TOO_LONG'],
  [{ title: '😀'.repeat(101) }, 'TITLE_TOO_LONG'],
  [{ title: 'two\nlines' }, 'TITLE_INVALID'],
  [{ title: 'two\u2028lines' }, 'TITLE_INVALID'],
  [{ title: '\u001b[2J' }, 'TITLE_INVALID'],
  [{ title: 'half \ud800' }, 'TITLE_INVALID'],
  // Nothing to see or to click on.
  [{ title: '\u3164\u200b' }, 'TITLE_MISSING'],
  [{ topic: 'x'.repeat(501) }, 'TOPIC_TOO_LONG'],
  [{ topic: 'a bell \u0007' }, 'TOPIC_INVALID'],
  [{ topic: 'half \udc00' }, 'TOPIC_INVALID'],
  [{ handle: 'x'.repeat(33) }, 'HANDLE_TOO_LONG'],
  [{ handle: '#ops' }, 'HANDLE_INVALID'],
  [{ handle: 'o*' }, 'HANDLE_INVALID'],
  [{ handle: 'öps' }, 'HANDLE_INVALID'],
  [{ handle: 'a b' }, 'HANDLE_INVALID'],
  [{ handle: '\u212a' }, 'HANDLE_INVALID'],
  [{ join: 'open' }, 'HANDLE_MISSING'],
  [{ clientGroupId: 'a b' }, 'CLIENT_GROUP_ID_INVALID'],
  [{ clientGroupId: 'x'.repeat(65) }, 'CLIENT_GROUP_ID_INVALID'],
  [{ usernames: ['b*'] }, 'USERNAME_INVALID'],
  [{ usernames: [''] }, 'USERNAME_MISSING'],
  [{ usernames: ['nobody'] }, 'ACCOUNT_NOT_FOUND'],
  [{ usernames: Array.from({ length: 101 }, (_, i) => `u${i}`) }, 'USERNAMES_TOO_MANY'],
];

it('says what is wrong with a group that somebody wants, and makes none', async () => {
  const { store, one, ann } = await start();
  const before = await storedData(store);
  for (const [request, reason] of creations) {
    const call = one.groups.create(ann, groupOf(request));
    await expect(call, JSON.stringify(request)).rejects.toMatchObject({ reason });
  }
  expect(await storedData(store)).toEqual(before);
});

it('says which of several usernames is wrong', async () => {
  const { one, ann } = await start();
  const call = one.groups.create(ann, groupOf({ usernames: ['ben', 'María'] }));
  await expect(call).rejects.toThrow(/^María: This username isn't valid/);
});

/** Calls that name what does not exist, or what is of another kind. */
function malformed(chat: Chat, ann: Caller, id: string, now: number) {
  const { groups } = chat;
  const none = `g${'A'.repeat(22)}`;
  const invitation = { conversationId: id, expireTime: undefined, maxUses: 0, allHistory: false };
  const members = { conversationId: id, pageSize: 0, pageToken: '', pattern: '', banned: false };
  const calls: readonly (readonly [() => Promise<unknown>, string])[] = [
    [() => groups.leave(ann, ''), 'CONVERSATION_ID_MISSING'],
    [() => groups.leave(ann, 'x'), 'CONVERSATION_NOT_FOUND'],
    [() => groups.leave(ann, `${id}\0`), 'CONVERSATION_NOT_FOUND'],
    [() => groups.leave(ann, none), 'CONVERSATION_NOT_FOUND'],
    [() => groups.leave(ann, 'A'.repeat(22)), 'NOT_A_GROUP'],
    [() => groups.delete(ann, none), 'CONVERSATION_NOT_FOUND'],
    [() => groups.join(ann, undefined), 'TARGET_MISSING'],
    [() => groups.join(ann, { conversationId: none }), 'GROUP_NOT_FOUND'],
    [() => groups.join(ann, { handle: '' }), 'HANDLE_INVALID'],
    [() => groups.join(ann, { handle: 'none' }), 'GROUP_NOT_FOUND'],
    [() => groups.join(ann, { invitation: '' }), 'INVITATION_ENDED'],
    [() => groups.join(ann, { invitation: `${id}.short` }), 'INVITATION_ENDED'],
    [() => groups.join(ann, { invitation: `${none}.${'A'.repeat(22)}` }), 'INVITATION_ENDED'],
    [
      () => groups.addMembers(ann, { conversationId: id, usernames: [], allHistory: false }),
      'USERNAMES_MISSING',
    ],
    [
      () => groups.addMembers(ann, { conversationId: id, usernames: ['b?n'], allHistory: false }),
      'USERNAME_INVALID',
    ],
    [() => groups.removeMember(ann, { conversationId: id, username: '*', ban: true }), 'USERNAME_INVALID'],
    [
      () => groups.removeMember(ann, { conversationId: id, username: 'nobody', ban: true }),
      'ACCOUNT_NOT_FOUND',
    ],
    [() => groups.setRole(ann, { conversationId: id, username: 'ben', role: undefined }), 'ROLE_MISSING'],
    [
      () => groups.setRole(ann, { conversationId: id, username: 'nobody', role: 'owner' }),
      'MEMBER_NOT_FOUND',
    ],
    [() => groups.listMembers(ann, { ...members, pageSize: -1 }), 'PAGE_SIZE_NEGATIVE'],
    [() => groups.listMembers(ann, { ...members, pageToken: 'x' }), 'PAGE_TOKEN_INVALID'],
    [() => groups.listMembers(ann, { ...members, pattern: 'x'.repeat(129) }), 'PATTERN_TOO_LONG'],
    [() => groups.createInvitation(ann, { ...invitation, expireTime: now }), 'INVITATION_TIME_INVALID'],
    [
      () => groups.createInvitation(ann, { ...invitation, expireTime: now + 31 * day }),
      'INVITATION_TIME_INVALID',
    ],
    [() => groups.revokeInvitation(ann, { conversationId: id, invitationId: '' }), 'INVITATION_ENDED'],
  ];
  return calls;
}

it('refuses names, ids and codes of nothing', async () => {
  const { store, clock, one, ann, id } = await start();
  const before = await storedData(store);
  expect(before.length).toBeGreaterThan(5);
  for (const [i, [call, reason]] of malformed(one, ann, id, clock.now).entries()) {
    await expect(call(), `call ${i}`).rejects.toMatchObject({ reason });
  }
  expect(await storedData(store)).toEqual(before);
});

it('lets people invite for 30 days whose clocks are ahead', async () => {
  const { clock, one, ann, id } = await start();
  const { now } = clock;
  const request = { conversationId: id, maxUses: 0, allHistory: false };
  for (const ahead of [0, 1, 3_600_000, 14 * 3_600_000]) {
    const expireTime = now + ahead + 30 * day;
    const made = await one.groups.createInvitation(ann, { ...request, expireTime });
    expect(made.expireTime).toBe(now + 30 * day);
  }
});

it('finds nobody by a pattern that no name has, and everybody by an empty one', async () => {
  const { one, ann, id } = await start();
  const find = async (pattern: string) => {
    const request = { conversationId: id, pageSize: 0, pageToken: '', pattern, banned: false };
    return (await one.groups.listMembers(ann, request)).items.map(({ username }) => username);
  };
  expect(await find('')).toEqual(['ann', 'ben']);
  expect(await find('B*')).toEqual(['ben']);
  expect(await find('?nn')).toEqual(['ann']);
  expect(await find('ann')).toEqual(['ann']);
  expect(await find('a%')).toEqual([]);
  expect(await find('\0')).toEqual([]);
});

it('gives a handle to one of two groups that want it on two nodes at once', async () => {
  const { store, one, two, ann, ben } = await start();
  for (const handle of ['a', 'b', 'c', 'd', 'e', 'f']) {
    const outcomes = await Promise.allSettled([
      one.groups.create(ann, groupOf({ handle })),
      two.groups.create(ben, groupOf({ handle: handle.toUpperCase() })),
    ]);
    const refused = outcomes.flatMap((one) => (one.status === 'rejected' ? [one.reason as unknown] : []));
    expect(refused).toMatchObject([{ reason: 'HANDLE_TAKEN' }]);
  }
  expect(await auditGroups(store)).toEqual([]);
});

it('lets in as many as an invitation allows when more come through two nodes at once', async () => {
  const { store, join, one, two, ann, id } = await start();
  const request = { conversationId: id, expireTime: undefined, maxUses: 3, allHistory: false };
  const { code } = await one.groups.createInvitation(ann, request);
  const guests = await Promise.all(Array.from({ length: 10 }, (_, i) => join(`guest${i}`)));
  const outcomes = await Promise.allSettled(
    guests.map(async (guest, i) => (i % 2 === 0 ? one : two).groups.join(guest, { invitation: code })),
  );
  const refused = outcomes.flatMap((one) => (one.status === 'rejected' ? [one.reason as unknown] : []));
  expect(refused).toMatchObject(Array.from({ length: 7 }, () => ({ reason: 'INVITATION_ENDED' })));
  expect(await membersOf(one, ann, id)).toHaveLength(5);
  expect(await auditGroups(store)).toEqual([]);
});

it('takes the 50,000th member and refuses the next one, clearly', async () => {
  const { store, join, one, ann, id } = await start();
  await Promise.all(['cleo', 'dora', 'eve'].map(join));
  const key = tables.groupHead.key(id);
  const stored = (await store.read([{ key }])).results[0]?.[0];
  if (!stored) throw new Error('there is no group');
  const head = tables.groupHead.decode(stored.value);
  const value = tables.groupHead.encode({ ...head, memberCount: 49_999, changes: head.changes + 1 });
  await store.commit({ checks: [], writes: [{ type: 'put', key, value }] });
  const add = (...usernames: string[]) =>
    one.groups.addMembers(ann, { conversationId: id, usernames, allHistory: false });
  await expect(add('cleo', 'dora')).rejects.toThrow('up to 50,000 members');
  expect((await add('cleo')).group?.memberCount).toBe(50_000);
  await expect(add('dora')).rejects.toMatchObject({ reason: 'GROUP_FULL', code: 'FAILED_PRECONDITION' });
  expect(await membersOf(one, ann, id)).toHaveLength(3);
  await write(one, ann, id, 'it goes on');
});
