import { randomUUID } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { Random } from '../../robustness/random.js';
import type { JoinTarget, Caller, MemberRole } from '../../src/chat/context/types.js';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { isReadable } from '../../src/chat/tables/readable-ranges.js';
import { tables } from '../../src/chat/tables/tables.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { Chat } from '../../src/features/create-chat.js';
import { decodeKey, encodeKey } from '../../src/storage/kv/key-codec.js';
import { BarrierStore } from '../../src/storage/kv/read-barrier.js';
import { StoreError } from '../../src/storage/kv/store-error.js';
import type { Store } from '../../src/storage/kv/store.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { password, say, startChat } from '../testkit/domain/test-chat.js';
import { StreamLog } from '../testkit/models/stream-log.js';
import { WriterLink } from '../testkit/network/writer-link.js';
import { eachStorm } from '../testkit/runner/storms.js';
import { FaultyStore, type Fate } from '../testkit/store/faulty-store.js';
import { auditGroups, storedGroups, type StoredGroup } from '../testkit/store/group-audit.js';
import { LaggingReplica, withBarriers } from '../testkit/store/lagging-replica.js';
import { MemoryStore, unevenly } from '../testkit/store/memory-store.js';

const both = ['direct', 'group'] as const;
const names = ['ann', 'ben', 'cleo', 'dora', 'eve', 'finn'];
const fates: readonly Fate[] = ['lost', 'applied', 'late', 'unavailable'];
const roles: readonly MemberRole[] = ['owner', 'moderator', 'member'];

type World = {
  readonly nodes: readonly Chat[];
  readonly groups: readonly string[];
  readonly codes: string[];
  readonly pick: <T>(from: readonly T[]) => T;
};

/** One thing that somebody does in a group, by chance; also what is refused. */
async function act(caller: Caller, world: World): Promise<unknown> {
  const { nodes, groups, codes, pick } = world;
  const chat = pick(nodes);
  const conversationId = pick(groups);
  const username = pick(names);
  const seqs = [pick([2, 3, 4, 5, 6, 7, 8, 9])];
  const target: JoinTarget = pick([
    { conversationId },
    { handle: pick(['a', 'b']) },
    { invitation: pick(codes) },
  ]);
  const invitation = {
    conversationId,
    expireTime: undefined,
    maxUses: pick([0, 1, 2]),
    allHistory: pick([true, false]),
  };
  const actions: readonly (() => Promise<unknown>)[] = [
    () => send(caller, world, pick(['hi', `@${username} look`, 'to @all'])),
    () => send(caller, world, 'and'),
    () => send(caller, world, 'so on'),
    () => chat.groups.join(caller, target),
    () => chat.groups.join(caller, target),
    () => chat.groups.leave(caller, conversationId),
    () =>
      chat.groups.addMembers(caller, {
        conversationId,
        usernames: [username],
        allHistory: pick([true, false]),
      }),
    () => chat.groups.addMembers(caller, { conversationId, usernames: names.slice(2, 5), allHistory: false }),
    () => chat.groups.removeMember(caller, { conversationId, username, ban: pick([true, false, false]) }),
    () => chat.groups.setRole(caller, { conversationId, username, role: pick(roles) }),
    () =>
      chat.groups.update(caller, {
        ...groupOf(),
        conversationId,
        title: pick(['x', 'y']),
        handle: pick(['a', 'b', '']),
      }),
    () =>
      chat.groups.update(caller, {
        ...groupOf(),
        conversationId,
        title: undefined,
        history: pick(['all', 'sinceJoining']),
      }),
    async () => codes.push((await chat.groups.createInvitation(caller, invitation)).code),
    async () => {
      const [first] = await chat.groups.listInvitations(caller, conversationId);
      if (first) await chat.groups.revokeInvitation(caller, { conversationId, invitationId: first.id });
    },
    () => chat.messages.delete(caller, { conversationId, seqs, forEveryone: pick([true, false]) }),
    () => chat.conversations.markRead(caller, { conversationId, seq: seqs[0] ?? 0 }),
  ];
  return pick(actions)();
}

/** Refusals are answers, and so is a store that fails; what goes wrong inside is none. */
async function answered(call: Promise<unknown>): Promise<void> {
  try {
    await call;
  } catch (error) {
    const refused = error instanceof ChatError && error.reason !== 'INTERNAL' && error.reason !== 'CONTENDED';
    if (!refused && !(error instanceof StoreError && error.code !== 'INVALID')) throw error;
  }
}

/** Sends until it is known what became of it. */
async function send(caller: Caller, { nodes, groups, pick }: World, text: string): Promise<unknown> {
  const target = { conversationId: pick(groups) };
  const clientMessageId = randomUUID();
  for (;;) {
    try {
      return await pick(nodes).messages.send(caller, { target, text, clientMessageId, knownSeq: undefined });
    } catch (error) {
      if (error instanceof ChatError && error.reason !== 'OUTCOME_UNKNOWN') throw error;
    }
  }
}

/** Messages of a group that somebody has deleted for itself. */
async function hiddenFrom(store: Store, accountId: string, groupId: string): Promise<ReadonlySet<unknown>> {
  const [marks = []] = (await store.read([tables.hidden.range(accountId)])).results;
  return new Set(
    marks.map(({ key }) => decodeKey(key)).flatMap((key) => (key[3] === groupId ? [key[4]] : [])),
  );
}

/** What a stream has brought of a group must be all of the last stay, and nothing that its owner may not read. */
function auditStream(
  stored: StoredGroup,
  accountId: string,
  { log, hidden }: { readonly log: StreamLog; readonly hidden: ReadonlySet<unknown> },
): void {
  if (stored.head.closed) return;
  const member = stored.members.find((one) => one.accountId === accountId);
  const seqs = log.seqs(stored.id);
  expect(seqs).toEqual([...new Set(seqs)].sort((a, b) => a - b));
  expect(seqs.filter((seq) => !isReadable(member?.readable ?? [], seq))).toEqual([]);
  if (member?.state !== 'in') return;
  // The groups were there before the streams.
  const from = Math.max(member.since, 2);
  const last = (all: readonly number[]) => all.filter((seq) => seq >= from && !hidden.has(seq));
  expect(last(seqs)).toEqual(last(stored.messages.map(({ seq }) => seq)));
}

/** What is unread by what is stored, one message after the other. */
async function auditCounts(chat: Chat, store: Store, caller: Caller, stored: StoredGroup): Promise<void> {
  const member = stored.members.find(({ accountId }) => accountId === caller.accountId);
  const listed = (await chat.conversations.list(caller, { pageSize: 0, pageToken: '', kinds: both })).items;
  const shown = listed.find(({ id }) => id === stored.id);
  expect(shown !== undefined).toBe(member?.state === 'in' && !stored.head.closed);
  if (!shown || !member) return;
  const hidden = await hiddenFrom(store, caller.accountId, stored.id);
  const unread = stored.messages.filter(
    ({ seq, record }) =>
      seq > shown.readSeq &&
      record.event === '' &&
      record.text !== null &&
      record.sender !== member.number &&
      !hidden.has(seq),
  );
  const mentions = unread.filter(
    ({ record }) => record.mentions.includes(member.number) || record.mentions.includes(0),
  );
  expect([shown.unreadCount, shown.group?.mentionCount]).toEqual([unread.length, mentions.length]);
}

async function storm(seed: number, forwards = false): Promise<void> {
  const chance = new Random(seed);
  const random = () => chance.next();
  const pick = <T>(from: readonly T[]): T => chance.pick(from);
  const store = new MemoryStore();
  await raiseSchema(store);
  let storming = false;
  // In every other storm, some commits go wrong.
  const fate = (): Fate => (storming && seed % 2 === 0 && chance.chance(0.04) ? pick(fates) : 'done');
  const stores = [new FaultyStore(store, fate), new FaultyStore(store, fate)] as const;
  const [own, link] = forwards ? [new WriterLink(), new WriterLink()] : [];
  const first = await startChat({
    store: unevenly(stores[0], random),
    writers: own?.options,
    retry: 1,
    sweep: 20,
  });
  const { clock, join } = first;
  const second = await startChat({
    store: new BarrierStore(unevenly(new LaggingReplica(stores[1]), random)),
    clock,
    writers: link?.options,
    retry: 1,
    sweep: 20,
  });
  await link?.connect(first.chat);
  const nodes = [first.chat, withBarriers(second.chat)];
  const people = await Promise.all(names.map(join));
  const [ann, ben] = people;
  if (!ann || !ben) throw new Error('nobody');
  const open = await first.chat.groups.create(
    ann,
    groupOf({ handle: 'a', join: 'open', usernames: ['ben'] }),
  );
  const closed = await second.chat.groups.create(ben, groupOf({ usernames: ['cleo', 'dora'] }));
  const world: World = { nodes, groups: [open.id, closed.id], codes: ['none'], pick };
  const logs = people.map((caller) => new StreamLog(caller, both));
  for (const log of logs) log.follow(pick(nodes));
  await Promise.all(logs.map((log) => log.until(({ body }) => body.type === 'heartbeat')));
  storming = true;
  await Promise.all([
    ...people.map(async (caller) => {
      for (let i = 0; i < 12; i += 1) {
        clock.now += 1;
        await answered(act(caller, world));
      }
      if (chance.chance(0.15)) await answered(first.chat.accounts.delete(caller, { password }));
    }),
    ...logs.map(async (log) => {
      for (let i = 0; i < 3; i += 1) {
        for (let turns = chance.int(10, 300); turns > 0; turns -= 1) await setImmediate();
        link?.giveUp();
        await log.cut();
        log.follow(pick(nodes));
      }
    }),
  ]);
  storming = false;
  // With this, a late commit is there as well.
  const last = { type: 'put' as const, key: encodeKey(['z', 'the end']), value: Buffer.from('') };
  for (const one of stores) await one.commit({ checks: [], writes: [last] });
  await eventually('what was begun is done', async () => (await store.count(tables.task.range())) === 0);
  const living = await Promise.all(
    people.map(
      async ({ accountId }) =>
        (await store.read([{ key: tables.profile.key(accountId) }])).results[0]?.length,
    ),
  );
  // What comes after everything else.
  await Promise.all(
    people.map(async (caller, i) => {
      if (!living[i]) return;
      await say(first.chat, caller, names[i] ?? '', 'the end');
      await logs[i]?.until(({ body }) => body.type === 'message' && body.message.text === 'the end');
    }),
  );
  await Promise.all(logs.map((log) => log.cut()));
  expect(await auditGroups(store)).toEqual([]);
  for (const stored of await storedGroups(store)) {
    for (const [i, caller] of people.entries()) {
      const log = logs[i];
      if (!living[i] || !log) continue;
      const hidden = await hiddenFrom(store, caller.accountId, stored.id);
      auditStream(stored, caller.accountId, { log, hidden });
      for (const chat of nodes) await auditCounts(chat, store, caller, stored);
    }
  }
  await Promise.all(nodes.map((chat) => chat.close()));
}

it('keeps groups whole while everybody changes them at once, on two nodes', { timeout: 600_000 }, async () =>
  eachStorm(async (seed) => storm(seed)),
);

it(
  'keeps them whole when one node forwards to the other, and often gives up',
  { timeout: 600_000 },
  async () => eachStorm(async (seed) => storm(seed, true)),
);
