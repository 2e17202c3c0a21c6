import { expect, it } from 'vitest';
import type { Line } from '../../src/export-format/export-line.js';
import { bodyOf, exportText, importText, openStore, sealed } from '../testkit/data/transfer.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { login, say, startChat } from '../testkit/domain/test-chat.js';

const page = { pageSize: 0, pageToken: '' };

it('drafts, saved messages and marks as unread move with their people', async () => {
  const { chat, store, join } = await startChat();
  const [ann, ben] = [await join('ann'), await join('ben')];
  const { conversationId, seq } = await say(chat, ben, 'ann', 'hello');
  const { id: group } = await chat.groups.create(ben, groupOf({ usernames: ['ann'] }));
  const other = await write(chat, ben, group, 'all');
  const draft = { conversationId, text: 'I think', knownVersion: 0 };
  await chat.drafts.save(ann, draft);
  await chat.drafts.save(ann, { ...draft, conversationId: group });
  for (const one of [other, { conversationId, seq }]) await chat.saved.save(ann, { ...one, remove: false });
  for (const id of [conversationId, group]) await chat.conversations.markUnread(ann, id);
  const text = await exportText(store);

  const empty = await openStore();
  await importText(empty, text);
  expect(bodyOf(await exportText(empty))).toEqual(bodyOf(text));
  const { chat: moved } = await startChat({ store: empty });
  const ann2 = await login(moved, 'ann');
  expect(await moved.drafts.list(ann2, page)).toEqual(await chat.drafts.list(ann, page));
  expect(await moved.saved.list(ann2, page)).toEqual(await chat.saved.list(ann, page));
  const { items } = await moved.conversations.list(ann2, { ...page, kinds: ['direct', 'group'] });
  expect(items.map(({ markedUnread }) => markedUnread)).toEqual([true, true]);

  // Two of the same, and a draft before what says that there are some.
  const lines = text
    .trim()
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as Line);
  const at = lines.findIndex(({ type }) => type === 'personal');
  const [personal, first] = lines.slice(at, at + 2);
  if (!personal || !first) throw new Error('the lines are missing');
  for (const wrong of [
    lines.toSpliced(at, 0, personal),
    lines.toSpliced(at, 2, first, personal),
    lines.toSpliced(at, 0, first),
    lines.toSpliced(at + 1, 0, first),
  ])
    await expect(importText(await openStore(), sealed(wrong))).rejects.toThrow(/line \d+/);
});

it('pinned and archived conversations stay so', async () => {
  const { chat, store, join } = await startChat();
  const [ann, ben] = [await join('ann'), await join('ben')];
  const { conversationId } = await say(chat, ben, 'ann', 'hello');
  const { id: group } = await chat.groups.create(ben, groupOf({ usernames: ['ann'] }));
  await chat.conversations.setSection(ann, conversationId, 'pinned');
  await chat.conversations.setSection(ann, group, 'archive');
  const text = await exportText(store);
  const empty = await openStore();
  await importText(empty, text);
  expect(bodyOf(await exportText(empty))).toEqual(bodyOf(text));
  const { chat: moved } = await startChat({ store: empty });
  const request = { ...page, kinds: ['direct', 'group'] as const, pinnedFirst: true };
  const { items } = await moved.conversations.list(await login(moved, 'ann'), request);
  expect(items.map(({ section }) => section)).toEqual(['pinned', 'archive']);
});

it('people who are muted before their first message stay so', async () => {
  const { chat, store, join } = await startChat();
  const [ann] = [await join('ann'), await join('ben')];
  const notifications = { level: 'none' as const };
  await chat.conversations.setNotifications(ann, { username: 'ben', notifications });
  const text = await exportText(store);
  const empty = await openStore();
  await importText(empty, text);
  expect(bodyOf(await exportText(empty))).toEqual(bodyOf(text));
  const { chat: moved } = await startChat({ store: empty });
  const ann2 = await login(moved, 'ann');
  const found = await moved.conversations.get(ann2, { username: 'ben' }, { unopened: true });
  expect(found).toMatchObject({ title: 'ben', headSeq: 0, notifications });
});

it('keywords move with their people', async () => {
  const { chat, store, join } = await startChat();
  const keywords = await chat.keywords.update(await join('ann'), { add: ['Outage', '障害'] });
  const text = await exportText(store);
  const empty = await openStore();
  await importText(empty, text);
  const { chat: moved } = await startChat({ store: empty });
  expect(await moved.keywords.list(await login(moved, 'ann'))).toEqual(keywords);
});

it('a list is complete even if it is longer than the part that is read for all accounts at once', async () => {
  const { chat, store, join } = await startChat();
  const [ann] = [await join('ann'), await join('ben')];
  for (let i = 0; i < 11; i += 1) {
    const { conversationId, seq } = await say(chat, ann, 'ben', `number ${i}`);
    await chat.saved.save(ann, { conversationId, seq, remove: false });
  }
  const lines = bodyOf(await exportText(store)).map((line) => JSON.parse(line) as Line);
  expect(lines.find(({ type }) => type === 'personal')?.saved).toHaveLength(11);
});
