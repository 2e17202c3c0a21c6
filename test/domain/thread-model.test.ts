import fc from 'fast-check';
import { expect, it } from 'vitest';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { positionMerges } from '../../src/chat/row-merging/position-merges.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { bodyOf, exportText, importText } from '../testkit/data/transfer.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { startNodesInMemory } from '../testkit/domain/memory-chat.js';
import { login, startChat } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { ThreadFollower } from '../testkit/models/thread-follower.js';
import { calling, Refused, ThreadModel } from '../testkit/models/thread-model.js';
import { howOften } from '../testkit/runner/how-often.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

/** HOLDFAST_MODEL_RUNS: more of them, with other steps. */
const runs = Number(process.env.HOLDFAST_MODEL_RUNS ?? 0);
const names = ['ann', 'ben', 'cleo'] as const;
const weights = {
  send: 4,
  answer: 12,
  reply: 3,
  titled: 1,
  edit: 2,
  delete: 3,
  hide: 1,
  move: 3,
  title: 1,
  follow: 3,
  read: 2,
  readThread: 4,
  comeOrGo: 2,
  block: 1,
  topics: 1,
  cut: 1,
  look: 1,
};
const types = Object.entries(weights).flatMap(([type, weight]) => Array<string>(weight).fill(type));

const step = fc.record({
  type: fc.constantFrom(...(types as (keyof typeof weights)[])),
  who: fc.constantFrom(...names),
  node: fc.nat(1),
  /** Choose messages. */
  a: fc.nat(999),
  b: fc.nat(999),
  flag: fc.boolean(),
  mentions: fc.oneof(fc.constant<string[]>([]), fc.subarray([...names, ''], { maxLength: 2 })),
});
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;
type Moves = readonly [model: () => void, real: () => Promise<unknown>];

/** A step in the model and in the domain; undefined if it makes no sense now. */
function movesOf(
  { type, who, a, b, flag, mentions }: Step,
  model: ThreadModel,
  calls: ThreadCalls,
): Moves | undefined {
  const { chat, caller, id: conversationId } = calls;
  const { length } = model.messages;
  // Mostly recent messages, so that threads grow.
  const pick = (n: number) => length - (n % (n % 3 === 0 ? length : Math.min(length, 5)));
  const [seq, other] = [pick(a), pick(b)];
  const text = [`text ${a} ${length}`, ...mentions.map((name) => `@${name || 'all'}`)].join(' ');
  const message = model.messages[seq - 1];
  const person = model.person(who);
  const isSaid = person.isIn && person.readable.has(seq) && !message?.isEvent && !message?.deleted;
  const sending = (thread: number, replyTo: number, titled: boolean): Moves => [
    () => model.send(who, { mentions, thread, replyTo, also: b % 5 === 0, titled }),
    () =>
      calls.send(text, {
        threadSeq: thread,
        replyTo,
        alsoToGroup: b % 5 === 0,
        title: titled ? 'Pumps' : '',
      }),
  ];
  const moves: Partial<Record<Step['type'], Moves | false>> = {
    send: sending(0, 0, false),
    answer: sending(seq, b % 7 === 0 ? other : 0, false),
    reply: sending(0, seq, false),
    titled: sending(0, flag ? seq : 0, true),
    edit: isSaid &&
      message?.sender === who && [
        () => model.edit(who, seq, mentions),
        () => chat.changes.edit(caller, { conversationId, seq, text, clientEditId: crypto.randomUUID() }),
      ],
    delete: isSaid &&
      (who === 'ann' || message?.sender === who) && [() => model.delete(seq), () => calls.delete([seq])],
    hide: isSaid && [() => person.hidden.add(seq), () => calls.delete([seq], false)],
    move: [
      () => model.move(who, seq, b % 4 === 0 ? 0 : other),
      () => calls.move(seq, b % 4 === 0 ? 0 : other),
    ],
    title: [
      () => model.setTitle(who, seq, flag),
      () => chat.threads.setTitle(caller, { conversationId, threadSeq: seq, title: flag ? text : '' }),
    ],
    follow: [() => model.setFollowing(who, seq, flag), () => calls.follow(seq, flag)],
    read: [() => model.markRead(who, seq, b % 4 > 0), () => calls.readConversation(seq, b % 4 > 0)],
    readThread: [() => model.markThreadRead(who, seq, other), () => calls.read(seq, other)],
    comeOrGo:
      who !== 'ann' &&
      (person.isIn
        ? flag && [() => model.leave(who), () => chat.groups.leave(caller, conversationId)]
        : [() => model.join(who), () => chat.groups.join(caller, { conversationId })]),
    block:
      who !== 'ann' &&
      (person.blocked.has('ann')
        ? [() => person.blocked.delete('ann'), () => chat.blocks.unblock(caller, 'ann')]
        : [() => person.blocked.add('ann'), () => chat.blocks.block(caller, 'ann')]),
    topics: who === 'ann' && [
      () => {
        model.topics = !model.topics;
        model.event(who);
      },
      () => chat.groups.update(caller, { conversationId, topics: model.topics }),
    ],
  };
  const found = moves[type];
  return found === false ? undefined : found;
}

async function reasonOf(act: () => unknown): Promise<string> {
  try {
    await act();
    return 'done';
  } catch (error) {
    if (error instanceof Refused) return error.message;
    if (error instanceof ChatError) return error.reason;
    throw error;
  }
}

const seqsOf = (all: readonly { readonly seq: number }[]) => all.map(({ seq }) => seq);

async function compare(model: ThreadModel, who: string, calls: ThreadCalls): Promise<void> {
  const { id: conversationId } = calls;
  if (!model.person(who).isIn) {
    expect(await calls.list()).toEqual([]);
    expect(await reasonOf(async () => calls.answers(2))).toBe('CONVERSATION_NOT_FOUND');
    return;
  }
  const threadsOf = (roots: readonly number[]) =>
    roots.flatMap((root) => model.thread(who, root) ?? []).map((thread) => ({ conversationId, ...thread }));
  const { unreadCount, group } = await calls.conversation();
  const flat = model.unread(who, false);
  expect([unreadCount, group?.mentionCount]).toEqual([flat.length, calling(who, flat)]);
  expect(group?.threadCounts).toEqual(model.threadCounts(who));
  const shown = seqsOf(model.shown(who));
  const [forward, backward] = [await calls.messages(0), await calls.messages()];
  expect([seqsOf(forward.messages), seqsOf(backward.messages).reverse()]).toEqual([shown, shown]);
  expect([forward.threads, backward.threads]).toEqual([threadsOf(shown), threadsOf(shown)]);
  // A client without threads has everything, and answers as replies.
  const { messages } = await calls.messages(0, false);
  expect(messages.map(({ seq, threadSeq = 0, title }) => [seq, threadSeq, title !== undefined])).toEqual(
    model.messages
      .filter(({ seq }) => model.sees(who, seq))
      .map(({ seq, thread, titled }) => [seq, thread, titled]),
  );
  expect(messages.filter(({ threadSeq, deleted, replyTo }) => threadSeq && !deleted && !replyTo)).toEqual([]);
  const all = threadsOf(model.listed(who));
  const listed = await calls.list({ conversationId });
  expect(listed.map(({ thread }) => thread)).toEqual(all);
  expect(listed.map(({ root }) => root?.seq)).toEqual(
    all.map(({ seq }) => (model.sees(who, seq) ? seq : undefined)),
  );
  expect((await calls.list()).map(({ thread }) => thread)).toEqual(all.filter((one) => one.following));
  expect((await calls.list({ unread: true })).map(({ thread }) => thread)).toEqual(
    all.filter((one) => one.unreadCount),
  );
  for (const { seq: root } of all) {
    const answers = seqsOf(model.answers(root)).filter((seq) => model.sees(who, seq));
    expect(seqsOf(await calls.answers(root, 0))).toEqual(answers);
    expect(seqsOf(await calls.answers(root)).reverse()).toEqual(answers);
  }
  const unread = seqsOf([...model.unread(who, true), ...all.flatMap(({ seq }) => model.unreadIn(who, seq))]);
  expect(seqsOf(await calls.unread())).toEqual([...new Set(unread)].sort((a, b) => a - b));
}

/** What a client knows from events alone is what the model has. */
async function compareEvents(model: ThreadModel, who: string, follower: ThreadFollower): Promise<void> {
  await follower.catchUp();
  if (!model.person(who).isIn) return;
  const nothing = { threadCount: 0, mentionCount: 0 };
  expect(follower.news ?? nothing).toEqual(model.threadCounts(who)?.news ?? nothing);
  for (const root of model.listed(who)) {
    const { readSeq, ...thread } = model.thread(who, root) ?? expect.fail();
    expect(follower.threads.get(root)).toMatchObject(thread.following ? { readSeq, ...thread } : thread);
  }
}

async function run(steps: readonly Step[]): Promise<void> {
  const nodes = await startNodesInMemory(2);
  const [first = expect.fail()] = nodes;
  const copy = new MemoryStore();
  await raiseSchema(copy);
  const third = await startChat({ store: copy, clock: first.clock });
  try {
    const callers = new Map(
      await Promise.all(names.map(async (name) => [name, await first.join(name)] as const)),
    );
    const callerOf = (name: Step['who']) => callers.get(name) ?? expect.fail();
    const settings = groupOf({ usernames: ['ben'], handle: 'ops', join: 'open', history: 'sinceJoining' });
    const { id } = await first.chat.groups.create(callerOf('ann'), settings);
    const callsOf = (name: Step['who'], node: number) =>
      new ThreadCalls((nodes[node] ?? first).chat, callerOf(name), id, 4);
    const model = new ThreadModel(names, 'ann', () => first.clock.now);
    model.join('ann', 'ben');
    const followers = new Map(names.map((name) => [name, new ThreadFollower(callsOf(name, 1), name)]));
    for (const follower of followers.values()) await follower.catchUp();
    for (const one of steps) {
      const { type, who, node, flag } = one;
      if (flag) first.clock.now += 1_000;
      const moves = movesOf(one, model, callsOf(who, node));
      if (moves) expect([one, await reasonOf(moves[0])].reverse()).toEqual([await reasonOf(moves[1]), one]);
      const follower = followers.get(who) ?? expect.fail();
      if (one.a % 4 === 0)
        for await (const commit of positionMerges(first.store, callerOf(who).accountId))
          await first.store.commit(commit);
      if (type === 'cut') await follower.cut();
      if (type === 'look') await compareEvents(model, who, follower);
      if (type === 'look' && flag) await compare(model, who, callsOf(who, node));
    }
    for (const [name, follower] of followers) {
      await compareEvents(model, name, follower);
      await compare(model, name, callsOf(name, 0));
    }
    const exported = await exportText(first.store);
    await importText(copy, exported);
    expect(bodyOf(await exportText(copy))).toEqual(bodyOf(exported));
    await compare(model, 'ben', new ThreadCalls(third.chat, await login(third.chat, 'ben'), id));
  } finally {
    await Promise.all([...nodes, third].map(async ({ chat }) => chat.close()));
  }
}

it(
  'answers as the model of threads does: on two nodes, in events, and after an import',
  { timeout: 600_000 },
  async () => {
    const property = fc.asyncProperty(fc.array(step, { minLength: 40, maxLength: 140, size: 'max' }), run);
    await fc.assert(
      property,
      runs > 0 ? { numRuns: runs, endOnFailure: true } : { numRuns: howOften(6, 12), seed: 1 },
    );
  },
);
