// Where threads meet blocks, edits, removals, long absences and Holdfast's export.
import { expect, it } from 'vitest';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { tables } from '../../src/chat/tables/tables.js';
import { claim, folderOf, move, said, seenBy, slackTeam } from '../testkit/data/imports.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { login, password, startChat } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';

/** Ann's group with ben and cleo, in which she has asked something. `read.rows`: what the store has returned. */
async function world() {
  const store = new MemoryStore();
  await raiseSchema(store);
  const read = { rows: 0 };
  const counting = storeOver(store, {
    read: async (...args) => {
      const snapshot = await store.read(...args);
      read.rows += snapshot.results.flat().length;
      return snapshot;
    },
  });
  const { chat, join } = await startChat({ store: counting });
  const callers = [await join('ann'), await join('ben'), await join('cleo')] as const;
  const { id } = await chat.groups.create(callers[0], groupOf({ usernames: ['ben', 'cleo'] }));
  const calls = (i: 0 | 1 | 2) => new ThreadCalls(chat, callers[i], id);
  const [ann, ben, cleo] = [calls(0), calls(1), calls(2)];
  return { chat, store, read, id, ann, ben, cleo, root: (await ann.send('Which pump?')).seq };
}

it('somebody whom a person blocks cannot make that person follow a thread', async () => {
  const { chat, id, ann, ben, cleo, root } = await world();
  const quoted = await cleo.send('hello');
  await chat.blocks.block(cleo.caller, 'ben');
  await ben.answer(root, '@cleo');
  await ben.answer(root, 'a reply', { replyTo: quoted.seq });
  const { seq } = await ben.answer(root, 'later');
  await chat.changes.edit(ben.caller, { conversationId: id, seq, text: '@cleo', clientEditId: 'e' });
  await ben.move((await ben.send('@cleo')).seq, root);
  const others = [await ben.send('@cleo'), await ben.send('@cleo', { title: 'Valves' })];
  for (const one of [root, ...others.map((other) => other.seq)]) await ann.answer(one, 'an answer');
  expect([await cleo.list(), await cleo.news()]).toEqual([[], { threadCount: 0, mentionCount: 0 }]);
  await Promise.all([ben.answer(root, '@cleo'), ann.answer(root, '@cleo')]);
  expect(await cleo.thread(root)).toMatchObject({ following: true, unreadCount: 1 });
});

it('a title that was taken from the text follows its edits, and a chosen one stays', async () => {
  const { chat, id, ann, ben } = await world();
  await chat.groups.update(ann.caller, { conversationId: id, topics: true });
  const sent = [await ben.send('FIRING: pump'), await ben.send('FIRING: pump', { title: 'Pumps' })];
  const edit = { conversationId: id, text: 'RESOLVED: pump', clientEditId: 'e' };
  for (const { seq } of sent) await chat.changes.edit(ben.caller, { ...edit, seq });
  const listed = await ann.list({ conversationId: id });
  expect(listed.map(({ root }) => root?.title)).toEqual(['Pumps', 'RESOLVED: pump']);
});

it('the account file of a removed member has no title from after the removal (G11)', async () => {
  const { chat, id, ann, ben } = await world();
  await ben.send('first', { title: 'Mine' });
  const { seq } = await ben.send('second');
  await chat.groups.removeMember(ann.caller, { conversationId: id, username: 'ben', ban: false });
  await chat.threads.setTitle(ann.caller, { conversationId: id, threadSeq: seq, title: 'Secret' });
  let [file, pageToken] = ['', ''];
  do {
    const part = await chat.accountFiles.own(ben.caller, pageToken);
    [file, pageToken] = [file + part.text, part.nextPageToken];
  } while (pageToken !== '');
  expect(file.match(/first|second|Mine|Secret/g)).toEqual(['first', 'Mine', 'second']);
});

it('deleting a group also deletes the read positions of those who have left it', async () => {
  const { chat, store, id, ann, ben, root } = await world();
  await ben.read(root, (await ann.answer(root, 'the left one')).seq);
  await chat.groups.leave(ben.caller, id);
  await chat.groups.delete(ann.caller, id);
  expect(
    await store.count(
      tables.position.between(
        [ben.caller.accountId, id, 0],
        [ben.caller.accountId, id, Number.MAX_SAFE_INTEGER],
      ),
    ),
  ).toBe(0);
});

it('counting the mentions in a long unread thread does not read all its answers', async () => {
  const { read, ann, ben, cleo, root } = await world();
  await Promise.all(Array.from({ length: 900 }, async () => ben.answer(root, 'more')));
  const [deleted, hidden] = [await ben.answer(root, '@ann'), await ben.answer(root, '@ann')];
  await Promise.all([ben.delete([deleted.seq]), ann.delete([hidden.seq], false)]);
  await ben.send('@ann elsewhere');
  for (const text of ['@ann', '@all', '@ann @all', '@cleo']) await ben.answer(root, text);
  await cleo.answer(root, 'more');
  read.rows = 0;
  expect(await ann.news()).toEqual({ threadCount: 1, mentionCount: 3 });
  expect(await ann.thread(root)).toMatchObject({ unreadCount: 100, mentionCount: 3 });
  expect(read.rows).toBeLessThan(600);
});

it("messages of another chat are not unread after Holdfast's own export and import", async () => {
  const store = await openStore();
  const { chat } = await startChat({ store });
  await move(chat, await folderOf(slackTeam()));
  const [ida, jon] = [await claim(chat, 'ida'), await claim(chat, 'jon')];
  await new ThreadCalls(chat, ida, (await seenBy(chat, jon)).deck?.id ?? '').send('here');
  await move(chat, await folderOf(slackTeam({ 'deck/2020-09-14.json': [said(90_000, 'UI', 'later')] })));
  const copy = await openStore();
  await importText(copy, await exportText(store));
  for (const one of [chat, (await startChat({ store: copy })).chat])
    expect((await seenBy(one, await login(one, 'jon'))).deck).toMatchObject({
      lines: ['ida: ahoy', 'jon: hello', 'ida: here', expect.stringContaining('later')],
      unreadCount: 1,
    });
});

it('a member who has returned takes part in a thread of which it may only read earlier answers', async () => {
  const { chat, id, ann } = await world();
  await chat.groups.update(ann.caller, { conversationId: id, history: 'sinceJoining' });
  const [root, other] = [(await ann.send('secret')).seq, (await ann.send('secret too')).seq];
  await chat.accounts.create({ username: 'dan', password });
  const dan = new ThreadCalls(chat, await login(chat, 'dan'), id);
  const add = async () =>
    chat.groups.addMembers(ann.caller, { conversationId: id, usernames: ['dan'], allHistory: false });
  await add();
  await ann.answer(root, '@dan what do you say?');
  await chat.groups.leave(dan.caller, id);
  for (let i = 0; i < 6; i += 1) for (const one of [root, other]) await ann.answer(one, 'secret answer');
  await add();

  expect((await dan.follow(root, true)).thread).toMatchObject({ following: false, answerCount: 1 });
  const answer = await dan.answer(root, 'yes');
  const seen = [answer, await dan.answers(root), await dan.list(), await dan.messages(undefined, false)];
  expect((await dan.answers(root, 0)).map(({ text }) => text)).toEqual(['@dan what do you say?', 'yes']);
  expect(JSON.stringify(seen)).not.toContain('secret');
  await expect(dan.answer(other, 'a guess')).rejects.toMatchObject({ reason: 'THREAD_NOT_FOUND' });
});
