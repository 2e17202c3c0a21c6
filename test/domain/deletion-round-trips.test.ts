import { expect, it } from 'vitest';
import { tables } from '../../src/chat/tables/tables.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { say, startChat } from '../testkit/domain/test-chat.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';

it('deletes a hundred messages with their reactions in a few round trips, also when the call is repeated', async () => {
  const stored = new MemoryStore();
  await raiseSchema(stored);
  let roundTrips = 0;
  const counted = <T>(result: T) => {
    roundTrips += 1;
    return result;
  };
  const store = storeOver(stored, {
    read: (...args) => counted(stored.read(...args)),
    commit: (...args) => counted(stored.commit(...args)),
  });
  const { chat, join, clock } = await startChat({ store });
  const [ann, ben] = [await join('ann'), await join('ben')];
  const seqs = Array.from({ length: 100 }, (_, i) => i + 1);
  let conversationId = '';
  for (const seq of seqs) {
    clock.now += 60_000;
    ({ conversationId } = await say(chat, ann, 'ben', `message ${seq}`));
    // One message has more reactions than its share of a read.
    for (const emoji of seq === 50 ? '😀😁😂😃😄😅😆😇😈😉😊😋' : '👍')
      await chat.changes.react(ben, { conversationId, seq, emoji, remove: false });
  }
  const reactions = [
    ...seqs.map((seq) => tables.reaction.range(conversationId, seq)),
    tables.reacted.between([conversationId, ben.accountId, 1], [conversationId, ben.accountId, 101]),
  ];
  expect((await stored.read(reactions)).results.flat()).toHaveLength(222);

  for (const attempt of ['first', 'repeated']) {
    roundTrips = 0;
    await chat.messages.delete(ann, { conversationId, seqs, forEveryone: true });
    expect(roundTrips, attempt).toBeLessThan(15);
    expect((await stored.read(reactions)).results.flat()).toEqual([]);
  }
});
