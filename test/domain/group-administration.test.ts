import { expect, it } from 'vitest';
import { bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { actorOf, joinAs, operator, reasonOf, startService } from '../testkit/domain/admin.js';
import { groupOf, membersOf, textsOf, write } from '../testkit/domain/group-requests.js';
import { startChat } from '../testkit/domain/test-chat.js';

const ops = { handle: 'ops' };

it('an archived group refuses writes on every node, except leaving and moderation, until it is reopened', async () => {
  const { first, nodes } = await startService(2);
  const { chat } = first;
  const { groupAdministration } = (nodes[1] ?? first).chat;
  const [ann, ben, cat] = [await first.join('ann'), await first.join('ben'), await first.join('cat')];
  const { id } = await chat.groups.create(ann, groupOf({ ...ops, join: 'open', usernames: ['ben'] }));
  const group = { conversationId: id };
  const { seq } = await write(chat, ben, id, 'before');
  const deletion = { ...group, seqs: [seq], forEveryone: true };
  expect(await reasonOf(groupAdministration.setReadOnly(actorOf(ann), ops, true))).toBe(
    'ADMINISTRATORS_ONLY',
  );
  await groupAdministration.setReadOnly(operator, ops, true);
  const writes = [
    () => write(chat, ann, id, 'after'),
    () => chat.changes.react(ben, { ...group, seq, emoji: '👍', remove: false }),
    () => chat.changes.pin(ann, { ...group, seq, remove: false }),
    () => chat.messages.delete(ben, deletion),
    () => chat.groups.update(ann, { ...group, title: 'Other' }),
    () => chat.groups.setRole(ann, { ...group, username: 'ben', role: 'moderator' }),
    () => chat.groups.addMembers(ann, { ...group, usernames: ['cat'], allHistory: false }),
    () => chat.groups.join(cat, ops),
    () => chat.groups.delete(ann, id),
  ];
  for (const attempt of writes) expect(await reasonOf(attempt())).toBe('GROUP_ARCHIVED');
  expect(await textsOf(chat, ben, id)).toContain('before');
  expect((await chat.groups.list(cat, { pattern: '', pageSize: 0, pageToken: '' })).items).toEqual([]);
  await chat.messages.delete(ann, deletion);
  await chat.groups.leave(ben, id);
  await groupAdministration.setReadOnly(operator, ops, false);
  expect(await reasonOf(write(chat, ann, id, 'again'))).toBe('none');
});

it('only an orphaned group gets an owner, and a private one only from its members', async () => {
  const { first } = await startService();
  const { chat } = first;
  const root = actorOf(await joinAs(first, 'root', 'administrator'));
  const ann = await first.join('ann');
  const gus = await joinAs(first, 'gus', 'guest');
  const { id } = await chat.groups.create(ann, groupOf({ ...ops, usernames: ['gus'] }));
  await chat.groups.create(ann, groupOf({ handle: 'lobby', join: 'open' }));
  const assign = async (handle: string, name: string) =>
    reasonOf(chat.groupAdministration.assignOwner(root, { handle }, name));
  const orphans = async () =>
    (await chat.allGroups.list(root, { text: '', pageSize: 0, pageToken: '' })).items.filter(
      (one) => one.orphaned,
    );
  expect(await assign('lobby', 'root')).toBe('GROUP_HAS_OWNER');
  await chat.administration.disable(operator, { username: 'ann' });
  expect(await orphans()).toHaveLength(2);
  expect(await assign('ops', 'root')).toBe('MEMBER_NOT_FOUND');
  expect(await assign('ops', 'gus')).toBe('OWNER_INELIGIBLE');
  await chat.administration.setRole(operator, { username: 'gus', role: 'member' });
  expect(await assign('ops', 'gus')).toBe('none');
  expect(await assign('lobby', 'root')).toBe('none');
  expect(await membersOf(chat, gus, id)).toEqual(['ann owner', 'gus owner']);
  expect(await orphans()).toEqual([]);
});

it('previews and archiving move with an export of version 6', async () => {
  const { chat, store, join } = await startChat();
  await chat.groups.create(await join('ann'), groupOf({ ...ops, join: 'open', preview: true }));
  await chat.groupAdministration.setReadOnly(operator, ops, true);
  const text = await exportText(store);
  for (const part of ['"version":6', '"preview":true', '"read_only":true']) expect(text).toContain(part);
  const empty = await openStore();
  await importText(empty, text);
  expect(bodyOf(await exportText(empty))).toEqual(bodyOf(text));
});
