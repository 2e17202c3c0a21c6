import { expect, it } from 'vitest';
import { bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { actorOf, joinAs, operator, reasonOf, startService } from '../testkit/domain/admin.js';
import { hour, startBotWorld } from '../testkit/domain/bots.js';
import { groupOf, membersOf, textsOf, write } from '../testkit/domain/group-requests.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { WriterLink } from '../testkit/network/writer-link.js';

const ops = { handle: 'ops' };

it.each(['itself', 'through another node'])(
  'a node that writes %s refuses writes to an archived group',
  async (way) => {
    const isMyTurn = () => false;
    const world = await startBotWorld({ isMyTurn, writers: new WriterLink().options });
    const { store, clock, ann, ben, id } = world;
    const link = new WriterLink();
    const { chat, join } = await startChat({ store, clock, isMyTurn, writers: link.options });
    const wire = way === 'itself' ? undefined : await link.connect(world.chat);
    // The writers have cached the group when this node changes it.
    const { groupAdministration } = (await startChat({ store, clock, isMyTurn })).chat;
    const cat = await join('cat');
    const group = { conversationId: id };
    await chat.groups.update(ann, { ...group, ...ops, join: 'open' });
    const { caller: bot } = await world.addBot('alerts');
    const alert = await chat.webhooks.post(bot, { payload: { text: 'hot' }, key: 'k' });
    const bens = new ThreadCalls(chat, ben, id);
    const options = [
      { id: 1, text: 'Mon' },
      { id: 2, text: 'Wed' },
    ];
    const poll = await bens.send('', { content: { type: 'poll', question: 'Day?', single: false, options } });
    const { seq } = await bens.send('before');
    const message = { ...group, seq };
    const later = { id: 'a', target: group, text: 'later', sendTime: clock.now + hour };
    await chat.scheduled.schedule(ben, later);

    await groupAdministration.setReadOnly(operator, ops, true);
    const before = bodyOf(await exportText(store));
    const forwarded = wire?.said.length ?? -1;
    const writes: readonly (() => Promise<unknown>)[] = [
      () => write(chat, ann, id, 'after'),
      () => bens.answer(seq, 'after'),
      () => bens.send('', { forward: message }),
      () => bens.move(seq, poll.seq),
      () => bens.delete([seq]),
      () => chat.threads.setTitle(ben, { ...group, threadSeq: seq, title: 'Title' }),
      () => chat.changes.edit(ben, { ...message, text: 'after', clientEditId: 'e' }),
      () => chat.changes.react(ben, { ...message, emoji: '👍', remove: false }),
      () => chat.changes.pin(ann, { ...message, remove: false }),
      () => chat.changes.vote(ann, { ...group, seq: poll.seq, optionId: 1, remove: false }),
      () => chat.changes.closePoll(ben, { ...group, seq: poll.seq }),
      () => chat.webhooks.post(bot, { payload: { text: 'after' } }),
      () => chat.webhooks.post(bot, { payload: { text: 'cold' }, key: 'k' }),
      () => chat.webhooks.edit(bot, alert, { text: 'after' }),
      () => chat.webhooks.delete(bot, alert),
      () => chat.scheduled.schedule(ben, { ...later, id: 'b' }),
      () => chat.bots.create(ann, { ...group, name: 'other' }),
      () => chat.groups.update(ann, { ...group, title: 'Other' }),
      () => chat.groups.setRole(ann, { ...group, username: 'ben', role: 'moderator' }),
      () => chat.groups.addMembers(ann, { ...group, usernames: ['cat'], allHistory: false }),
      () => chat.groups.join(cat, ops),
      () => chat.groups.delete(ann, id),
    ];
    for (const attempt of writes)
      expect.soft(await reasonOf(attempt()), String(attempt)).toBe('GROUP_ARCHIVED');
    if (wire) expect(wire.said.length).toBeGreaterThan(forwarded);
    expect(bodyOf(await exportText(store))).toEqual(before);
    clock.now += hour;
    await chat.scheduler.round();
    expect(await chat.scheduled.list(ben)).toMatchObject([
      { text: 'later', refusal: { reason: 'GROUP_ARCHIVED' } },
    ]);
    expect((await chat.groups.list(cat, { pattern: '', pageSize: 0, pageToken: '' })).items).toEqual([]);

    // Reading, moderation and leaving still work.
    expect(await textsOf(chat, ben, id)).toContain('before');
    await bens.readConversation(seq);
    await chat.messages.delete(ann, { ...group, seqs: [seq], forEveryone: true });
    await chat.groups.leave(ben, id);
    await groupAdministration.setReadOnly(operator, ops, false);
    expect(await reasonOf(write(chat, ann, id, 'again'))).toBe('none');
  },
);

it('archiving is for administrators, and is logged once', async () => {
  const { chat, join } = await startChat();
  const ann = await join('ann');
  await chat.groups.create(ann, groupOf({ ...ops, join: 'open' }));
  const archive = async (readOnly: boolean, actor = operator) =>
    reasonOf(chat.groupAdministration.setReadOnly(actor, ops, readOnly));
  expect(await archive(true, actorOf(ann))).toBe('ADMINISTRATORS_ONLY');
  for (const readOnly of [true, true, false]) expect(await archive(readOnly)).toBe('none');
  const { items } = await chat.auditLog.list(operator, {
    username: '',
    actsOnly: true,
    pageSize: 0,
    pageToken: '',
  });
  expect(items.map(({ action }) => action).filter((one) => one.startsWith('group.'))).toEqual([
    'group.reopen',
    'group.archive',
  ]);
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

it('previews, archiving and assigned owners move with an export', async () => {
  const { chat, store, join } = await startChat();
  await chat.groups.create(await join('ann'), groupOf({ ...ops, join: 'open', preview: true }));
  await chat.administration.disable(operator, { username: 'ann' });
  await join('ben');
  await chat.groupAdministration.assignOwner(operator, ops, 'ben');
  await chat.groupAdministration.setReadOnly(operator, ops, true);
  const text = await exportText(store);
  for (const part of ['"preview":true', '"read_only":true']) expect(text).toContain(part);
  const empty = await openStore();
  await importText(empty, text);
  expect(bodyOf(await exportText(empty))).toEqual(bodyOf(text));
});
