import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Caller, Message } from '../../src/chat/context/types.js';
import { ChatError } from '../../src/chat/errors/chat-error.js';
import type { Chat } from '../../src/features/create-chat.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { startNodesInMemory } from '../testkit/domain/memory-chat.js';
import { say } from '../testkit/domain/test-chat.js';
import { LivingModel, type SeenMessage } from '../testkit/models/living-model.js';
import { MessageCopy, readAll } from '../testkit/models/message-copy.js';
import { howOften } from '../testkit/runner/how-often.js';
import { auditChanges } from '../testkit/store/change-audit.js';

/** HOLDFAST_MODEL_RUNS: more of them, with other steps. */
const runs = Number(process.env.HOLDFAST_MODEL_RUNS ?? 0);

const seq = fc.integer({ min: 1, max: 9 });
const common = {
  who: fc.constantFrom('ann', 'ben', 'cleo'),
  /** The conversation of Ann and Ben, or the group. */
  place: fc.constantFrom(0, 1),
  node: fc.constantFrom(0, 1),
};
const step = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.record({
      ...common,
      type: fc.constant('send' as const),
      replyTo: fc.constantFrom(0, 0, 1, 3, 5, 99),
    }),
  },
  {
    weight: 5,
    arbitrary: fc.record({
      ...common,
      type: fc.constant('edit' as const),
      seq,
      text: fc.constantFrom('one', 'two', 'three'),
      id: fc.constantFrom('a', 'b', 'c', 'd'),
    }),
  },
  {
    weight: 7,
    arbitrary: fc.record({
      ...common,
      type: fc.constant('react' as const),
      seq,
      emoji: fc.constantFrom('👍', '❤️', '🎉'),
      remove: fc.boolean(),
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({ ...common, type: fc.constant('pin' as const), seq, remove: fc.boolean() }),
  },
  {
    weight: 2,
    arbitrary: fc.record({ ...common, type: fc.constant('delete' as const), seq, forEveryone: fc.boolean() }),
  },
  /** One of the person's devices goes on through another node. */
  { weight: 3, arbitrary: fc.record({ ...common, type: fc.constant('move' as const) }) },
);
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

async function answer(call: () => unknown): Promise<unknown> {
  try {
    await call();
    return 'done';
  } catch (error) {
    if (error instanceof ChatError) return error.reason;
    throw error;
  }
}

function seen(message: Message): SeenMessage {
  const { sender, text, deleted, event, replyTo = 0, editTime, pinned = false, reactions = [] } = message;
  return {
    seq: message.seq,
    author: sender,
    text: deleted || event ? null : text,
    replyTo,
    pinned,
    edited: editTime !== undefined,
    reactions: reactions.map(({ emoji, count, own }) => `${emoji} ${count}${own ? '*' : ''}`),
  };
}

function found<T>(one: T | undefined): T {
  if (one === undefined) throw new Error('there is none');
  return one;
}

let sent = 0;

async function take(chat: Chat, caller: Caller, conversationId: string, one: Step): Promise<void> {
  const { changes, messages } = chat;
  if (one.type === 'send') {
    sent += 1;
    const request = { text: 'new', clientMessageId: `m${sent}`, knownSeq: undefined, replyTo: one.replyTo };
    await messages.send(caller, { ...request, target: { conversationId } });
  } else if (one.type === 'edit') {
    await changes.edit(caller, { conversationId, seq: one.seq, text: one.text, clientEditId: one.id });
  } else if (one.type === 'delete') {
    await messages.delete(caller, { conversationId, seqs: [one.seq], forEveryone: one.forEveryone });
  } else if (one.type === 'react') await changes.react(caller, { conversationId, ...one });
  else if (one.type === 'pin') await changes.pin(caller, { conversationId, ...one });
}

function takeOnModel(model: LivingModel, one: Step): void {
  if (one.type === 'send') model.add(one.who, 'new', one.replyTo);
  else if (one.type === 'edit') model.edit(one.who, one.seq, one.text, one.id);
  else if (one.type === 'delete') model.delete(one.who, one.seq, one.forEveryone);
  else if (one.type === 'react') model.react(one.who, one.seq, one.emoji, one.remove);
  else if (one.type === 'pin') model.pin(one.who, one.seq, one.remove);
}

/** Whoever keeps copies without a stream: reads once, and then asks for changes. */
async function copyByChanges(
  chat: Chat,
  caller: Caller,
  id: string,
  from: number,
  copy: Map<number, Message>,
) {
  for (let after = from; ;) {
    const { messages, next, more } = await chat.changes.list(caller, { conversationId: id, after });
    for (const message of messages) copy.set(message.seq, message);
    if (!more) return;
    after = next;
  }
}

async function run(steps: readonly Step[]): Promise<void> {
  const all = await startNodesInMemory(2);
  const [first, second] = [found(all[0]), found(all[1])];
  const nodes = [first.chat, second.chat];
  const callers = new Map<string, Caller>();
  for (const name of ['ann', 'ben', 'cleo']) callers.set(name, await first.join(name));
  const of = (name: string) => found(callers.get(name));
  const { conversationId: talk } = await say(first.chat, of('ann'), 'ben', 'hello');
  const group = await first.chat.groups.create(of('ann'), groupOf({ usernames: ['ben'] }));
  await write(first.chat, of('ben'), group.id, 'early');
  const added = { conversationId: group.id, usernames: ['cleo'], allHistory: false };
  await first.chat.groups.addMembers(of('ann'), added);
  const ids = [talk, group.id];
  const models = [
    new LivingModel(
      new Map([
        ['ann', 1],
        ['ben', 1],
      ]),
      undefined,
    ),
    new LivingModel(
      new Map([
        ['ann', 1],
        ['ben', 1],
        ['cleo', 3],
      ]),
      'ann',
    ),
  ];
  models[0]?.add('ann', 'hello');
  for (const [author, text] of [
    ['ann', null],
    ['ben', 'early'],
    ['ann', null],
  ] as const)
    models[1]?.add(author, text);
  const copies = [...callers].flatMap(([name, caller]) => {
    const own = name === 'cleo' ? [group.id] : ids;
    return [true, false].map((changes) => ({
      name,
      own,
      changes,
      copy: new MessageCopy(caller, own, changes),
    }));
  });
  copies.forEach(({ copy }, i) => copy.follow(found(nodes[i % 2])));
  const early = new Map((await readAll(first.chat, of('ann'), talk)).map((one) => [one.seq, one]));
  const { next } = await first.chat.changes.list(of('ann'), { conversationId: talk, after: undefined });
  for (const one of steps) {
    first.clock.now += 1;
    const chat = found(nodes[one.node]);
    if (one.type === 'move') {
      const moved = copies.find(({ name, changes }) => name === one.who && changes === (one.place === 0));
      await moved?.copy.cut();
      moved?.copy.follow(chat);
      continue;
    }
    const [model, id] = [found(models[one.place]), found(ids[one.place])];
    if (!model.members.has(one.who)) continue;
    const actual = await answer(() => take(chat, of(one.who), id, one));
    expect([one, actual]).toEqual([one, await answer(() => takeOnModel(model, one))]);
  }
  for (const [i, id] of ids.entries()) {
    await write(first.chat, of('ann'), id, 'the end');
    models[i]?.add('ann', 'the end');
  }
  for (const { name, own, changes, copy } of copies) {
    await copy.until('the end');
    await copy.cut();
    for (const id of own) {
      const expected = models[ids.indexOf(id)]?.read(name);
      for (const chat of nodes) expect((await readAll(chat, of(name), id)).map(seen)).toEqual(expected);
      const texts = (all: readonly SeenMessage[] = []) => all.map(({ text, edited }) => [text, edited]);
      const copied = copy.all(id).map(seen);
      // Who does not know reactions is not told of them.
      if (changes) expect([name, copied]).toEqual([name, expected]);
      else expect([name, texts(copied)]).toEqual([name, texts(expected)]);
    }
  }
  await copyByChanges(second.chat, of('ann'), talk, next, early);
  const now = await readAll(second.chat, of('ann'), talk);
  const known = now.filter((one) => early.has(one.seq));
  expect(known.map((one) => early.get(one.seq))).toEqual(known);
  expect(await auditChanges(first.store)).toEqual([]);
  await Promise.all(nodes.map((chat) => chat.close()));
}

it('everybody sees of messages what the model says, whoever changes them through which node', async () => {
  const property = fc.asyncProperty(fc.array(step, { minLength: 20, maxLength: 60 }), run);
  await fc.assert(property, runs > 0 ? { numRuns: runs } : { numRuns: howOften(20, 40), seed: 1 });
}, 600_000);
