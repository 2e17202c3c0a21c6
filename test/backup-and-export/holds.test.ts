import { expect, it } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { tables } from '../../src/chat/tables/tables.js';
import type { CoreLine } from '../../src/export-format/export-line.js';
import { bodyOf, exportText, importText, openStore, sealed } from '../testkit/data/transfer.js';
import { operator, reasonOf, startService } from '../testkit/domain/admin.js';
import { groupOf, textsOf, write } from '../testkit/domain/group-requests.js';
import { sentBy } from '../testkit/domain/sent-by.js';
import { login, password, say, startChat } from '../testkit/domain/test-chat.js';

it('legal holds move with what they keep, and end where that has come to', async () => {
  const { first, store } = await startService();
  const { chat } = first;
  const [ben, cat] = [await first.join('ben'), await first.join('cat')];
  const remove = async (by: Caller, conversationId: string, ...seqs: number[]) =>
    chat.messages.delete(by, { conversationId, seqs, forEveryone: true });
  await chat.holds.begin(operator, { username: 'ben' });
  const { conversationId, seq } = await say(chat, ben, 'cat', 'first words');
  await chat.changes.edit(ben, { conversationId, seq, text: 'better words', clientEditId: 'e' });
  const other = await say(chat, cat, 'ben', 'of cat');
  const last = await say(chat, ben, 'cat', 'last words');
  await chat.changes.edit(ben, { conversationId, seq: last.seq, text: 'last', clientEditId: 'f' });
  await remove(ben, conversationId, seq);
  await remove(cat, conversationId, other.seq);
  const { id: open } = await chat.groups.create(cat, groupOf({ handle: 'open', usernames: ['ben'] }));
  await remove(ben, open, (await write(chat, ben, open, 'in a group')).seq);
  // Of a deleted group everything stays, and its handle is free for another one.
  const { id: gone } = await chat.groups.create(cat, groupOf({ handle: 'ops', usernames: ['ben'] }));
  await write(chat, cat, gone, 'cat was here');
  await chat.holds.begin(operator, { handle: 'ops' });
  await chat.groups.delete(cat, gone);
  await chat.groups.create(cat, groupOf({ handle: 'ops' }));

  const text = await exportText(store);
  const copy = await openStore();
  await importText(copy, text);
  expect(bodyOf(await exportText(copy))).toEqual(bodyOf(text));
  expect(bodyOf(await exportText(copy, { pageSize: 3 }))).toEqual(bodyOf(text));
  const { chat: moved } = await startChat({ store: copy });
  expect(await moved.holds.list(operator)).toEqual(await chat.holds.list(operator));
  for (const name of ['ben', 'cat']) expect(await sentBy(moved, name)).toEqual(await sentBy(chat, name));
  expect(await sentBy(moved, 'ben')).toMatchObject([
    { text: 'better words', deleted: true, earlier: [{ text: 'first words' }] },
    { text: 'last' },
    { text: 'in a group', deleted: true },
  ]);
  const movedCat = await login(moved, 'cat');
  expect(await textsOf(moved, movedCat, conversationId)).toEqual(['', '', 'last']);
  expect(await reasonOf(moved.conversations.get(movedCat, { conversationId: gone }))).toBe(
    'CONVERSATION_NOT_FOUND',
  );
  expect(await reasonOf(moved.accounts.delete(movedCat, { password }))).toBe('ACCOUNT_HELD');

  await moved.holds.end(operator, { username: 'ben' });
  await moved.holds.end(operator, { conversationId: gone });
  expect(await sentBy(moved, 'ben')).toMatchObject([{ text: 'last' }]);
  expect(await sentBy(moved, 'cat')).toEqual([]);
  for (const range of [
    tables.kept.range(conversationId),
    tables.kept.range(open),
    tables.message.range(gone),
  ])
    expect(await copy.count(range)).toBe(0);
  // What is left of a hold that has ended, and not been cleared up yet, is not exported.
  expect(await exportText(copy)).not.toContain('held_message');

  const lines = text
    .trim()
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line) as CoreLine);
  const at = lines.findIndex((line) => line.type === 'held_message' && line.text === 'better words');
  const changed = (change: object) => lines.map((line, i) => (i === at ? { ...line, ...change } : line));
  for (const damaged of [
    changed({ versions: 0 }),
    changed({ versions: 2 }),
    changed({ seq: 99 }),
    lines.toSpliced(at, 1),
    [...lines.slice(0, at), ...lines.slice(at, at + 2), ...lines.slice(at)],
  ]) {
    await expect(importText(await openStore(), sealed(damaged))).rejects.toMatchObject({ code: 'DAMAGED' });
  }
});
