import fc from 'fast-check';
import { expect } from 'vitest';
import type { Caller, Message } from '../../../src/chat/context/types.js';
import { ChatError } from '../../../src/chat/errors/chat-error.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { groupOf, write } from '../domain/group-requests.js';
import { allPages, say, type TestChat } from '../domain/test-chat.js';
import { BlockModel, type Shown, type Talk } from './block-model.js';
import { StreamLog } from './stream-log.js';

const names = ['ann', 'ben', 'cat'] as const;
const who = fc.constantFrom(...names);
/** A person, or the group that all are in. */
const other = fc.constantFrom(...names, 'all' as const);
const node = fc.integer({ min: 0, max: 1 });
const seq = fc.integer({ min: 1, max: 12 });
const both = ['direct', 'group'] as const;

export const blockStep = fc.oneof(
  {
    weight: 12,
    arbitrary: fc.record({ type: fc.constant('send' as const), who, other, node, mentions: fc.boolean() }),
  },
  {
    weight: 5,
    arbitrary: fc.record({
      type: fc.constant('block' as const),
      who,
      other: who,
      node,
      blocks: fc.boolean(),
    }),
  },
  { weight: 2, arbitrary: fc.record({ type: fc.constant('markRead' as const), who, other, node, seq }) },
  {
    weight: 3,
    arbitrary: fc.record({
      type: fc.constant('delete' as const),
      who,
      other,
      node,
      seq,
      forEveryone: fc.boolean(),
    }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      type: fc.constant('cut' as const),
      who,
      other,
      node,
      back: fc.integer({ min: 0, max: 4 }),
    }),
  },
);

type Step = typeof blockStep extends fc.Arbitrary<infer T> ? T : never;
type Known = { readonly caller: Caller; readonly stream: StreamLog };

/** Three people on two nodes, and what the model says they see. */
export class BlockPair {
  private readonly model = new BlockModel();
  private readonly known = new Map<string, Known>();
  private readonly ids = new Map<Talk, string>();
  private sent = 0;

  private constructor(private readonly nodes: readonly [TestChat, TestChat]) {}

  static async start(nodes: readonly [TestChat, TestChat]): Promise<BlockPair> {
    const pair = new BlockPair(nodes);
    const [{ chat, join }] = nodes;
    for (const name of names) {
      const caller = await join(name);
      const stream = new StreamLog(caller, both);
      stream.follow(chat);
      await stream.until(({ body }) => body.type === 'heartbeat');
      pair.known.set(name, { caller, stream });
    }
    const usernames = ['ben', 'cat'];
    const { id } = await chat.groups.create(pair.of('ann').caller, groupOf({ usernames }));
    const group = pair.model.talk('ann', 'all');
    pair.ids.set(group, id);
    group.log.push({ seq: 1, sender: 'ann', text: '', time: nodes[0].clock.now, readers: new Set(names) });
    // The message about the beginning of the group is there to be read.
    for (const name of names) group.cursors.set(name, 0);
    return pair;
  }

  async run(steps: readonly Step[]): Promise<void> {
    for (const step of steps) {
      this.nodes[0].clock.now += 1;
      const [actual, expected] = await this.take(step);
      expect([step, actual]).toEqual([step, expected]);
    }
  }

  /** Lists, pages, counts and streams, on both nodes. */
  async compare(): Promise<void> {
    for (const [name, { caller, stream }] of this.known) {
      for (const { chat } of this.nodes) {
        await this.compareLists(chat, name, caller);
        for (const [talk, id] of this.ids) {
          if (!talk.members.includes(name)) continue;
          expect([name, await history(chat, caller, id)]).toEqual([name, this.model.read(name, talk)]);
        }
      }
      await say(this.nodes[0].chat, caller, name, 'the end');
      await stream.until(({ body }) => body.type === 'message' && body.message.text === 'the end');
      for (const [talk, id] of this.ids) {
        const may = talk.log.filter(({ readers }) => readers.has(name)).map((line) => line.seq);
        const seqs = stream.seqs(id);
        // In order, each once, nothing that a block hides; what was hidden by hand may have come before.
        expect([name, seqs.filter((one) => !may.includes(one))]).toEqual([name, []]);
        expect(seqs).toEqual([...new Set(seqs)].sort((a, b) => a - b));
        const hidden = talk.hidden.get(name);
        const wanted = may.filter((one) => !hidden?.has(one));
        expect([name, seqs.filter((one) => !hidden?.has(one))]).toEqual([name, wanted]);
      }
    }
  }

  async close(): Promise<void> {
    await Promise.all([...this.known.values()].map(async ({ stream }) => stream.cut()));
  }

  private of(name: string): Known {
    const known = this.known.get(name);
    if (!known) throw new Error(`there is no ${name}`);
    return known;
  }

  private async take(step: Step): Promise<readonly [unknown, unknown]> {
    const { chat, clock } = this.nodes[step.node === 0 ? 0 : 1];
    const { caller, stream } = this.of(step.who);
    const { model } = this;
    if (step.type === 'cut') {
      await stream.cut();
      stream.follow(chat, step.back);
      return [0, 0];
    }
    if (step.type === 'block') {
      const act = step.blocks ? 'block' : 'unblock';
      return [
        await answer(() => chat.blocks[act](caller, step.other)),
        await answer(() => model.block(step.who, step.other, step.blocks)),
      ];
    }
    // What people write to themselves marks the end of their streams.
    if (step.who === step.other) return [0, 0];
    const talk = model.talk(step.who, step.other);
    const id = this.ids.get(talk);
    if (step.type === 'send') {
      this.sent += 1;
      const text = `${this.sent}${step.mentions ? ' @ann @ben @cat' : ''}`;
      const send = async () =>
        id === undefined ? say(chat, caller, step.other, text) : write(chat, caller, id, text);
      const actual = await answer(send);
      const expected = await answer(() => model.send(step.who, talk, text, clock.now));
      if (typeof actual === 'string') return [actual, expected];
      const message = actual as Message;
      this.ids.set(talk, message.conversationId);
      return [message.seq, expected];
    }
    if (id === undefined) return [0, 0];
    if (step.type === 'markRead') {
      return [
        await answer(() => chat.conversations.markRead(caller, { conversationId: id, seq: step.seq })),
        await answer(() => model.markRead(step.who, talk, step.seq)),
      ];
    }
    // What tells of the beginning of the group stays.
    if (talk.isGroup && (step.seq === 1 || step.who === 'ann')) return [0, 0];
    const { seq: one, forEveryone } = step;
    return [
      await answer(() => chat.messages.delete(caller, { conversationId: id, seqs: [one], forEveryone })),
      await answer(() => model.delete(step.who, talk, one, forEveryone)),
    ];
  }

  private async compareLists(chat: Chat, name: string, caller: Caller): Promise<void> {
    const page = { pageSize: 200, pageToken: '' };
    const { items } = await chat.conversations.list(caller, { ...page, kinds: both });
    const seen = items
      .filter(({ title }) => title !== name)
      .map(({ title, headSeq, readSeq, unreadCount, lastMessage, group, blocked = false }) => ({
        title,
        headSeq,
        readSeq,
        unread: unreadCount,
        mentions: group?.mentionCount,
        last: lastMessage && (lastMessage.deleted ? null : lastMessage.text),
        blocked,
      }));
    expect([name, seen]).toEqual([name, this.model.list(name).filter(({ title }) => title !== name)]);
    const blocked = await chat.blocks.list(caller, page);
    expect(blocked.items.map(({ username }) => username)).toEqual(this.model.blocked(name));
    const unread = await allPages((pageToken) =>
      chat.messages.listUnread(caller, { pageSize: 3, pageToken, kinds: both }),
    );
    for (const [talk, id] of this.ids) {
      if (!talk.members.includes(name)) continue;
      const here = unread.filter(({ conversationId }) => conversationId === id).map(toShown);
      expect([name, talk.name, here]).toEqual([name, talk.name, this.model.unread(name, talk)]);
    }
  }
}

async function history(chat: Chat, caller: Caller, conversationId: string): Promise<Shown[]> {
  const query = { pageSize: 2, beforeSeq: undefined, afterSeq: 0, target: { conversationId } };
  const forward = await allPages((pageToken) => chat.messages.list(caller, { ...query, pageToken }));
  const back = await allPages((pageToken) =>
    chat.messages.list(caller, { ...query, afterSeq: undefined, pageToken }),
  );
  expect(back.reverse().map(({ seq: one }) => one)).toEqual(forward.map(({ seq: one }) => one));
  return forward.map(toShown);
}

function toShown({ seq: one, sender, text, deleted }: Message): Shown {
  return { seq: one, sender, text: deleted ? null : text };
}

/** The result, or the reason for a refusal. */
async function answer(call: () => unknown): Promise<unknown> {
  try {
    return await call();
  } catch (error) {
    if (error instanceof ChatError) return error.reason;
    throw error;
  }
}
