import {
  toBinary,
  type DescMessage,
  type DescMethod,
  type DescMethodUnary,
  type MessageInitShape,
  type MessageShape,
} from '@bufbuild/protobuf';
import { createGrpcTransport, Http2SessionManager } from '@connectrpc/connect-node';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ActivityService } from '../../src/api/holdfast/v1/activity_pb.js';
import { AdminService } from '../../src/api/holdfast/v1/admin_pb.js';
import {
  ConversationKind,
  ConversationService,
  MessageSchema,
  type Message,
} from '../../src/api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { PersonalService } from '../../src/api/holdfast/v1/personal_pb.js';
import { ReminderService } from '../../src/api/holdfast/v1/reminder_pb.js';
import { ThreadService } from '../../src/api/holdfast/v1/thread_pb.js';
import { UrgentService } from '../../src/api/holdfast/v1/urgent_pb.js';
import { MessageViews } from '../../src/chat/message-views/message-views.js';
import { maxTextBytes } from '../../src/model/limits.js';
import { routes } from '../../src/server/routes.js';
import { operator } from '../testkit/domain/admin.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { directIndex } from '../testkit/domain/search-index.js';
import { password, startChat } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { openPorts } from '../testkit/server/chat-ports.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { setSchema } from '../testkit/store/set-schema.js';

// Pages of 150 KB, so that a few messages fill one. The client's limit is a third higher, like 4 MiB.
const { pageBytes } = vi.hoisted(() => ({ pageBytes: 150_000 }));
vi.mock(import('../../src/model/limits.js'), async (original) => ({
  ...(await original()),
  maxPageBytes: pageBytes,
}));
const readMaxBytes = (pageBytes * 4) / 3;
const pageSize = 200;
const kinds = [ConversationKind.GROUP];
const range = (length: number) => Array.from({ length }, (_, i) => i);
const seqsOf = (messages: readonly ({ seq: bigint | number } | undefined)[]) =>
  messages.map((one) => Number(one?.seq));

/** Ann writes, Ben reads over gRPC. Both own the group. `@eng` is Ben and `others` people with long names. */
async function start(others = 0) {
  const store = new MemoryStore();
  await setSchema(store, 8);
  const { chat, clock, join } = await startChat({ store, search: { index: directIndex() } });
  const [ann, ben] = [await join('ann'), await join('ben')];
  const { id } = await chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
  await chat.groups.setRole(ann, { conversationId: id, username: 'ben', role: 'owner' });
  const names = range(others).map((i) => `${i}`.padStart(32, 'n'));
  await Promise.all(names.map(async (username) => chat.accounts.create({ username, password })));
  await chat.teams.create(operator, { name: 'eng', usernames: [...names, 'ben'] });
  await chat.teams.addToGroup(ann, { name: 'eng', conversationId: id, allHistory: true });
  const { token } = await chat.sessions.login({ username: 'ben', password, deviceName: '' });
  const baseUrl = `http://${(await openPorts(() => chat)).address}`;
  const sessionManager = new Http2SessionManager(baseUrl);
  onTestFinished(() => sessionManager.abort());
  const transport = createGrpcTransport({ baseUrl, sessionManager, readMaxBytes });
  const headers = { authorization: `Bearer ${token}` };
  const call = async <I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
  ) => (await transport.unary(method, undefined, undefined, headers, request)).message;
  /** Follows the tokens, and expects that the list was cut. */
  const all = async <I extends DescMessage, O extends DescMessage, T>(
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
    itemsOf: (page: MessageShape<O>) => readonly T[],
  ) => {
    const pages: (readonly T[])[] = [];
    for (let pageToken = ''; pages.length === 0 || pageToken !== '';) {
      const page = await call(method, { ...request, pageSize, pageToken });
      pages.push(itemsOf(page));
      pageToken = (page as { nextPageToken?: string }).nextPageToken ?? '';
    }
    expect(pages.length, method.name).toBeGreaterThan(1);
    expect(
      pages.filter(({ length }) => length === 0),
      method.name,
    ).toEqual([]);
    return pages.flat();
  };
  const writer = new ThreadCalls(chat, ann, id);
  const sendAll = async (count: number, text: string, more = {}) => {
    const seqs: number[] = [];
    for (const _ of range(count)) {
      clock.now += 1;
      seqs.push((await writer.send(text, more)).seq);
    }
    return seqs;
  };
  return { chat, clock, ann, ben, id, names, writer, call, all, sendAll };
}

const long = '@ben deployed '.padEnd(maxTextBytes - 100, 'x');

it('ends the pages of a conversation by their bytes, and loses no message', async () => {
  const { chat, ann, ben, id, writer, call, all, sendAll } = await start();
  const target = { case: 'conversationId', value: id } as const;
  const { listMessages, listUnread, listChanges, searchMessages } = MessageService.method;
  const seqs = await sendAll(20, long);
  const newestFirst = seqs.toReversed();
  const texts = ({ messages }: { messages: Message[] }) => seqsOf(messages.filter(({ event }) => !event));
  expect(await all(listMessages, { target }, texts)).toEqual(newestFirst);
  expect(await all(listMessages, { target, afterSeq: 0n }, texts)).toEqual(seqs);
  expect(await all(listUnread, { kinds }, texts)).toEqual(seqs);
  const activity = await all(ActivityService.method.listActivity, {}, ({ items }) => items);
  expect(seqsOf(activity.map(({ message }) => message))).toEqual(newestFirst);
  for (const bestFirst of [false, true]) {
    const hits = await all(searchMessages, { query: 'deployed', bestFirst }, (page) => page.hits);
    expect(seqsOf(hits.map(({ message }) => message))).toEqual(newestFirst);
  }

  let { next: after } = await call(listChanges, { conversationId: id });
  for (const seq of seqs) {
    const message = { conversationId: id, seq };
    await chat.changes.react(ann, { ...message, emoji: '👍', remove: false });
    await chat.saved.save(ben, { ...message, remove: false });
    await chat.reports.report(ben, { ...message, reason: '' });
    await writer.answer(seq, 'ok');
  }
  const changed: number[] = [];
  for (let more = true; more;) {
    const page = await call(listChanges, { conversationId: id, after });
    changed.push(...texts(page));
    ({ next: after, more } = page);
  }
  expect(changed).toEqual(seqs);
  expect(seqsOf(await all(PersonalService.method.listSaved, {}, (page) => page.messages))).toEqual(
    newestFirst,
  );
  const reports = await all(
    ConversationService.method.listReports,
    { conversationId: id },
    (page) => page.reports,
  );
  expect(seqsOf(reports.map(({ message }) => message))).toEqual(newestFirst);

  const { listThreads, listAnswers } = ThreadService.method;
  const listed = await all(listThreads, { conversationId: id }, ({ threads }) => threads);
  expect(seqsOf(listed.map(({ root }) => root))).toEqual(newestFirst);
  const roots = await all(listMessages, { target, threads: true }, (page) => {
    expect(seqsOf(page.threads).sort()).toEqual(texts(page).sort());
    return texts(page);
  });
  expect(roots).toEqual(newestFirst);
  const [root = 0] = await sendAll(1, long);
  const answers = await sendAll(20, long, { threadSeq: root });
  const thread = { conversationId: id, threadSeq: BigInt(root) };
  expect(await all(listAnswers, thread, texts)).toEqual(answers.toReversed());
  expect(await all(listAnswers, { ...thread, afterSeq: 0n }, texts)).toEqual(answers);
});

it('ends the pages of conversations and drafts by their bytes', async () => {
  const { chat, clock, ann, ben, id, call, all } = await start();
  const ids = [id];
  for (const i of range(20)) {
    clock.now += 1;
    const group = await chat.groups.create(ann, groupOf({ usernames: ['ben'], clientGroupId: `g${i}` }));
    await new ThreadCalls(chat, ann, group.id).send(long);
    await call(PersonalService.method.saveDraft, { conversationId: group.id, text: long });
    ids.unshift(group.id);
  }
  await chat.conversations.setSection(ben, id, 'archive');
  const listed = await all(ConversationService.method.listConversations, { kinds }, (page) => {
    expect(page.moreArchived).toBe(page.nextPageToken !== '');
    return page.conversations;
  });
  expect(listed.map((one) => one.id)).toEqual(ids);
  const drafts = await all(PersonalService.method.listDrafts, {}, (page) => page.drafts);
  expect(drafts.map((one) => one.conversationId).sort()).toEqual(ids.slice(0, -1).sort());
});

it('ends the pages of reports to the admins by their bytes', async () => {
  const { chat, ann, ben, all } = await start();
  await chat.administration.setRole(operator, { username: 'ben', role: 'owner' });
  for (const i of range(20)) {
    const request = {
      target: { username: 'ben' },
      text: long,
      clientMessageId: `m${i}`,
      knownSeq: undefined,
    };
    const { conversationId, seq } = await chat.messages.send(ann, request);
    await chat.reports.report(ben, { conversationId, seq, reason: '' });
  }
  const reports = await all(AdminService.method.listServiceReports, {}, (page) => page.reports);
  expect(seqsOf(reports)).toEqual(range(20).map((i) => 20 - i));
});

it('abridges the teams in a list without pages, and keeps every message', async () => {
  const { chat, clock, ann, ben, id, names, call, all, sendAll } = await start(150);
  const [named = ''] = names;
  const seqs = await sendAll(20, `@eng @${named}`, { content: { type: 'urgent', mode: 'each' } });
  for (const seq of seqs) {
    await chat.changes.pin(ann, { conversationId: id, seq, remove: false });
    await chat.reminders.set(ben, { conversationId: id, seq, remindTime: clock.now + 3_600_000 });
  }
  const { getMessages, listPinned } = MessageService.method;
  const lists = [
    (await call(getMessages, { conversationId: id, seqs: seqs.map(BigInt) })).messages,
    (await call(listPinned, { conversationId: id })).messages.toReversed(),
    (await call(UrgentService.method.listPendingUrgent, {})).pending.map(({ message }) => message),
    (await call(UrgentService.method.listUnresolvedAlerts, {})).alerts.map(({ message }) => message),
    (await call(ReminderService.method.listReminders, {})).reminders.map(({ message }) => message),
  ];
  for (const messages of lists) {
    expect(seqsOf(messages).sort((a, b) => a - b)).toEqual(seqs);
    expect(messages[0]?.mentions.map(({ username }) => username).sort()).toEqual(['ben', named]);
    expect(messages[0]?.teams).toMatchObject([{ accountIds: [ben.accountId], omittedCount: 150 }]);
  }
  const past = await all(UrgentService.method.listAlertHistory, {}, ({ alerts }) => alerts);
  expect(seqsOf(past.map(({ message }) => message))).toEqual(seqs.toReversed());
  const { messages } = await call(getMessages, { conversationId: id, seqs: seqs.slice(0, 2).map(BigInt) });
  expect(messages[0]?.mentions).toHaveLength(151);
  expect(messages[0]?.teams).toMatchObject([{ omittedCount: 0 }]);
});

it('prepares few more messages than fit', async () => {
  const { id, call, sendAll } = await start();
  await sendAll(200, 'x'.repeat(2_500));
  const show = vi.spyOn(MessageViews.prototype, 'show');
  onTestFinished(() => show.mockRestore());
  const target = { case: 'conversationId', value: id } as const;
  const { messages } = await call(MessageService.method.listMessages, { target, pageSize });
  const bytes = messages.reduce((sum, one) => sum + toBinary(MessageSchema, one).length, 0);
  expect(bytes).toBeGreaterThan(0.9 * pageBytes);
  expect(show.mock.calls.flatMap(([, some]) => some).length).toBeLessThan(messages.length + 5);
});

it('knows every method that returns a list of messages', () => {
  const hasList = ({ fields }: DescMessage, isListed: boolean, path: readonly DescMessage[]): boolean =>
    fields.some(({ message, fieldKind }) => {
      if (!message || path.includes(message)) return false;
      const inList = isListed || fieldKind === 'list';
      return message === MessageSchema ? inList : hasList(message, inList, [...path, message]);
    });
  const methods: DescMethod[] = routes.map(({ method }) => method);
  // A new one needs `PageBuilder` or `abridgerFor`, and a test above.
  expect(methods.flatMap(({ name, output }) => (hasList(output, false, []) ? name : [])).sort()).toEqual([
    ...['GetMessages', 'ListActivity', 'ListAlertHistory', 'ListAnswers', 'ListChanges'],
    ...['ListConversations', 'ListMessages'],
    ...['ListNotices', 'ListPendingUrgent', 'ListPinned', 'ListReminders', 'ListReports', 'ListSaved'],
    ...['ListThreads', 'ListUnread', 'ListUnresolvedAlerts', 'SearchMessages'],
  ]);
});
