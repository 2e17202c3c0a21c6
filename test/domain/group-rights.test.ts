import { expect, it } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { Chat } from '../../src/features/create-chat.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { password, startChat } from '../testkit/domain/test-chat.js';
import { allRows, auditGroups } from '../testkit/store/group-audit.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

const everybody = ['stranger', 'removed', 'banned', 'deleted', 'member', 'moderator', 'owner'] as const;
type Who = (typeof everybody)[number];

type World = {
  readonly chat: Chat;
  readonly store: MemoryStore;
  readonly callers: Readonly<Record<Who, Caller>>;
  readonly conversationId: string;
  readonly invitationId: string;
};

const page = { pageSize: 0, pageToken: '' };
const all = { start: Buffer.from([0]), end: Buffer.from([255]) };
/** Of the owner. */
const secret = 'not for strangers';

async function createWorld(): Promise<World> {
  const store = new MemoryStore();
  await raiseSchema(store);
  const { chat, join } = await startChat({ store });
  const callers = {} as Record<Who, Caller>;
  for (const who of everybody) callers[who] = await join(who);
  await join('other');
  const { owner } = callers;
  const usernames = ['member', 'moderator', 'removed', 'banned', 'deleted', 'other'];
  const { id: conversationId } = await chat.groups.create(owner, groupOf({ handle: 'ops', usernames }));
  await chat.groups.setRole(owner, { conversationId, username: 'moderator', role: 'moderator' });
  for (const who of ['member', 'removed', 'banned', 'deleted'] as const) {
    await write(chat, callers[who], conversationId, 'mine');
  }
  const request = { conversationId, expireTime: undefined, maxUses: 0, allHistory: false };
  const { id: invitationId } = await chat.groups.createInvitation(owner, request);
  await chat.groups.removeMember(owner, { conversationId, username: 'removed', ban: false });
  await chat.groups.removeMember(owner, { conversationId, username: 'banned', ban: true });
  await chat.accounts.delete(callers.deleted, { password });
  await write(chat, owner, conversationId, secret);
  return { chat, store, callers, conversationId, invitationId };
}

type Call = (world: World, caller: Caller) => Promise<unknown>;

/** What each kind of person is told, in the order of `everybody`; '-': it is done. */
type Row = readonly [name: string, call: Call, ...answers: string[]];

const gone = 'CONVERSATION_NOT_FOUND';
const ended = 'SESSION_ENDED';
const outside = [gone, gone, gone, ended] as const;
const moderators = 'MODERATORS_ONLY';
const owners = 'OWNERS_ONLY';

const table: readonly Row[] = [
  [
    'get',
    ({ chat, conversationId }, who) => chat.conversations.get(who, { conversationId }),
    ...outside,
    '-',
    '-',
    '-',
  ],
  [
    'get by handle',
    ({ chat }, who) => chat.conversations.get(who, { handle: 'ops' }),
    ...['GROUP_NOT_FOUND', 'GROUP_NOT_FOUND', 'GROUP_NOT_FOUND', ended, '-', '-', '-'],
  ],
  [
    'read',
    ({ chat, conversationId }, who) =>
      chat.messages.list(who, { ...page, target: { conversationId }, beforeSeq: undefined, afterSeq: 0 }),
    ...outside,
    ...['-', '-', '-'],
  ],
  [
    'send',
    ({ chat, conversationId }, who) => write(chat, who, conversationId, 'hi'),
    ...outside,
    '-',
    '-',
    '-',
  ],
  [
    'mark as read',
    ({ chat, conversationId }, who) => chat.conversations.markRead(who, { conversationId, seq: 2 }),
    ...outside,
    ...['-', '-', '-'],
  ],
  [
    // Of those who were there it is known, and lasts until they come back.
    'mute',
    ({ chat, conversationId }, who) =>
      chat.conversations.setNotifications(who, { conversationId, notifications: { level: 'none' } }),
    ...[gone, '-', '-', ended, '-', '-', '-'],
  ],
  [
    'delete what others have sent',
    ({ chat, conversationId }, who) =>
      chat.messages.delete(who, { conversationId, seqs: [5], forEveryone: true }),
    ...outside,
    ...['NOT_THE_SENDER', '-', '-'],
  ],
  [
    'delete for oneself',
    ({ chat, conversationId }, who) =>
      chat.messages.delete(who, { conversationId, seqs: [5], forEveryone: false }),
    ...outside,
    ...['-', '-', '-'],
  ],
  [
    'join',
    ({ chat, conversationId }, who) => chat.groups.join(who, { conversationId }),
    ...['GROUP_NOT_FOUND', 'GROUP_NOT_FOUND', 'GROUP_NOT_FOUND', ended, '-', '-', '-'],
  ],
  [
    'join by invitation',
    ({ chat, conversationId, invitationId }, who) =>
      chat.groups.join(who, { invitation: `${conversationId}.${invitationId}` }),
    ...['-', '-', 'BANNED', ended, '-', '-', '-'],
  ],
  [
    'leave',
    ({ chat, conversationId }, who) => chat.groups.leave(who, conversationId),
    ...outside,
    '-',
    '-',
    '-',
  ],
  [
    'change the title',
    ({ chat, conversationId }, who) =>
      chat.groups.update(who, { ...groupOf({ title: 'Ours' }), conversationId }),
    ...outside,
    ...[moderators, '-', '-'],
  ],
  [
    'change the handle',
    ({ chat, conversationId }, who) =>
      chat.groups.update(who, { ...groupOf({ handle: 'ours' }), title: undefined, conversationId }),
    ...outside,
    ...[owners, owners, '-'],
  ],
  [
    'let everybody in',
    ({ chat, conversationId }, who) =>
      chat.groups.update(who, { ...groupOf({ join: 'open' }), title: undefined, conversationId }),
    ...outside,
    ...[owners, owners, '-'],
  ],
  [
    'add',
    ({ chat, conversationId }, who) =>
      chat.groups.addMembers(who, { conversationId, usernames: ['stranger'], allHistory: true }),
    ...outside,
    ...['-', '-', '-'],
  ],
  [
    'add who was banned',
    ({ chat, conversationId }, who) =>
      chat.groups.addMembers(who, { conversationId, usernames: ['banned'], allHistory: false }),
    ...outside,
    ...['MEMBER_BANNED', '-', '-'],
  ],
  [
    'remove',
    ({ chat, conversationId }, who) =>
      chat.groups.removeMember(who, { conversationId, username: 'other', ban: false }),
    ...outside,
    ...[moderators, '-', '-'],
  ],
  [
    'ban a moderator',
    ({ chat, conversationId }, who) =>
      chat.groups.removeMember(who, { conversationId, username: 'moderator', ban: true }),
    ...outside,
    ...[moderators, 'NOT_YOURSELF', '-'],
  ],
  [
    'remove the owner',
    ({ chat, conversationId }, who) =>
      chat.groups.removeMember(who, { conversationId, username: 'owner', ban: false }),
    ...outside,
    ...[moderators, owners, 'NOT_YOURSELF'],
  ],
  [
    'make oneself an owner',
    ({ chat, conversationId, callers }, who) => {
      const username = everybody.find((one) => callers[one] === who) ?? '';
      return chat.groups.setRole(who, { conversationId, username, role: 'owner' });
    },
    ...outside,
    ...[owners, owners, '-'],
  ],
  [
    'list members',
    ({ chat, conversationId }, who) =>
      chat.groups.listMembers(who, { ...page, conversationId, pattern: '', banned: false }),
    ...outside,
    ...['-', '-', '-'],
  ],
  [
    'list who is banned',
    ({ chat, conversationId }, who) =>
      chat.groups.listMembers(who, { ...page, conversationId, pattern: '', banned: true }),
    ...outside,
    ...[moderators, '-', '-'],
  ],
  [
    'invite',
    ({ chat, conversationId }, who) =>
      chat.groups.createInvitation(who, {
        conversationId,
        expireTime: undefined,
        maxUses: 0,
        allHistory: true,
      }),
    ...outside,
    ...['-', '-', '-'],
  ],
  [
    'list invitations',
    ({ chat, conversationId }, who) => chat.groups.listInvitations(who, conversationId),
    ...outside,
    ...['-', '-', '-'],
  ],
  [
    'revoke the invitation of somebody else',
    ({ chat, conversationId, invitationId }, who) =>
      chat.groups.revokeInvitation(who, { conversationId, invitationId }),
    ...outside,
    ...[moderators, '-', '-'],
  ],
  [
    'delete',
    ({ chat, conversationId }, who) => chat.groups.delete(who, conversationId),
    ...outside,
    owners,
    owners,
    '-',
  ],
];

/** All that is stored. A try to add somebody may be noted in an entry that was there. */
async function dump(store: MemoryStore): Promise<string> {
  const rows = await allRows(store, all);
  const shown = rows.map(({ parts, value }) => {
    const isEntry = parts[0] === 'u' && parts[2] === 'g';
    return [...parts, isEntry ? '' : Buffer.from(value).toString('hex')].join(' ');
  });
  return shown.join('\n');
}

const rules = table.map(([name, call, ...answers]) => ({ name, call, answers }));

it.each(rules)('lets nobody but those who may: $name', async ({ name, call, answers }) => {
  let world: World | undefined;
  for (const [i, who] of everybody.entries()) {
    // What was refused has changed nothing, so that the next one finds the same.
    world ??= await createWorld();
    const { store, callers } = world;
    const before = await dump(store);
    let answer = '-';
    let result: unknown;
    try {
      result = await call(world, callers[who]);
    } catch (error) {
      if (!(error instanceof ChatError)) throw error;
      answer = error.reason;
    }
    // Those whose account is gone come so far only if that happens in the same moment.
    if (who === 'deleted' && answer === gone) answer = ended;
    expect([name, who, answer]).toEqual([name, who, answers[i]]);
    if (i < 4) expect(JSON.stringify([result])).not.toContain(secret);
    if (answer === '-') {
      expect([name, who, await auditGroups(store)]).toEqual([name, who, []]);
      world = undefined;
    } else expect([name, who, await dump(store)]).toEqual([name, who, before]);
  }
});
