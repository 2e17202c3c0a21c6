// A first message starts from the node's own replica, which may be outdated. test/round-trips counts its operations.
import { expect, it } from 'vitest';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { decodeKey } from '../../src/storage/kv/key-codec.js';
import { BarrierStore } from '../../src/storage/kv/read-barrier.js';
import { operator, reasonOf } from '../testkit/domain/admin.js';
import { password, say, startChat } from '../testkit/domain/test-chat.js';
import { checkStore } from '../testkit/store/check-store.js';
import { LaggingReplica, withBarriers } from '../testkit/store/lagging-replica.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';

/** Two nodes. After `freeze`, reads of the lagging one that accept any revision see nothing newer. */
async function start() {
  const store = new MemoryStore();
  await raiseSchema(store);
  const { chat, join } = await startChat({ store });
  const [ann, ben] = [await join('ann'), await join('ben')];
  const replica = new LaggingReplica(store);
  const freeze = async () => replica.read([], { atLeast: (await store.read([])).revision });
  await freeze();
  const stale = storeOver(store, {
    read: (requests, options) => (options?.atLeast === 0 ? replica : store).read(requests, options),
  });
  const lagging = withBarriers((await startChat({ store: new BarrierStore(stale) })).chat);
  return { store, chat, lagging, freeze, join, ann, ben };
}

it('reaches an account that the replica does not have yet', async () => {
  const { lagging, join, ann } = await start();
  await join('cat');
  expect(await say(lagging, ann, 'cat', 'hello')).toMatchObject({ seq: 1 });
});

it('continues a conversation that the replica does not have yet, and keeps its read cursor', async () => {
  const { chat, lagging, ann, ben } = await start();
  await chat.conversations.markRead(ann, await say(chat, ben, 'ann', 'hello'));
  expect(await say(lagging, ann, 'ben', 'hello')).toMatchObject({ seq: 2 });
  expect((await chat.messages.listUnread(ann, { pageSize: 0, pageToken: '' })).items).toEqual([]);
});

it('follows the first message that another node commits just before it', async () => {
  const { store, chat, ann, ben } = await start();
  let raced = false;
  const slow = storeOver(store, {
    async commit(commit) {
      if (!raced && commit.writes.some((write) => write.type === 'put' && decodeKey(write.key)[2] === 'm')) {
        raced = true;
        await say(chat, ben, 'ann', 'hello');
      }
      return store.commit(commit);
    },
  });
  const loser = await startChat({ store: slow });
  expect(await say(loser.chat, ann, 'ben', 'hello')).toMatchObject({ seq: 2 });
});

it.each([
  ['ben', 'ACCOUNT_NOT_FOUND'],
  ['ann', 'SESSION_ENDED'],
] as const)('is refused if %s was deleted on another node', async (who, reason) => {
  const { store, chat, lagging, ...people } = await start();
  await chat.accounts.delete(people[who], { password });
  expect(await reasonOf(say(lagging, people.ann, 'ben', 'hello'))).toBe(reason);
  expect(await checkStore(store)).toEqual([]);
});

it.each([false, true])(
  'is refused if the recipient was disabled on another node (entries exist: %s)',
  async (hasEntries) => {
    const { chat, lagging, freeze, ann } = await start();
    if (hasEntries)
      await chat.conversations.setNotifications(ann, { username: 'ben', notifications: undefined });
    await freeze();
    await chat.administration.disable(operator, { username: 'ben' });
    expect(await reasonOf(say(lagging, ann, 'ben', 'hello'))).toBe('ACCOUNT_NOT_FOUND');
  },
);

it('reaches the new owner of a name', async () => {
  const { chat, lagging, freeze, join, ann, ben } = await start();
  await say(chat, ben, 'ann', 'goodbye');
  await freeze();
  await chat.accounts.delete(ben, { password });
  const successor = await join('ben');
  await say(chat, successor, 'ann', 'hello');
  const { conversationId, seq } = await say(chat, successor, 'ann', 'I am new');
  const request = { target: { username: 'ben' }, text: 'welcome', clientMessageId: 'a', knownSeq: seq };
  expect(await lagging.messages.send(ann, request)).toMatchObject({ conversationId, seq: 3 });
});
