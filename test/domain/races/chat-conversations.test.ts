// A request's commit is on its way while a rival completes on another node.
import { describe, expect, it } from 'vitest';
import { readRow } from '../../../src/chat/store-access/read-rows.js';
import { transact } from '../../../src/chat/store-access/transaction.js';
import { tables } from '../../../src/chat/tables/tables.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { operator, reasonOf } from '../../testkit/domain/admin.js';
import { groupOf, write } from '../../testkit/domain/group-requests.js';
import { startRaces } from '../../testkit/domain/races.js';
import { ThreadCalls } from '../../testkit/domain/thread-calls.js';

describe('a handle', () => {
  const start = async () => {
    const world = await startRaces();
    const rename = (node: Chat, handle: string) => async () =>
      node.groups.update(world.ann, { conversationId: world.id, handle, join: 'open' });
    await rename(world.chat, 'old')();
    return { ...world, rename };
  };

  it('stays with the channel that got it first', async () => {
    const { chat, slow, ann, ben, id, race, rename } = await start();
    await race(
      tables.handle,
      async () => slow.groups.create(ann, groupOf({ handle: 'new', join: 'open' })),
      rename(chat, 'new'),
    );
    expect(await chat.groups.join(ben, { handle: 'new' })).toMatchObject({ id });
  });

  it('is released without the loss of a new message', async () => {
    const { chat, slow, ann, id, race, rename, texts } = await start();
    await race(tables.groupHead, rename(slow, 'new'), undefined, async () => write(chat, ann, id, 'One'));
    await write(chat, ann, id, 'Two');
    expect((await texts()).slice(-2)).toEqual(['One', 'Two']);
  });

  it('is not released once its channel has taken it back', async () => {
    const { chat, slow, ben, id, race, rename } = await start();
    await race(tables.handle, rename(slow, 'new'), undefined, rename(chat, 'old'));
    expect(await chat.groups.join(ben, { handle: 'old' })).toMatchObject({ id });
  });
});

describe("a member's channel", () => {
  const start = async () => {
    const world = await startRaces();
    const { chat, ann, ben, id: conversationId } = world;
    const add = (node: Chat) => async () =>
      node.groups.addMembers(ann, { conversationId, usernames: ['ben'], allHistory: false });
    const pin = async () => chat.conversations.setSection(ben, conversationId, 'pinned');
    return { ...world, add, pin, seen: async () => chat.conversations.get(ben, { conversationId }) };
  };

  it('stays pinned while the member is added again', async () => {
    const { slow, race, add, pin, seen } = await start();
    await race(tables.groupEntry, add(slow), pin);
    expect(await seen()).toMatchObject({ section: 'pinned' });
  });

  it('stays pinned while another device reads a thread', async () => {
    const { chat, slow, ann, ben, id, race, pin, seen } = await start();
    const root = await write(chat, ben, id, 'Lunch?');
    const answer = await new ThreadCalls(chat, ann, id).answer(root.seq, 'Yes');
    await race(tables.groupEntry, async () => new ThreadCalls(slow, ben, id).read(root.seq, answer.seq), pin);
    expect(await seen()).toMatchObject({ section: 'pinned' });
  });

  it('is listed if the member is added right after leaving', async () => {
    const { chat, slow, ben, id, race, add } = await start();
    await race(tables.groupEntry, async () => slow.groups.leave(ben, id), add(chat));
    const { items } = await chat.conversations.list(ben, { pageSize: 10, pageToken: '', kinds: ['group'] });
    expect(items).toMatchObject([{ id }]);
  });

  it('is not marked as read once the account is disabled', async () => {
    const { chat, slow, ann, ben, id, race, seen } = await start();
    const { seq } = await write(chat, ann, id, 'Hi');
    await race(
      tables.groupEntry,
      async () => slow.conversations.markRead(ben, { conversationId: id, seq }),
      async () => chat.administration.disable(operator, { username: 'ben' }),
    );
    await chat.administration.enable(operator, { username: 'ben' });
    expect(await seen()).toMatchObject({ unreadCount: 1 });
  });
});

it.each([
  ['starts the list', tables.blocking],
  ['adds to the list', tables.block],
])('a block counts toward the limit while another node %s', async (_, table) => {
  const { chat, slow, store, ann, join, race } = await startRaces();
  await join('cat');
  await join('dan');
  await race(
    table,
    async () => slow.blocks.block(ann, 'ben'),
    async () => chat.blocks.block(ann, 'cat'),
  );
  // Stands for 998 more blocks.
  const head = tables.blocking.at(ann.accountId);
  const count = ((await readRow(store, head))?.record.count ?? 0) + 998;
  await transact(store, (tx) => tx.put(head, { count }));
  expect(await reasonOf(chat.blocks.block(ann, 'dan'))).toBe('BLOCKS_TOO_MANY');
});
