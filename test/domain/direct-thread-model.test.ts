import fc from 'fast-check';
import { expect, it } from 'vitest';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import { positionMerges } from '../../src/chat/row-merging/position-merges.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { bodyOf, exportText, importText } from '../testkit/data/transfer.js';
import { startNodesInMemory } from '../testkit/domain/memory-chat.js';
import { login, say, startChat } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { DirectThreadModel } from '../testkit/models/direct-thread-model.js';
import { ThreadFollower } from '../testkit/models/thread-follower.js';
import { howOften } from '../testkit/runner/how-often.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

/** HOLDFAST_MODEL_RUNS: more of them, with other steps. */
const runs = Number(process.env.HOLDFAST_MODEL_RUNS ?? 0);
const names = ['ann', 'ben'] as const;
const weights = {
  send: 4,
  answer: 12,
  quote: 3,
  edit: 2,
  delete: 3,
  hide: 2,
  read: 3,
  readThread: 4,
  block: 2,
  cut: 1,
  look: 3,
};
const types = Object.entries(weights).flatMap(([type, weight]) => Array<string>(weight).fill(type));

const step = fc.record({
  type: fc.constantFrom(...(types as (keyof typeof weights)[])),
  who: fc.constantFrom(...names),
  node: fc.nat(1),
  /** Choose messages. */
  a: fc.nat(999),
  b: fc.nat(999),
});
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

/** Makes a step in the domain and in the model. */
async function take({ type, who, a, b }: Step, model: DirectThreadModel, calls: ThreadCalls): Promise<void> {
  const { chat, caller, id: conversationId } = calls;
  const [readable, person] = [model.readable(who), model.person(who)];
  // Mostly recent messages, so that threads grow.
  const pick = (n: number) =>
    readable.at(-1 - (n % (n % 3 === 0 ? readable.length : Math.min(readable.length, 5)))) ?? expect.fail();
  const [message, { seq: other }] = [pick(a), pick(b)];
  const { seq } = message;
  const isOwn = message.sender === who && !message.deleted;
  if (type === 'send' || type === 'answer' || type === 'quote') {
    const [thread, quoted, also] = [type === 'answer' ? seq : 0, type === 'quote' ? seq : 0, b % 5 === 0];
    const outcome = await calls.send('text', { threadSeq: thread, replyTo: quoted, alsoToGroup: also }).then(
      () => 'done',
      (error: unknown) => (error instanceof ChatError ? error.reason : error),
    );
    expect(outcome).toBe(model.send(who, { thread, quoted, also }));
  } else if (type === 'edit' && isOwn) {
    const id = crypto.randomUUID();
    await chat.changes.edit(caller, { conversationId, seq, text: id, clientEditId: id });
    model.noteWritten(who, seq);
  } else if (type === 'delete' && isOwn) {
    await calls.delete([seq]);
    message.deleted = true;
  } else if (type === 'hide' && message.sender !== who && !person.blocks) {
    await calls.delete([seq], false);
    person.hidden.add(seq);
  } else if (type === 'read') {
    await calls.readConversation(seq, b % 4 > 0);
    model.read(who, seq, b % 4 > 0);
  } else if (type === 'readThread' && !message.deleted) {
    await calls.read(seq, other);
    model.readThread(who, seq, other);
  } else if (type === 'block' && (person.blocks || b % 3 === 0)) {
    await chat.blocks[person.blocks ? 'unblock' : 'block'](caller, who === 'ann' ? 'ben' : 'ann');
    person.blocks = !person.blocks;
  }
}

const seqsOf = (all: readonly { readonly seq: number }[]) => all.map(({ seq }) => seq);
const ascending = (seqs: readonly number[]) => [...new Set(seqs)].sort((a, b) => a - b);

async function compare(model: DirectThreadModel, who: string, calls: ThreadCalls): Promise<void> {
  const [seen, shown, threads] = [model.seen(who), model.shown(who), model.threads(who)];
  const { unreadCount, threadCounts } = await calls.conversation();
  expect([unreadCount, threadCounts]).toEqual([model.unread(who, seen).length, model.counts(who)]);
  const [forward, backward] = [await calls.messages(0), await calls.messages()];
  expect([seqsOf(forward.messages), seqsOf(backward.messages).reverse()]).toEqual([
    seqsOf(shown),
    seqsOf(shown),
  ]);
  const begun = threads.map(({ thread }) => thread).filter(({ seq }) => seqsOf(shown).includes(seq));
  expect(forward.threads.filter(({ answerCount }) => answerCount > 0)).toMatchObject(begun);
  // A client without threads has everything.
  expect(seqsOf((await calls.messages(0, false)).messages)).toEqual(seqsOf(seen));
  expect(seqsOf(await calls.unread(false))).toEqual(seqsOf(model.unread(who, seen)));
  expect(await calls.list({ directThreads: false })).toEqual([]);
  const listed = async (unread: boolean) =>
    (await calls.list({ unread })).map(({ thread }) => thread).sort((a, b) => a.seq - b.seq);
  expect(await listed(false)).toMatchObject(threads.map(({ thread }) => thread));
  expect(seqsOf(await listed(true))).toEqual(
    threads.flatMap(({ thread, unread }) => (unread[0] ? thread.seq : [])),
  );
  for (const one of threads) expect(seqsOf(await calls.answers(one.thread.seq, 0))).toEqual(seqsOf(one.seen));
  const unread = [...model.unread(who, shown), ...threads.flatMap((one) => one.unread)];
  expect(seqsOf(await calls.unread())).toEqual(ascending(seqsOf(unread)));
}

/** What a client knows from events alone is what the model has. */
async function compareEvents(model: DirectThreadModel, who: string, follower: ThreadFollower): Promise<void> {
  await follower.catchUp();
  expect(follower.news?.threadCount ?? 0).toBe(model.counts(who)?.news.threadCount ?? 0);
  // No event tells of an edit that a block hides.
  if (model.person(who).blocks) return;
  for (const { thread } of model.threads(who)) expect(follower.threads.get(thread.seq)).toMatchObject(thread);
}

async function run(steps: readonly Step[]): Promise<void> {
  const nodes = await startNodesInMemory(2);
  const [first = expect.fail()] = nodes;
  const copy = new MemoryStore();
  await raiseSchema(copy);
  const third = await startChat({ store: copy, clock: first.clock });
  try {
    const callers = { ann: await first.join('ann'), ben: await first.join('ben') };
    const model = new DirectThreadModel();
    const { conversationId: id } = await say(first.chat, callers.ann, 'ben', 'text');
    await say(first.chat, callers.ben, 'ann', 'text');
    for (const name of names) model.send(name);
    const callsOf = (name: Step['who'], node: number) =>
      new ThreadCalls((nodes[node] ?? first).chat, callers[name], id, 4);
    const follow = (name: Step['who']) => new ThreadFollower(callsOf(name, 1), name);
    const followers = { ann: follow('ann'), ben: follow('ben') };
    for (const name of names) await followers[name].catchUp();
    for (const one of steps) {
      const { type, who, node } = one;
      first.clock.now += 1_000 * (one.a % 2);
      await take(one, model, callsOf(who, node));
      if (one.a % 4 === 0)
        for await (const commit of positionMerges(first.store, callers[who].accountId))
          await first.store.commit(commit);
      if (type === 'cut') await followers[who].cut();
      if (type === 'look') await compareEvents(model, who, followers[who]);
      if (type === 'look') await compare(model, who, callsOf(who, node));
    }
    const exported = await exportText(first.store);
    await importText(copy, exported);
    expect(bodyOf(await exportText(copy))).toEqual(bodyOf(exported));
    for (const name of names) {
      await compareEvents(model, name, followers[name]);
      await compare(model, name, callsOf(name, 0));
      await compare(model, name, new ThreadCalls(third.chat, await login(third.chat, name), id));
    }
  } finally {
    await Promise.all([...nodes, third].map(async ({ chat }) => chat.close()));
  }
}

it(
  'answers as the model of direct threads does: on two nodes, in events, and after an import',
  { timeout: 600_000 },
  async () => {
    const property = fc.asyncProperty(fc.array(step, { minLength: 40, maxLength: 120, size: 'max' }), run);
    await fc.assert(
      property,
      runs > 0 ? { numRuns: runs, endOnFailure: true } : { numRuns: howOften(5, 10), seed: 1 },
    );
  },
);
