import fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { ChatModel, type ChatModelOptions } from '../../src/client/chat-model.js';
import { ChatSession } from '../../src/client/chat-session.js';
import { ClientError } from '../../src/client/client-error.js';
import { Notifier } from '../../src/client/notifications/notifier.js';
import { MemoryOutboxStorage } from '../../src/client/outbox/outbox-storage.js';
import { allPages } from '../../src/client/rpc/all-pages.js';
import { BlockClient } from '../../src/client/rpc/block-client.js';
import { ThreadList } from '../../src/client/threads/thread-list.js';
import type { Timeline } from '../../src/client/timeline.js';
import type { Message, Thread } from '../../src/client/types.js';
import { connect, login } from '../testkit/client/api-client.js';
import { clientOf } from '../testkit/client/chat-user.js';
import { Device } from '../testkit/client/device.js';
import { TalkingGroup } from '../testkit/client/talking-group.js';
import { shared } from '../testkit/lifetime.js';
import { howOften } from '../testkit/runner/how-often.js';
import { startServer } from '../testkit/server/running-server.js';

const server = shared(() => startServer());

/** A group of three, with names that end in `tag`. */
async function groupOf(tag: string) {
  const [ben, cleo, ann] = [`ben${tag}`, `cleo${tag}`, `ann${tag}`];
  const group = await TalkingGroup.create(server().address, 'Hikers', [ben, cleo, ann], []);
  return { group, ben, cleo, ann, conversationId: group.id };
}

async function modelOf(group: TalkingGroup, username: string, options: ChatModelOptions = {}) {
  const saved = group.logins.get(username);
  if (!saved) throw new Error('no such member');
  const session = await ChatSession.open({
    client: clientOf([server().address]),
    saved,
    storage: new MemoryOutboxStorage(),
  });
  const model = new ChatModel(session, { groups: true, threads: true, ...options });
  onTestFinished(() => model.close());
  const start = async () => {
    model.start();
    await eventually('the list is loaded', () => model.getSnapshot().current);
  };
  const listed = () => model.getSnapshot().conversations.find(({ id }) => id === group.id);
  return { model, client: session.client, start, listed };
}

const textsIn = (timeline: Timeline) =>
  timeline.getSnapshot().messages.flatMap(({ text, event }) => (event ? [] : text));

it('shows answers as replies to a model without threads', async () => {
  const { group, ben, ann, conversationId } = await groupOf('a');
  const threadSeq = await group.say(ann, 'root');
  await group.say(ben, 'before', { threadSeq });
  const { model, start, listed } = await modelOf(group, ann, { threads: false });
  await start();
  const timeline = model.open({ conversationId });
  await group.say(ben, 'after', { threadSeq });
  await expect.poll(() => textsIn(timeline)).toEqual(['root', 'before', 'after']);
  expect(timeline.getSnapshot().messages.at(-1)?.replyTo).toBe(threadSeq);
  await expect.poll(() => [listed()?.unreadCount, listed()?.threadNews]).toEqual([2, undefined]);
});

it('keeps a reply to a direct message in its thread, and shows it as a quote to clients without direct threads', async () => {
  const { group, ben, ann } = await groupOf('direct');
  const say = async (from: string, username: string, text: string, threadSeq?: number) =>
    group.as(from).sendMessage({ target: { username }, text, clientMessageId: text, threadSeq });
  const { conversationId, seq: threadSeq } = await say(ann, ben, 'root');
  const { model, start } = await modelOf(group, ann);
  await start();
  const timeline = model.open({ conversationId });
  const listed = () => model.getSnapshot().conversations.find(({ id }) => id === conversationId);
  const counts = () => [listed()?.unreadCount, listed()?.threadNews?.threadCount];
  await say(ben, ann, 'first', threadSeq);
  await expect.poll(counts).toEqual([0, 1]);
  const thread = model.openThread({ conversationId, threadSeq });
  await expect.poll(() => [textsIn(timeline), textsIn(thread)]).toEqual([['root'], ['root', 'first']]);
  thread.markRead();
  await expect.poll(counts).toEqual([0, 0]);

  // These requests lack `directThreads`.
  const plain = connect(server().address);
  const asAnn = await login(plain, ann);
  const { seq } = await say(ben, ann, 'second', threadSeq);
  await expect.poll(counts).toEqual([0, 1]);
  const target = { case: 'conversationId', value: conversationId } as const;
  const { messages } = await plain.messages.listMessages({ target, threads: true }, asAnn);
  expect(messages[0]).toMatchObject({ text: 'second', threadSeq: 0n, replyToSeq: BigInt(threadSeq) });
  expect((await plain.threads.listThreads({}, asAnn)).threads).toEqual([]);
  await plain.conversations.markRead({ conversationId, seq: BigInt(seq), threads: true }, asAnn);
  await expect.poll(counts).toEqual([0, 0]);
});

it('opens a long thread at the first unread answer, and keeps it and the reading on the device', async () => {
  const { group, ben, ann, conversationId } = await groupOf('b');
  const threadSeq = await group.say(ann, 'root');
  const seqs = [];
  for (let i = 0; i < 20; i += 1) {
    seqs.push(await group.say(ben, `a${i}`, { threadSeq }));
    await group.say(ben, 'between');
  }
  const name = { conversationId, threadSeq };
  await group.as(ann).threads.markRead({ ...name, seq: seqs[5] ?? 0 });
  const device = new Device();
  const first = await modelOf(group, ann, { pageSize: 8, ...device.options });
  await first.start();
  const thread = first.model.openThread(name, { begin: 'unread' });
  await expect.poll(() => textsIn(thread).slice(0, 3)).toEqual(['a4', 'a5', 'a6']);
  while (thread.getSnapshot().hasOlder) await thread.loadOlder();
  while (thread.getSnapshot().hasNewer) await thread.loadNewer();
  const all = ['root', ...seqs.map((_, i) => `a${i}`)];
  expect(textsIn(thread)).toEqual(all);
  await first.model.keep();
  await first.model.close();

  // Before any server has answered.
  const second = await modelOf(group, ann, { pageSize: 8, ...device.options });
  const again = second.model.openThread(name, { begin: 'unread' });
  expect([textsIn(again), again.getSnapshot().conversation?.unreadCount]).toEqual([all, 14]);
  expect(second.listed()?.threadNews?.threadCount).toBe(1);
  again.markRead();
  expect(second.listed()?.threadNews?.threadCount).toBe(0);
  await second.start();
  await expect.poll(async () => (await group.as(ann).threads.list({ unread: true })).items).toEqual([]);
  await expect.poll(second.listed).toMatchObject({ unreadCount: 20, threadNews: { threadCount: 0 } });
});

it('notifies of answers in followed threads only, until they are read or deleted', async () => {
  const { group, ben, cleo, ann, conversationId } = await groupOf('c');
  const [own, other] = [await group.say(ann, 'mine'), await group.say(ben, 'his')];
  await group.as(ann).markRead({ conversationId, seq: other });
  const { model, start, listed } = await modelOf(group, ann);
  await start();
  const notifier = new Notifier(group.logins.get(ann)?.accountId ?? '', { threads: true });
  const told: string[] = [];
  let shown: string | undefined;
  const show = (text = '') => told.push((shown = text));
  const look = () => {
    const { conversations } = model.getSnapshot();
    for (const { lastMessage } of notifier.news(conversations, 0)) show(lastMessage?.text);
    if (notifier.over(conversations).length > 0) shown = undefined;
  };
  look();
  model.subscribe(look);
  model.on(
    (event) => void notifier.answerIn(event, model, 0).then((call) => call && show(call.message.text)),
  );
  const say = async (...said: Parameters<TalkingGroup['say']>) => {
    const seq = await group.say(...said);
    await eventually('the message has arrived', () => listed()?.headSeq === seq);
    return seq;
  };

  await say(cleo, 'not followed', { threadSeq: other });
  const slip = await say(cleo, 'slip', { threadSeq: own });
  await say(cleo, 'still not followed', { threadSeq: other });
  await expect.poll(() => shown).toBe('slip');
  await group.as(cleo).deleteMessages({ conversationId, seqs: [slip], forEveryone: true });
  await expect.poll(() => shown).toBe(undefined);
  await say(cleo, 'followed', { threadSeq: own });
  await expect.poll(() => shown).toBe('followed');
  const seq = await say(cleo, `look @${ann}`, { threadSeq: other });
  await expect.poll(() => shown).toBe(`look @${ann}`);
  await group.as(ann).threads.markRead({ conversationId, threadSeq: other, seq });
  await expect.poll(() => shown).toBe(undefined);
  await say(cleo, 'both', { threadSeq: own, alsoToGroup: true });
  await expect.poll(() => shown).toBe('both');
  await group.as(ann).setNotifications(conversationId, { level: 'none' });
  await eventually('the group is muted', () => listed()?.notifications?.level === 'none');
  await say(cleo, 'muted', { threadSeq: own });
  await say(cleo, 'the end');
  expect(told).toEqual(['slip', 'followed', `look @${ann}`, 'both']);
});

it('takes a thread from the unread ones when a client without threads has read its answers', async () => {
  const { group, ben, ann, conversationId } = await groupOf('d');
  const threadSeq = await group.say(ann, 'root');
  const seq = await group.say(ben, 'answer', { threadSeq });
  const { model, client, start, listed } = await modelOf(group, ann);
  await start();
  const list = new ThreadList(model, client, { unread: true });
  list.start();
  onTestFinished(() => list.close());
  const unread = () => [
    listed()?.threadNews?.threadCount,
    ...list.getSnapshot().threads.map(({ thread }) => thread.unreadCount),
  ];
  await expect.poll(unread).toEqual([1, 1]);
  await group.as(ann).markRead({ conversationId, seq });
  await expect.poll(unread).toEqual([0, 0]);
});

const brief = ({ seq, text, deleted, title, threadSeq }: Message) => ({
  seq,
  text,
  deleted,
  title,
  threadSeq,
});
/** Events don't tell the read position to those who don't follow. */
const counts = (thread: Thread | undefined) =>
  thread?.answerCount ? { ...thread, readSeq: thread.following && thread.readSeq } : undefined;

it.each(Array.from({ length: howOften(2, 40) }, (_, seed) => seed))(
  'shows what the servers have, whatever happens to threads while it runs or is away (seed %i)',
  async (seed) => {
    const { group, ben, cleo, ann, conversationId } = await groupOf(`r${seed}`);
    const other = group.as(ann);
    const device = new Device();
    const roots = [await group.say(ann, 'one'), await group.say(ben, 'two'), await group.say(cleo, 'three')];
    const seqs = [...roots];
    const open = async () => {
      const { model, client, start, listed } = await modelOf(group, ann, {
        pageSize: 200,
        ...device.options,
      });
      const main = model.open({ conversationId });
      const threads = roots.map((threadSeq) => model.openThread({ conversationId, threadSeq }));
      const list = new ThreadList(model, client);
      list.start();
      onTestFinished(() => list.close());
      await start();
      return { model, listed, main, threads, list };
    };
    let here = await open();
    let isAway = false;

    const act = async ([kind = 0, a = 0, b = 0]: readonly number[]) => {
      const who = [ben, cleo, ann][a % 3] ?? '';
      const [threadSeq = 0, seq = 0] = [roots[b % 3], seqs[b % seqs.length]];
      const anyRoot = seqs[a % seqs.length] ?? 0;
      const say = async (...said: Parameters<TalkingGroup['say']>) => seqs.push(await group.say(...said));
      const answer = async () =>
        say(who, a % 4 ? 'answer' : `@${ann}`, { threadSeq, alsoToGroup: a % 5 === 0 });
      const actions = [
        ...[answer, answer, answer, answer],
        async () => say(who, b % 4 ? 'plain' : `@${ann}`, { title: b % 5 ? '' : 'Title' }),
        async () => say(who, 'anywhere', { threadSeq: seq }),
        async () => group.as(ben).deleteMessages({ conversationId, seqs: [seq], forEveryone: true }),
        async () => other.deleteMessages({ conversationId, seqs: [seq], forEveryone: false }),
        async () =>
          roots.includes(seq) ||
          group.as(ben).threads.move({ conversationId, seq, threadSeq: a % 4 && anyRoot }),
        async () => group.as(ben).threads.setTitle({ conversationId, threadSeq, title: `Title ${a}` }),
        async () => other.threads.follow({ conversationId, threadSeq, leave: a % 2 === 0 }),
        async () => other.threads.markRead({ conversationId, threadSeq, seq: anyRoot }),
        async () => other.markRead({ conversationId, seq, threads: a % 3 > 0 }),
        async () => (a % 3 ? BlockClient.of(other).unblock(cleo) : BlockClient.of(other).block(cleo)),
        async () => isAway || here.threads[b % 3]?.send('from here'),
        () => isAway || here.threads[b % 3]?.markRead(),
        () => isAway || here.main.markRead(),
      ];
      try {
        await actions[kind % actions.length]?.();
      } catch (error) {
        if (!(error instanceof ClientError) || !error.final) throw error;
      }
    };
    const shown = () => {
      const {
        unreadCount,
        group: own,
        threadNews = { threadCount: 0, mentionCount: 0 },
      } = here.listed() ?? {};
      const { messages } = here.main.getSnapshot();
      return {
        row: { unreadCount, mentionCount: own?.mentionCount, news: threadNews },
        messages: messages.map(brief),
        summaries: messages.flatMap(({ seq }) => counts(here.model.threads.get(conversationId, seq)) ?? []),
        threads: here.threads.map((one) => one.getSnapshot().messages.map(brief)),
        followed: here.list
          .getSnapshot()
          .threads.flatMap(({ thread }) => (thread.following && thread.answerCount ? thread.seq : []))
          .sort(),
      };
    };
    const stored = async () => {
      const { unreadCount, group: own } = await other.getConversation({ conversationId });
      const page = await other.listMessages({
        target: { conversationId },
        afterSeq: 0,
        pageSize: 200,
        threads: true,
      });
      const answers = async (threadSeq: number) => {
        const { root, items } = await other.threads.listAnswers({
          conversationId,
          threadSeq,
          afterSeq: 0,
          pageSize: 200,
        });
        return [...(root ? [root] : []), ...items].map(brief);
      };
      const followed = await allPages(async (request) => other.threads.list(request));
      return {
        row: own?.threadCounts ?? {
          unreadCount,
          mentionCount: own?.mentionCount,
          news: { threadCount: 0, mentionCount: 0 },
        },
        messages: page.items.map(brief),
        summaries: page.threads?.toSorted((x, y) => x.seq - y.seq).flatMap((one) => counts(one) ?? []),
        threads: await Promise.all(roots.map(answers)),
        followed: followed.flatMap(({ thread }) => (thread.answerCount ? thread.seq : [])).sort(),
      };
    };

    const step = fc.array(fc.noBias(fc.nat(9_999)), { minLength: 3, maxLength: 3 });
    const rounds = fc.sample(fc.array(step, { minLength: 8, maxLength: 8 }), { seed, numRuns: 12 });
    for (const [at, round] of rounds.entries()) {
      isAway = at % 4 === 2;
      if (isAway) {
        await here.model.keep();
        here.list.close();
        await here.model.close();
      }
      for (const one of round) await act(one);
      if (isAway) here = await open();
      const agree = async () => {
        await here.model.settleReading();
        const expected = await stored();
        expect(shown(), `round ${at}`).toEqual(expected);
      };
      await vi.waitFor(agree, { timeout: 30_000, interval: 50 });
    }
  },
);
