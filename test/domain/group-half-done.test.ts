import { describe, expect, it } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { Chat } from '../../src/features/create-chat.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import type { Store } from '../../src/storage/kv/store.js';
import { groupOf, membersOf, write } from '../testkit/domain/group-requests.js';
import { password, startChat } from '../testkit/domain/test-chat.js';
import { auditChanges } from '../testkit/store/change-audit.js';
import { FaultyStore, type Fate } from '../testkit/store/faulty-store.js';
import { allRows, auditGroups } from '../testkit/store/group-audit.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

type World = {
  readonly store: Store;
  readonly clock: { now: number };
  readonly ann: Caller;
  readonly ben: Caller;
  readonly cleo: Caller;
  readonly dora: Caller;
  /** Ann's open group `#ops`, with Ben. */
  readonly id: string;
  readonly code: string;
};

type Scenario = {
  /** What is there before. */
  readonly before?: (chat: Chat, world: World) => Promise<unknown>;
  readonly act: (chat: Chat, world: World) => Promise<unknown>;
  /** Whether it has been done. */
  readonly done: (chat: Chat, world: World) => Promise<boolean>;
  /** What one is told who does it again after it was done. */
  readonly again?: string;
};

const gone = 'CONVERSATION_NOT_FOUND';

async function createWorld(): Promise<World> {
  const store = new MemoryStore();
  await raiseSchema(store);
  const { chat, clock, join } = await startChat({ store });
  const [ann, ben, cleo, dora] = [
    await join('ann'),
    await join('ben'),
    await join('cleo'),
    await join('dora'),
  ];
  const { id } = await chat.groups.create(ann, groupOf({ handle: 'ops', join: 'open', usernames: ['ben'] }));
  await write(chat, ben, id, 'hello @ann');
  const invitation = { conversationId: id, expireTime: undefined, maxUses: 1, allHistory: true };
  const { code } = await chat.groups.createInvitation(ann, invitation);
  await chat.close();
  return { store, clock, ann, ben, cleo, dora, id, code };
}

/** Whether somebody is in a group, by the list that has everybody and by the own one. */
async function isIn(chat: Chat, caller: Caller, username: string, id: string): Promise<boolean> {
  const page = { pageSize: 0, pageToken: '', kinds: ['group' as const] };
  const own = (await chat.conversations.list(caller, page)).items.some((group) => group.id === id);
  const here = own && (await membersOf(chat, caller, id)).some((member) => member.startsWith(`${username} `));
  expect(here).toBe(own);
  return own;
}

const scenarios: Record<string, Scenario> = {
  'creating a group': {
    act: (chat, { ann }) =>
      chat.groups.create(ann, groupOf({ handle: 'new', usernames: ['ben', 'cleo'], clientGroupId: 'a' })),
    async done(chat, { ann, ben, cleo }) {
      const page = { pageSize: 0, pageToken: '', kinds: ['group' as const] };
      const [own, bens, cleos] = await Promise.all(
        [ann, ben, cleo].map(async (one) => (await chat.conversations.list(one, page)).items),
      );
      expect(own?.length).toBe(bens?.length);
      expect(own?.length).toBe((cleos?.length ?? 0) + 1);
      if (own?.length === 2)
        expect((await chat.conversations.get(cleo, { handle: 'new' })).title).toBe('Ops');
      return own?.length === 2;
    },
  },
  joining: {
    act: (chat, { cleo }) => chat.groups.join(cleo, { handle: 'ops' }),
    done: (chat, { cleo, id }) => isIn(chat, cleo, 'cleo', id),
  },
  'joining with an invitation for one': {
    act: (chat, { cleo, code }) => chat.groups.join(cleo, { invitation: code }),
    async done(chat, { ann, cleo, id }) {
      const inside = await isIn(chat, cleo, 'cleo', id);
      expect(await chat.groups.listInvitations(ann, id)).toHaveLength(inside ? 0 : 1);
      return inside;
    },
  },
  'adding two': {
    act: (chat, { ann, id }) =>
      chat.groups.addMembers(ann, { conversationId: id, usernames: ['cleo', 'dora'], allHistory: false }),
    async done(chat, { cleo, dora, id }) {
      const inside = await isIn(chat, cleo, 'cleo', id);
      expect(await isIn(chat, dora, 'dora', id)).toBe(inside);
      return inside;
    },
  },
  leaving: {
    act: (chat, { ben, id }) => chat.groups.leave(ben, id),
    done: async (chat, { ben, id }) => !(await isIn(chat, ben, 'ben', id)),
    again: gone,
  },
  'the only owner leaving': {
    act: (chat, { ann, id }) => chat.groups.leave(ann, id),
    async done(chat, { ann, ben, id }) {
      const left = !(await isIn(chat, ann, 'ann', id));
      expect(await membersOf(chat, ben, id)).toEqual(left ? ['ben owner'] : ['ann owner', 'ben member']);
      return left;
    },
    again: gone,
  },
  'removing somebody': {
    act: (chat, { ann, id }) =>
      chat.groups.removeMember(ann, { conversationId: id, username: 'ben', ban: false }),
    done: async (chat, { ben, id }) => !(await isIn(chat, ben, 'ben', id)),
    again: 'MEMBER_NOT_FOUND',
  },
  'banning a stranger': {
    act: (chat, { ann, id }) =>
      chat.groups.removeMember(ann, { conversationId: id, username: 'cleo', ban: true }),
    async done(chat, { ann, id }) {
      const page = { pageSize: 0, pageToken: '', pattern: '', conversationId: id, banned: true };
      return (await chat.groups.listMembers(ann, page)).items.length === 1;
    },
  },
  'giving the ownership away': {
    before: (chat, { ann, id }) =>
      chat.groups.setRole(ann, { conversationId: id, username: 'ben', role: 'owner' }),
    act: (chat, { ann, id }) =>
      chat.groups.setRole(ann, { conversationId: id, username: 'ann', role: 'member' }),
    done: async (chat, { ann, id }) => (await membersOf(chat, ann, id)).includes('ann member'),
    again: 'OWNERS_ONLY',
  },
  'changing the handle': {
    act: (chat, { ann, id }) => chat.groups.update(ann, { conversationId: id, handle: 'dev' }),
    async done(chat, { ann, cleo, clock }) {
      const found = await Promise.allSettled(
        ['ops', 'dev'].map(async (handle) => chat.conversations.get(ann, { handle })),
      );
      expect(found.filter(({ status }) => status === 'fulfilled')).toHaveLength(1);
      const changed = found[1]?.status === 'fulfilled';
      // The other one is free, at the latest when nobody can be about to take it any more.
      clock.now += 20_000;
      const other = await chat.groups.create(cleo, groupOf({ handle: changed ? 'OPS' : 'DEV' }));
      await chat.groups.delete(cleo, other.id);
      return changed;
    },
  },
  'editing a message': {
    act: (chat, { ben, id }) =>
      chat.changes.edit(ben, { conversationId: id, seq: 2, text: 'hello @cleo', clientEditId: 'e' }),
    async done(chat, { ben, id }) {
      const versions = await chat.changes.listVersions(ben, { conversationId: id, seq: 2 });
      const texts = versions.map(({ text }) => text);
      expect([['hello @ann'], ['hello @ann', 'hello @cleo']]).toContainEqual(texts);
      return texts.length === 2;
    },
  },
  'reacting to a message': {
    act: (chat, { ann, id }) =>
      chat.changes.react(ann, { conversationId: id, seq: 2, emoji: '👍', remove: false }),
    done: async (chat, { ann, id }) => (await reactionsTo(chat, ann, id, 2)).join() === '👍 1',
  },
  'taking a reaction back': {
    before: (chat, { ann, id }) =>
      chat.changes.react(ann, { conversationId: id, seq: 2, emoji: '👍', remove: false }),
    act: (chat, { ann, id }) =>
      chat.changes.react(ann, { conversationId: id, seq: 2, emoji: '👍', remove: true }),
    done: async (chat, { ann, id }) => (await reactionsTo(chat, ann, id, 2)).length === 0,
  },
  'pinning a message': {
    act: (chat, { ann, id }) => chat.changes.pin(ann, { conversationId: id, seq: 2, remove: false }),
    done: async (chat, { ann, id }) => (await chat.changes.listPinned(ann, id)).length === 1,
  },
  'deleting a message that has changed': {
    async before(chat, { ann, ben, id }) {
      await chat.changes.edit(ben, { conversationId: id, seq: 2, text: 'secret', clientEditId: 'e' });
      await chat.changes.edit(ben, { conversationId: id, seq: 2, text: 'harmless', clientEditId: 'f' });
      for (const caller of [ann, ben])
        await chat.changes.react(caller, { conversationId: id, seq: 2, emoji: '👍', remove: false });
      await chat.changes.pin(ann, { conversationId: id, seq: 2, remove: false });
    },
    act: (chat, { ben, id }) =>
      chat.messages.delete(ben, { conversationId: id, seqs: [2], forEveryone: true }),
    async done(chat, { ann, store, id }) {
      const [message] = await chat.changes.get(ann, { conversationId: id, seqs: [2] });
      const rows = await allRows(store, partitions.conversation.of(id));
      const isLeft = rows.some(({ value }) => Buffer.from(value).includes('secret'));
      expect([message?.deleted, isLeft]).toEqual([!isLeft, isLeft]);
      return !isLeft;
    },
  },
  'deleting a group': {
    act: (chat, { ann, id }) => chat.groups.delete(ann, id),
    async done(chat, { ann, ben, dora, id }) {
      const inside = await isIn(chat, ann, 'ann', id);
      expect(await isIn(chat, ben, 'ben', id)).toBe(inside);
      // The handle is free at once.
      const taking = chat.groups.create(dora, groupOf({ handle: 'ops' }));
      expect(await outcomeOf(taking)).toBe(inside ? 'HANDLE_TAKEN' : 'done');
      if (!inside) await chat.groups.delete(dora, (await taking).id);
      return !inside;
    },
    again: gone,
  },
  'deleting the account of the only owner': {
    async before(chat, { ann, ben, cleo }) {
      await chat.groups.create(ann, groupOf({ handle: 'alone' }));
      const { id } = await chat.groups.create(ben, groupOf({ usernames: ['ann', 'cleo'] }));
      await chat.groups.leave(ann, id);
      await chat.groups.create(cleo, groupOf({ usernames: ['ann'] }));
    },
    act: (chat, { ann }) => chat.accounts.delete(ann, { password }),
    async done(chat, { ben, id }) {
      const names = (await membersOf(chat, ben, id)).join();
      expect(['ann owner,ben member', 'ben owner']).toContain(names);
      return names === 'ben owner';
    },
    again: 'SESSION_ENDED',
  },
};

async function reactionsTo(chat: Chat, caller: Caller, id: string, seq: number): Promise<string[]> {
  const [message] = await chat.changes.get(caller, { conversationId: id, seqs: [seq] });
  return (message?.reactions ?? []).map(({ emoji, count }) => `${emoji} ${count}`);
}

/** 'done', a reason for a refusal, or the code of the store's error. */
async function outcomeOf(call: Promise<unknown>): Promise<string> {
  try {
    await call;
    return 'done';
  } catch (error) {
    if (error instanceof ChatError) return error.reason;
    if (error instanceof StoreError) return error.code;
    throw error;
  }
}

const fates: Fate[] = ['killedAfter', 'unavailable', 'lost', 'applied', 'late'];
/** After these nobody knows, and who has asked has to look. */
const unknown = ['OUTCOME_UNKNOWN', 'UNKNOWN_OUTCOME', 'CLOSED'];

describe.each(Object.entries(scenarios))('%s, cut off at any commit', (_, { before, act, done, again }) => {
  it.each(fates)('is done or not, and can be done again (%s)', async (fate) => {
    for (let at = 0; ; at += 1) {
      const world = await createWorld();
      const { store, clock } = world;
      if (before) {
        const { chat } = await startChat({ store, clock });
        await before(chat, world);
        await chat.close();
      }
      const faulty = new FaultyStore(store, (number) => (number === at ? fate : 'done'));
      const first = await startChat({ store: faulty, clock, retry: 3_600_000 });
      const outcome = await outcomeOf(act(first.chat, world));
      await first.chat.close();
      if (faulty.commits <= at) break;
      const { chat } = await startChat({ store, clock });
      const about = `${fate} at commit ${at}, told ${outcome}`;
      expect([about, await auditGroups(store)]).toEqual([about, []]);
      const was = await done(chat, world);
      if (!unknown.includes(outcome)) expect([about, was]).toEqual([about, outcome === 'done']);
      const repeated = await outcomeOf(act(chat, world));
      expect([about, repeated]).toEqual([about, was ? (again ?? 'done') : 'done']);
      expect(await done(chat, world)).toBe(true);
      expect([about, await auditGroups(store), await auditChanges(store)]).toEqual([about, [], []]);
      await chat.close();
    }
  });
});
