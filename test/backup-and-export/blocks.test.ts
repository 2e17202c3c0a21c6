import { expect, it } from 'vitest';
import { bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { login, say, startChat } from '../testkit/domain/test-chat.js';
import { checkStore } from '../testkit/store/check-store.js';

it('an export has blocks, what they have hidden, and reports', async () => {
  const { chat, store, join } = await startChat();
  const [ann, ben, cat] = [await join('ann'), await join('ben'), await join('cat')];
  await say(chat, ben, 'ann', 'before');
  await chat.blocks.block(ann, 'ben');
  await say(chat, ben, 'ann', 'hidden');
  await chat.blocks.unblock(ann, 'ben');
  await say(chat, ben, 'ann', 'after');
  // They have never talked.
  await chat.blocks.block(ann, 'cat');
  const { id } = await chat.groups.create(ben, groupOf({ usernames: ['ann', 'cat'] }));
  const { seq } = await write(chat, cat, id, 'rude');
  await chat.reports.report(ann, { conversationId: id, seq, reason: 'insults' });
  const text = await exportText(store);
  const copy = await openStore();
  await importText(copy, text);
  expect(bodyOf(await exportText(copy))).toEqual(bodyOf(text));
  expect(await checkStore(copy)).toEqual([]);

  const moved = (await startChat({ store: copy })).chat;
  const [ann2, ben2, cat2] = [
    await login(moved, 'ann'),
    await login(moved, 'ben'),
    await login(moved, 'cat'),
  ];
  await say(moved, cat2, 'ann', 'hidden, too');
  await expect(say(moved, ann2, 'cat', 'no')).rejects.toMatchObject({ reason: 'PERSON_BLOCKED' });
  const { items } = await moved.conversations.list(ann2, { pageSize: 0, pageToken: '' });
  expect(items.map(({ title, unreadCount }) => [title, unreadCount])).toEqual([['ben', 2]]);
  const query = {
    target: { username: 'ben' },
    pageSize: 0,
    pageToken: '',
    beforeSeq: undefined,
    afterSeq: 0,
  };
  const texts = (await moved.messages.list(ann2, query)).items.map((message) => message.text);
  expect(texts).toEqual(['before', 'after']);
  const blocked = await moved.blocks.list(ann2, { pageSize: 0, pageToken: '' });
  expect(blocked.items.map(({ username }) => username)).toEqual(['cat']);
  const reports = await moved.reports.list(ben2, { conversationId: id, pageSize: 0, pageToken: '' });
  expect(reports.items[0]?.reports[0]).toMatchObject({ reporter: { username: 'ann' }, reason: 'insults' });
});
