import { expect, it } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { joinAs, operator, reasonOf } from '../testkit/domain/admin.js';
import { startWithKinds } from '../testkit/domain/file-kinds.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { directIndex } from '../testkit/domain/search-index.js';
import { Subscriber, startChat } from '../testkit/domain/test-chat.js';

const page = { pageSize: 0, pageToken: '', beforeSeq: undefined, afterSeq: 0 };
const hidden = 'CONVERSATION_NOT_FOUND';

/** Ann's group with a file and an answer to it, which Ben has not joined. */
async function start() {
  const started = await startWithKinds({ search: { index: directIndex() } });
  const { chat, ann, upload, send } = started;
  const { id: conversationId } = await chat.groups.create(
    ann,
    groupOf({ handle: 'ops', join: 'open', preview: true }),
  );
  const target = { conversationId };
  const { id: fileId } = await upload(ann, 'plan.png');
  const { seq } = await send(ann, '', { target, text: 'public root', fileIds: [fileId] });
  await send(ann, '', { target, text: 'public answer', threadSeq: seq });
  const thread = { ...page, conversationId, threadSeq: seq, preview: true };
  const file = { fileId, message: { conversationId, seq } };
  /** The distinct outcomes of all ways to read. */
  const outcomes = async (caller: Caller) => {
    const reads = [
      chat.messages.list(caller, { ...page, target, preview: true }),
      chat.messages.list(caller, { ...page, target, preview: true, threads: true }),
      chat.threads.listAnswers(caller, thread),
      chat.changes.get(caller, { conversationId, seqs: [seq] }),
      chat.changes.listVersions(caller, file.message),
      chat.changes.listReactions(caller, { ...page, ...file.message, emoji: '👍' }),
      chat.search.find(caller, { ...page, conversationId, query: 'public' }),
      chat.search.find(caller, { ...page, query: 'public in:#ops' }),
      chat.files.get(caller, file),
    ];
    return [...new Set(await Promise.all(reads.map(reasonOf)))];
  };
  return { ...started, target, thread, file, seq, outcomes };
}

const refused = [hidden, 'FILE_NOT_FOUND'];
/** To a caller who may not know of the group, `in:#ops` names none. */
const unknown = [hidden, 'GROUP_NOT_FOUND', 'FILE_NOT_FOUND'];

it('shows what joining would show, and nothing from a time of private history', async () => {
  const { chat, ann, ben, send, target, thread, seq, outcomes } = await start();
  await chat.groups.update(ann, { ...target, history: 'sinceJoining' });
  await write(chat, ann, target.conversationId, 'secret');
  await send(ann, '', { target, text: 'secret answer', threadSeq: seq });
  await chat.groups.update(ann, { ...target, history: 'all' });
  expect(await outcomes(ben)).toEqual(['none']);
  const { items } = await chat.messages.list(ben, { ...page, target, preview: true });
  expect(items.filter(({ event }) => !event).map(({ text }) => text)).toEqual([
    'public root',
    'public answer',
  ]);
  expect(await chat.threads.listAnswers(ben, thread)).toMatchObject({
    items: [{ text: 'public answer' }],
    thread: { answerCount: 1, unreadCount: 0 },
  });
  await chat.groups.join(ben, target);
  expect((await chat.messages.list(ben, { ...page, target })).items.slice(0, -1)).toEqual(items);
});

it('reaches a message of private history in no way', async () => {
  const { chat, ann, ben, upload, send, target, thread } = await start();
  await chat.groups.update(ann, { ...target, history: 'sinceJoining' });
  const { id: fileId } = await upload(ann, 'secret.png');
  const { seq } = await send(ann, '', { target, text: 'secret root', title: 'secret', fileIds: [fileId] });
  const message = { ...target, seq };
  await chat.groups.update(ann, { ...target, history: 'all' });
  await send(ann, '', { target, text: 'quote', replyTo: seq });
  await send(ann, '', { target, text: 'late answer', threadSeq: seq });
  expect(await chat.changes.get(ben, { ...target, seqs: [seq] })).toEqual([]);
  expect(await reasonOf(chat.changes.listVersions(ben, message))).toBe('MESSAGE_NOT_FOUND');
  expect(await reasonOf(chat.changes.listReactions(ben, { ...page, ...message, emoji: '👍' }))).toBe(
    'MESSAGE_NOT_FOUND',
  );
  expect(await reasonOf(chat.files.get(ben, { fileId, message }))).toBe('FILE_NOT_FOUND');
  const { hits } = await chat.search.find(ben, { ...page, query: 'root in:#ops' });
  expect(hits).toMatchObject([{ message: { text: 'public root' } }]);
  const pages = [
    await chat.messages.list(ben, { ...page, target, preview: true, threads: true }),
    await chat.threads.listAnswers(ben, { ...thread, threadSeq: seq }),
    await chat.search.find(ben, { ...page, query: 'late in:#ops' }),
  ];
  expect(JSON.stringify(pages)).not.toContain('secret');
});

it('gives a former member nothing through forwards, saved messages, reminders, Activity or events', async () => {
  const { chat, clock, ann, ben, send, target, file, outcomes } = await start();
  const save = async () => chat.saved.save(ben, { ...file.message, remove: false });
  const remind = async () => chat.reminders.set(ben, { ...file.message, remindTime: clock.now + 3_600_000 });
  const lists = async () => {
    const found = [
      await chat.saved.list(ben, page),
      await chat.reminders.list(ben),
      await chat.activity.list(ben, page),
      await chat.search.find(ben, { ...page, query: 'public' }),
    ];
    return found.map((one) => JSON.stringify(one).includes('public'));
  };
  await chat.keywords.update(ben, { add: ['public'] });
  await chat.groups.join(ben, target);
  await save();
  await remind();
  await send(ann, '', { target, text: 'public @ben' });
  expect(await lists()).toEqual([true, true, true, true]);

  await chat.groups.leave(ben, target.conversationId);
  const device = new Subscriber(chat, ben, { kinds: ['direct', 'group'] });
  await device.caughtUp();
  expect(await outcomes(ben)).toEqual(['none']);
  await send(ann, '', { target, text: 'public @ben @all' });
  expect(await lists()).toEqual([false, false, false, false]);
  expect([await reasonOf(save()), await reasonOf(remind())]).toEqual([hidden, hidden]);
  expect(await reasonOf(send(ben, 'ann', { forward: file.message }))).toBe('FORWARD_NOT_FOUND');
  await send(ann, 'ben', { text: 'direct' });
  await device.message('direct');
  expect(device.texts()).toEqual(['direct']);
});

it('needs the flag, and permits neither writing nor unread state', async () => {
  const { chat, ben, target, seq } = await start();
  expect(await reasonOf(chat.messages.list(ben, { ...page, target }))).toBe(hidden);
  expect(await reasonOf(write(chat, ben, target.conversationId, 'hello'))).toBe(hidden);
  expect(await reasonOf(chat.changes.react(ben, { ...target, seq, emoji: '👍', remove: false }))).toBe(
    hidden,
  );
  expect(await reasonOf(chat.threads.markRead(ben, { ...target, threadSeq: seq, seq }))).toBe(hidden);
  expect((await chat.messages.listUnread(ben, { ...page, kinds: ['group'] })).items).toEqual([]);
});

it('is not for guests, bots or banned people', async () => {
  const started = await start();
  const { chat, ann, ben, target, outcomes } = started;
  expect(await outcomes(await joinAs(started, 'gus', 'guest'))).toEqual(unknown);
  expect(await outcomes({ ...ben, scope: 'read' })).toEqual(unknown);
  await chat.groups.removeMember(ann, { ...target, username: 'ben', ban: true });
  expect(await outcomes(ben)).toEqual(refused);
});

it("does not keep a removed guest's link to a file working", async () => {
  const started = await start();
  const { chat, ann, ben, target, file } = started;
  const gus = await joinAs(started, 'gus', 'guest');
  await chat.groups.addMembers(ann, { ...target, usernames: ['gus'], allHistory: false });
  const links = [await chat.files.createLink(gus, file), await chat.files.createLink(ben, file)];
  await chat.groups.removeMember(ann, { ...target, username: 'gus', ban: false });
  const opened = links.map(async ({ token }) => reasonOf(chat.files.openLink(token)));
  expect(await Promise.all(opened)).toEqual(['FILE_NOT_FOUND', 'none']);
});

it('ends the link to a file when its holder becomes a guest', async () => {
  const { chat, ben, file } = await start();
  const { token } = await chat.files.createLink(ben, file);
  await chat.administration.setRole(operator, { username: 'ben', role: 'guest' });
  expect(await reasonOf(chat.files.openLink(token))).toBe('FILE_NOT_FOUND');
});

it.each([
  [{ preview: false }, refused],
  [{ join: 'invited' }, unknown],
] as const)('ends at once after %o on another node', async (change, outcome) => {
  const { store, ann, ben, target, outcomes } = await start();
  const other = await startChat({ store });
  expect(await outcomes(ben)).toEqual(['none']);
  expect((await other.chat.groups.update(ann, { ...target, ...change })).group?.preview).toBeUndefined();
  expect(await outcomes(ben)).toEqual(outcome);
});

it('is not for archived or private groups', async () => {
  const { chat, ann, ben, target, outcomes } = await start();
  await chat.groupAdministration.setReadOnly(operator, target, true);
  expect(await outcomes(ben)).toEqual(refused);
  expect(await reasonOf(chat.groups.create(ann, groupOf({ preview: true })))).toBe('GROUP_NOT_OPEN');
});
