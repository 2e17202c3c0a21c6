// An import beside people who are there already: whose history it is, what they notice, and repeated or cut-off runs.
import { expect, it } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { pushEvents } from '../../src/features/messaging/notifications/push/push-events.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { Chat } from '../../src/features/create-chat.js';
import type { ImportTarget, ImportedMessage } from '../../src/model/imports.js';
import type { Store } from '../../src/storage/kv/store.js';
import {
  claim,
  epoch,
  folderOf,
  kinds,
  leftOut,
  move,
  said,
  seenBy,
  slackTeam,
  total,
  ts,
} from '../testkit/data/imports.js';
import { exportText } from '../testkit/data/transfer.js';
import { actorOf, joinAs, operator, reasonOf, startService } from '../testkit/domain/admin.js';
import { Subscriber, login, say, startChat } from '../testkit/domain/test-chat.js';
import { howOften } from '../testkit/runner/how-often.js';
import { FaultyStore, type Fate } from '../testkit/store/faulty-store.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

const deck = 'deck/2020-09-13.json';
const nextDay = 'deck/2020-09-14.json';

async function post(chat: Chat, caller: Caller, conversationId: string, text: string) {
  return chat.messages.send(caller, {
    target: { conversationId },
    text,
    clientMessageId: text,
    knownSeq: undefined,
  });
}

it('gives nothing to an account or a group that only has the same name', async () => {
  const { first, store } = await startService();
  const { chat, join } = first;
  const [stranger, john] = [await join('IDA'), await join('john')];
  const own = await chat.groups.create(stranger, {
    title: 'Ours',
    handle: 'bridge',
    usernames: [],
    clientGroupId: '',
  });
  const path = await folderOf(slackTeam({ [deck]: [said(1, 'UJ', '<@UI> in <#G1>')] }));
  const before = await exportText(store);
  await expect(move(chat, path)).rejects.toThrow('whether they are the same people');
  await expect(move(chat, path, { same: ['ida=nobody'] })).rejects.toThrow(
    'the account nobody, given in --same, does not exist',
  );
  await expect(move(chat, path, { same: ['idda'] })).rejects.toThrow('no one named idda');
  expect(await exportText(store)).toBe(before);

  await move(chat, path, { same: ['jon=john'], separate: ['*'] });
  expect(Object.values(await seenBy(chat, stranger))).toMatchObject([{ id: own.id, lines: [] }]);
  const seen = await seenBy(chat, john);
  expect(seen['ida-slack']?.lines).toEqual(['john: a secret', 'ida-slack: kept']);
  expect(seen.deck?.lines).toEqual(['john: @ida-slack in #bridge-slack']);
  // The decision stays, and nothing else is taken for it.
  await move(chat, path, { same: ['*'] });
  await expect(move(chat, path, { same: ['ida'] })).rejects.toThrow('was already imported as ida-slack');
  expect(Object.keys(await seenBy(chat, stranger))).toEqual(['Ours']);
  const log = await chat.auditLog.list(operator, {
    pageSize: 50,
    pageToken: '',
    username: '',
    actsOnly: true,
  });
  expect(log.items.filter(({ action }) => action.startsWith('import.'))).toMatchObject([
    { action: 'import.person', subject: 'john' },
    { action: 'import.run', actor: 'root' },
  ]);
});

it("does not take the people of a second Mattermost server for the first one's", async () => {
  const { chat } = (await startService()).first;
  const exportOf = async (email: string) =>
    folderOf({ 'import.jsonl': { type: 'user', user: { username: 'ida', email } } });
  await move(chat, await exportOf('ida@one.example'));
  const second = await exportOf('ida@two.example');
  await expect(move(chat, second, { same: ['*'] })).rejects.toThrow('whether they are the same people');
  const report = await move(chat, second, { source: 'two', separate: ['ida'] });
  expect(report.people.map(({ outcome }) => outcome.username)).toEqual(['ida-two']);
});

it('is for owners only, and refuses requests that would damage a conversation', async () => {
  const { first } = await startService();
  const { chat } = first;
  const [owner, administrator] = [
    await joinAs(first, 'olga', 'owner'),
    await joinAs(first, 'adam', 'administrator'),
  ];
  const path = await folderOf(slackTeam());
  expect(await reasonOf(move(chat.imports.as(actorOf(administrator)), path))).toBe('SERVICE_OWNERS_ONLY');
  const target = chat.imports.as(actorOf(owner));
  const people = [{ accountId: owner.accountId, username: 'olga' }];
  const place = { source: 'other', key: '', pair: people };
  const plain = {
    id: new Uint8Array(8),
    author: 0,
    createTime: 1,
    editTime: 0,
    text: 'x',
    threadSeq: 0,
    alsoToGroup: false,
  };
  const message: ImportedMessage = { ...plain, pinned: false, reactions: [], fileIds: [], mentions: [] };
  const send = async (...messages: ImportedMessage[]) =>
    reasonOf(target.messages({ place, afterSeq: 0, people, messages }));
  const wrong = [
    { id: new Uint8Array(7) },
    { author: 1 },
    { threadSeq: 1 },
    { reactions: [{ emoji: 'x', people: [0] }] },
    { reactions: [{ emoji: '🎉', people: [0, 0] }] },
  ];
  for (const change of wrong) expect(await send({ ...message, ...change })).toBe('IMPORT_INVALID');
  expect(await send(...Array.from({ length: 481 }, () => message))).toBe('IMPORT_INVALID');
  expect(await send(message)).toBe('none');
  const forged = {
    target: { username: 'olga' },
    text: 'x',
    clientMessageId: 'i AAAAAAAAAAA',
    knownSeq: undefined,
  };
  expect(await reasonOf(chat.messages.send(owner, forged))).toBe('CLIENT_MESSAGE_ID_INVALID');
});

it('alerts nobody and makes nothing unread, and what was unread stays so', async () => {
  const { first, store } = await startService();
  const { chat, join } = first;
  const [ida, jon] = [await join('ida'), await join('jon')];
  await say(chat, jon, 'ida', 'written here');
  const live = new Subscriber(chat, ida, { kinds });
  const { resumeToken } = await live.caughtUp();
  const { revision } = await store.read([]);
  const older = slackTeam({ [deck]: [said(1, 'UI', 'a question')] });
  await move(chat, await folderOf(older), { same: ['*'] });
  const id = (await seenBy(chat, ida)).deck?.id ?? '';
  const { resumeToken: later } = await live.until(
    ({ body }) => body.type === 'conversation' && body.conversation.id === id,
  );
  await post(chat, jon, id, 'news');
  const newer = {
    ...older,
    [nextDay]: [said(2, 'UJ', '<@UI> <!channel>'), said(3, 'UJ', '<@UI> an answer', { thread_ts: ts(1) })],
  };
  await move(chat, await folderOf(newer));
  await post(chat, jon, id, 'end');

  for (const from of [resumeToken, later]) {
    const resumed = new Subscriber(chat, ida, { kinds, resumeToken: from });
    await resumed.caughtUp();
    expect(resumed.texts()).toEqual(['news', 'end']);
    expect(resumed.events.map(({ body }) => body)).toContainEqual({ type: 'resync', conversationId: id });
  }
  await live.message('end');
  expect(live.texts()).toEqual(['news', 'end']);
  expect(live.events.map(({ body }) => body)).toContainEqual({ type: 'resync', conversationId: id });
  expect(await alertsAfter(store, revision)).toBe(2);
  const seen = await seenBy(chat, ida);
  const unread = Object.entries(seen).map(([title, { unreadCount }]) => `${title} ${unreadCount}`);
  expect(unread.sort()).toEqual(['bridge 0', 'deck 2', 'ida, jon (Slack) 0', 'jon 1']);
  expect(seen.deck?.group).toMatchObject({
    mentionCount: 0,
    threadCounts: { unreadCount: 2, news: { threadCount: 0 } },
  });
  // History never comes after what people have written here as if it were newer.
  expect(seen.jon?.lines).toEqual(['jon: written here']);
  expect(seen['ida, jon (Slack)']?.lines).toEqual(['jon: a secret', 'ida: kept']);
  expect(seen.deck?.lines.slice(1, 3)).toEqual(['jon: news', 'jon: [2020-09-13 12:26 UTC]\n@ida @all']);
  const times = seen.deck?.messages.map(({ createTime }) => createTime) ?? [];
  expect(times).toEqual(times.toSorted((a, b) => a - b));
});

/** The number of messages and mentions since a revision that devices could be told of. */
async function alertsAfter(store: Store, revision: number): Promise<number> {
  const { revision: last } = await store.read([]);
  let count = 0;
  for await (const batch of store.changes(revision)) {
    count += pushEvents(batch).filter(
      (one) =>
        one.type === 'mention' || (one.type === 'message' && (!one.isAddition || one.called.length > 0)),
    ).length;
    if (batch.revision >= last) break;
  }
  return count;
}

it('adds only what a newer export has new, and undoes nothing that was done here', async () => {
  const { first, store } = await startService();
  const { chat } = first;
  const path = await folderOf(
    slackTeam({ [deck]: [said(1, 'UI', 'ahoy'), said(2, 'UJ', 'hello'), said(3, 'UJ', 'oops')] }),
  );
  await move(chat, path);
  const { revision } = await store.read([]);
  expect(total(await move(chat, path), 'messages', 'there')).toBe(6);
  expect((await store.read([])).revision).toBe(revision);

  const [ida, jon] = [await claim(chat, 'ida'), await claim(chat, 'jon')];
  const { deck: { id } = expect.fail(), bridge } = await seenBy(chat, jon);
  await chat.groups.removeMember(ida, { conversationId: bridge?.id ?? '', username: 'jon', ban: false });
  await chat.messages.delete(jon, { conversationId: id, seqs: [4], forEveryone: true });
  await chat.administration.delete(operator, { username: 'kim', freeName: true });
  const changed = { edited: { ts: ts(50) }, reactions: [{ name: 'tada', users: ['UJ'] }] };
  const newer = await folderOf(
    slackTeam({
      [deck]: [
        said(1, 'UI', 'ahoy!', changed),
        said(2, 'UJ', 'hello'),
        said(3, 'UJ', 'oops!', changed),
        said(4, 'UK', 'back again'),
      ],
      'bridge/2020-09-14.json': [said(6, 'UI', 'without jon')],
      'D1/2020-09-13.json': [
        said(4, 'UJ', 'a secret!', changed),
        said(5, 'UI', 'kept'),
        said(6, 'UI', 'more'),
      ],
    }),
  );
  const trial = await move(chat, newer, { dryRun: true });
  const report = await move(chat, newer);
  expect(trial.conversations).toEqual(report.conversations);
  expect(leftOut(report)).toEqual([
    '#bridge: 1 members gone',
    '#deck: 1 members account_deleted',
    '#deck: 1 messages account_deleted',
    '#deck: 1 reactions with_message',
  ]);
  const seen = await seenBy(chat, jon);
  expect(Object.keys(seen).sort()).toEqual(['deck', 'ida']);
  expect(seen.deck?.lines).toEqual(['ida: ahoy!', 'jon: hello', 'jon: ']);
  expect(seen.ida).toMatchObject({ unreadCount: 0, lines: ['jon: a secret!', 'ida: kept', 'ida: more'] });
  for (const message of [seen.deck?.messages[0], seen.ida?.messages[0]])
    expect(message).toMatchObject({
      editTime: (epoch + 50) * 1_000,
      reactions: [{ emoji: '🎉', count: 1, own: true }],
    });
  await expect(chat.accounts.get('kim')).rejects.toMatchObject({ reason: 'ACCOUNT_NOT_FOUND' });
  const settled = await move(chat, newer);
  expect([total(settled, 'messages', 'added'), total(settled, 'reactions', 'added')]).toEqual([0, 0]);

  await chat.groups.delete(ida, bridge?.id ?? '');
  await chat.blocks.block(ida, 'jon');
  const closed = (await move(chat, newer)).conversations.filter(({ result }) => result === 'leftOut');
  expect(closed.map(({ label }) => label)).toEqual(['bridge', 'ida, jon']);
});

const eventful = slackTeam({
  [deck]: [
    said(1, 'UI', 'root', { reactions: [{ name: 'tada', users: ['UX'] }] }),
    said(2, 'UJ', 'answer', { thread_ts: ts(1) }),
  ],
});

/** What jon sees, without ids. */
async function outcomeOn(chat: Chat) {
  const seen = await seenBy(chat, await claim(chat, 'jon'));
  const accounts = await chat.administration.list(operator, { pattern: '*', pageSize: 50, pageToken: '' });
  return {
    accounts: accounts.items.map(({ username, displayName, state }) => [username, displayName, state]),
    conversations: Object.values(seen)
      .map(({ title, lines, unreadCount, group, messages }) => ({
        title,
        lines,
        unreadCount,
        handle: group?.handle,
        join: group?.join,
        role: group?.role,
        members: group?.memberCount,
        extras: messages.map(({ seq, threadSeq, reactions }) => [seq, threadSeq, reactions]),
      }))
      .sort((one, other) => one.title.localeCompare(other.title)),
  };
}

it.each<[Fate, number]>([
  ['killedBefore', 0],
  ['killedAfter', 0],
  ['applied', howOften(2, 0)],
])('goes on to the same end after a commit that is %s, whichever it is', async (fate, first) => {
  const path = await folderOf(eventful);
  const clean = (await startService()).first.chat;
  await move(clean, path);
  const expected = await outcomeOn(clean);
  for (let at = first, isReached = true; isReached; at += howOften(3, 1)) {
    const store = new MemoryStore();
    await raiseSchema(store);
    let [isArmed, count] = [false, 0];
    const faulty = new FaultyStore(store, () => (isArmed && count++ === at ? fate : 'done'));
    const dying = await startChat({ store: faulty });
    isArmed = true;
    await move(dying.chat, path).catch(() => undefined);
    await dying.chat.close();
    isReached = count > at;
    const { chat } = await startChat({ store });
    await move(chat, path);
    expect(await outcomeOn(chat), `commit ${at}`).toEqual(expected);
    await chat.close();
  }
});

it('stores each message once if every call is made twice, on two nodes, while people write', async () => {
  const { nodes, first } = await startService(2);
  const [one = expect.fail(), other = expect.fail()] = nodes.map(({ chat }) => chat.imports.as(operator));
  await move(one, await folderOf(eventful));
  await claim(first.chat, 'jon');
  const jon = await login(first.chat, 'jon');
  const id = (await seenBy(first.chat, jon)).deck?.id ?? '';
  let calls = 0;
  const twice: ImportTarget = {
    ...one,
    messages: async (request) => {
      calls += 1;
      if (calls === 2) await post(first.chat, jon, id, 'between');
      await Promise.all([one.messages(request), other.messages(request)]);
      return other.messages(request);
    },
  };
  const day = Array.from({ length: 600 }, (_, i) => said(10 + i, 'UK', `m${i}`));
  await move(twice, await folderOf({ ...eventful, [nextDay]: day }));
  const texts = (await seenBy(first.chat, jon)).deck?.messages.map(({ text }) => text.split('\n').at(-1));
  const imported = day.map((_, i) => `m${i}`);
  expect(texts).toEqual(['root', 'answer', ...imported.slice(0, 480), 'between', ...imported.slice(480)]);
});
