import { expect, it } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { startBotWorld } from '../testkit/domain/bots.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { storeOver } from '../testkit/store/store-over.js';

const turns = 12;

async function world() {
  const all = await startBotWorld();
  const { store, clock } = all;
  let beforeRead = (): unknown => undefined;
  const slow = storeOver(store, {
    async read(requests, options) {
      await beforeRead();
      return store.read(requests, options);
    },
  });
  const { chat: reader } = await startChat({ store: slow, clock, isMyTurn: () => false });
  /** Gets the conversation again and again, with a change before each of its reads in turn. */
  async function* during(who: Caller, conversationId: string, change: (turn: number) => Promise<unknown>) {
    for (let turn = 1; turn <= turns; turn += 1) {
      let reads = 0;
      let changed: Promise<unknown> | undefined;
      beforeRead = () => (reads += 1) === turn && (changed ??= change(turn));
      yield await reader.conversations.get(who, { conversationId });
      await (changed ??= change(turn));
    }
  }
  return { ...all, during };
}

it('counts a reply once while it moves to another thread (G12)', async () => {
  const { chat, ann, ben, id: conversationId, during } = await world();
  const anns = new ThreadCalls(chat, ann, conversationId);
  const [one, other] = [(await anns.send('one')).seq, (await anns.send('other')).seq];
  const { seq } = await new ThreadCalls(chat, ben, conversationId).answer(one, '@ann see');
  const move = async (turn: number) =>
    chat.threads.move(ben, { conversationId, seq, threadSeq: turn % 2 ? other : one });
  for await (const { group } of during(ann, conversationId, move))
    expect(group?.threadCounts?.news).toEqual({ threadCount: 1, mentionCount: 1 });
});

it("doesn't count a mention that an edit adds to a message that has just been read (G12)", async () => {
  const { chat, ann, ben, id: conversationId, during } = await world();
  const bens = new ThreadCalls(chat, ben, conversationId);
  const seqs: number[] = [];
  for (let i = 0; i < turns; i += 1) seqs.push((await bens.send(`note ${i}`)).seq);
  await bens.send('@ann see');
  const change = async (turn: number) => {
    const message = { conversationId, seq: seqs[turn - 1] };
    await chat.conversations.markRead(ann, message);
    await chat.changes.edit(ben, { ...message, text: '@ann and this', clientEditId: `e${turn}` });
  };
  for await (const { group } of during(ann, conversationId, change)) expect(group?.mentionCount).toBe(1);
});

it('counts a direct message while another one arrives and is deleted (G12)', async () => {
  const { chat, ann, ben, during } = await world();
  const send = async (turn: number) =>
    chat.messages.send(ann, {
      target: { username: 'ben' },
      text: 'hello',
      clientMessageId: `m${turn}`,
      knownSeq: 0,
    });
  const { conversationId } = await send(0);
  const change = async (turn: number) =>
    chat.messages.delete(ben, { conversationId, seqs: [(await send(turn)).seq], forEveryone: false });
  for await (const { unreadCount } of during(ben, conversationId, change))
    expect(unreadCount).toBeGreaterThan(0);
});
