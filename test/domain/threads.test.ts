import { describe, expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import type { ChatOptions } from '../../src/features/create-chat.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { tables } from '../../src/chat/tables/tables.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { Store } from '../../src/storage/kv/store.js';
import { reasonOf } from '../testkit/domain/admin.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { directIndex } from '../testkit/domain/search-index.js';
import { password, say, startChat, Subscriber } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { itLong } from '../testkit/runner/how-often.js';
import { FaultyStore } from '../testkit/store/faulty-store.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';

/** Ann's group with ben and cleo, in which she has asked something. */
async function world(options: ChatOptions = {}, wrap = (store: Store) => store) {
  const inner = new MemoryStore();
  await raiseSchema(inner);
  const test = await startChat({ store: wrap(inner), ...options });
  const callers = [await test.join('ann'), await test.join('ben'), await test.join('cleo')] as const;
  const { id } = await test.chat.groups.create(callers[0], groupOf({ usernames: ['ben', 'cleo'] }));
  const calls = (i: 0 | 1 | 2) => new ThreadCalls(test.chat, callers[i], id);
  const [ann, ben, cleo] = [calls(0), calls(1), calls(2)];
  return { ...test, inner, id, ann, ben, cleo, root: (await ann.send('Which pump?')).seq };
}

const times = async <T>(count: number, act: (i: number) => Promise<T>) =>
  Promise.all(Array.from({ length: count }, async (_, i) => act(i)));
const textsOf = (all: readonly { readonly text: string }[]) => all.map(({ text }) => text);

it('thirty people hold five talks, and who comes back reads each from its place and clears every badge', async () => {
  const { chat, clock, join, id, ann } = await world();
  const names = Array.from({ length: 27 }, (_, i) => `person${i}`);
  const people = await Promise.all(names.map(async (name) => new ThreadCalls(chat, await join(name), id)));
  await chat.groups.addMembers(ann.caller, { conversationId: id, usernames: names, allHistory: false });
  const roots = (await times(5, async (i) => ann.send(`talk ${i}`))).map(({ seq }) => seq);
  const talk = async (when: string) =>
    Promise.all(people.flatMap((one) => roots.map(async (root) => one.answer(root, when))));
  const early = await talk('before');
  for (const root of roots) await ann.read(root, Math.max(...early.map(({ seq }) => seq)));
  clock.now += 24 * 3_600_000;
  await talk('after');
  await people[0]?.send('lunch?');
  const before = await ann.conversation();
  expect(before.group?.threadCounts).toMatchObject({ unreadCount: 1, news: { threadCount: 5 } });
  for (const { thread } of await ann.list()) {
    expect(thread).toMatchObject({ answerCount: 54, unreadCount: 27 });
    expect(textsOf(await ann.answers(thread.seq, thread.readSeq))).toEqual(people.map(() => 'after'));
    await ann.read(thread.seq, thread.lastSeq);
  }
  await ann.readConversation(before.headSeq);
  const { unreadCount, group } = await ann.conversation();
  const nothing = { unreadCount: 0, mentionCount: 0, news: { threadCount: 0, mentionCount: 0 } };
  expect([unreadCount, group?.threadCounts, await ann.unread()]).toEqual([0, nothing, []]);
});

it('lists the latest replies that each member may see', async () => {
  const { chat, join, id, ann, ben, cleo, root } = await world();
  const latest = async (who: ThreadCalls) =>
    textsOf((await who.list({ conversationId: id, latestReplies: true }))[0]?.latestReplies ?? []);
  await ann.answer(root, 'one');
  await ben.answer(root, 'two');
  const three = await cleo.answer(root, 'three');
  const four = await cleo.answer(root, 'four');
  expect(await latest(ann)).toEqual(['two', 'three', 'four']);
  expect((await ann.list())[0]).not.toHaveProperty('latestReplies');
  await cleo.delete([four.seq]);
  await ann.delete([three.seq], false);
  await chat.blocks.block(cleo.caller, 'ben');
  expect(await latest(ann)).toEqual(['one', 'two']);
  expect(await latest(ben)).toEqual(['one', 'two', 'three']);
  expect(await latest(cleo)).toEqual(['one', 'three']);

  await chat.groups.update(ann.caller, { conversationId: id, history: 'sinceJoining' });
  const dan = new ThreadCalls(chat, await join('dan'), id);
  await chat.groups.addMembers(ann.caller, { conversationId: id, usernames: ['dan'], allHistory: false });
  await ann.answer(root, 'five');
  expect(await latest(dan)).toEqual(['five']);
});

it('a client without threads sees answers as replies, answers in the thread, and clears all badges', async () => {
  const { chat, ann, ben, root } = await world();
  const stream = new Subscriber(chat, ann.caller, { kinds: ['group'] });
  await stream.caughtUp();
  const { seq } = await ben.answer(root, 'the left one');
  await stream.message('the left one');
  expect(stream.events.map(({ body }) => body.type)).toEqual(['heartbeat', 'heartbeat', 'message']);
  expect(await ann.unread(false)).toMatchObject([{ seq, replyTo: root }]);
  expect(await ann.send('thanks', { replyTo: seq })).toMatchObject({ threadSeq: root, replyTo: seq });
  await ann.readConversation(seq, false);
  expect([(await ann.conversation()).unreadCount, (await ann.news())?.threadCount]).toEqual([0, 0]);
  await ben.move((await ben.send('stray')).seq, root);
  await stream.until(({ body }) => body.type === 'resync');
});

it('a deleted first message leaves its answers, and a deleted answer disappears', async () => {
  const { ann, ben, root } = await world();
  const [first] = [await ben.answer(root, 'left', { alsoToGroup: true }), await ben.answer(root, 'right')];
  await ann.delete([root, first.seq]);
  const { messages, threads } = await ben.messages(1);
  expect([messages, threads]).toMatchObject([[{ seq: root, deleted: true }], [{ answerCount: 1 }]]);
  expect(textsOf(await ben.answers(root))).toEqual(['right']);
});

it('a moved or renamed message keeps its reactions, its pin and its earlier texts', async () => {
  const { chat, id, ann, ben, root } = await world();
  const message = { conversationId: id, seq: (await ben.send('stary')).seq };
  await chat.changes.edit(ben.caller, { ...message, text: 'stray', clientEditId: 'e' });
  await chat.changes.react(ann.caller, { ...message, emoji: '👍', remove: false });
  await chat.changes.pin(ann.caller, { ...message, remove: false });
  const kept = { pinned: true, reactions: [{ emoji: '👍', count: 1 }] };
  const titled = { conversationId: id, threadSeq: message.seq, title: ' Pumps ' };
  expect(await chat.threads.setTitle(ann.caller, titled)).toMatchObject({ ...kept, title: 'Pumps' });
  expect(await ann.move(message.seq, root)).toMatchObject({ ...kept, threadSeq: root });
  expect(textsOf(await chat.changes.listVersions(ann.caller, message))).toEqual(['stary', 'stray']);
});

it('in a group with topics, every talk has a title', async () => {
  const { chat, id, ann, ben } = await world();
  expect((await chat.groups.update(ann.caller, { conversationId: id, topics: true })).group?.topics).toBe(
    true,
  );
  const long = await ben.send(`The *pumps*\nhave stopped ${'again and '.repeat(9)}`);
  expect(long.title).toBe('The pumps have stopped again and again and again and again…');
  expect((await ben.send('\u200b')).title).toBe('…');
  expect(await ann.send('why?', { replyTo: long.seq })).toMatchObject({ threadSeq: long.seq });
});

it('refuses what has no place in a thread', async () => {
  const { chat, ann, ben, root } = await world();
  const { conversationId: direct } = await say(chat, ann.caller, 'ben', 'hi');
  const refusals = await Promise.all(
    [
      new ThreadCalls(chat, ann.caller, direct).send('a', { title: 'Pumps' }),
      new ThreadCalls(chat, ann.caller, direct).follow(1, true),
      ann.answer(root, 'a', { title: 'Pumps' }),
      ann.send('a', { title: 'x'.repeat(101) }),
      ann.send('a', { title: 'two\nlines' }),
      ann.answer(Number.MAX_SAFE_INTEGER, 'a'),
      ann.read(root, 99),
      ben.move(root, 0),
    ].map(reasonOf),
  );
  expect(refusals).toEqual([
    ...['NOT_A_GROUP', 'NOT_A_GROUP', 'THREAD_TITLE_OF_ANSWER', 'TITLE_TOO_LONG', 'TITLE_INVALID'],
    ...['THREAD_NOT_FOUND', 'MESSAGE_NOT_FOUND', 'AUTHOR_OR_MODERATORS_ONLY'],
  ]);
});

it('`in:thread` finds answers, also moved ones, and words find titles', async () => {
  const { chat, ann, ben, root } = await world({ search: { index: directIndex() } });
  const found = async (query: string) =>
    (await chat.search.find(ann.caller, { query, pageSize: 0, pageToken: '' })).hits.map(
      (one) => one.message.text,
    );
  await ben.answer(root, 'the left pump');
  const { seq } = await ben.send('a stray pump', { title: 'Valves' });
  expect([await found('pump in:thread'), await found('valves')]).toEqual([
    ['the left pump'],
    ['a stray pump'],
  ]);
  await ben.move(seq, root);
  expect([await found('in:thread'), await found('valves')]).toEqual([['a stray pump', 'the left pump'], []]);
});

it('an answer has been read by those who have read its thread', async () => {
  const { chat, id, ann, ben, cleo, root } = await world();
  await chat.groups.update(ann.caller, { conversationId: id, readReceipts: 'required' });
  const { seq } = await ben.answer(root, 'the left one');
  await Promise.all([ann.readConversation(seq), cleo.read(root, seq)]);
  expect((await chat.readers.list(ben.caller, { conversationId: id, seq })).members).toMatchObject([
    { username: 'cleo' },
  ]);
});

it('deleting an account or the group leaves nothing of its threads', async () => {
  const { chat, inner, id, ann, ben, root } = await world();
  const { seq } = await ben.answer(root, 'the left one');
  await ann.read(root, seq);
  await chat.accounts.delete(ben.caller, { password });
  expect([
    await inner.count(tables.follow.between([id, 2, 0], [id, 2, Number.MAX_SAFE_INTEGER])),
    (await ann.thread(root))?.lastSenders,
  ]).toEqual([0, []]);
  await chat.groups.delete(ann.caller, id);
  expect(
    await inner.count(
      tables.position.between(
        [ann.caller.accountId, id, 0],
        [ann.caller.accountId, id, Number.MAX_SAFE_INTEGER],
      ),
    ),
  ).toBe(0);
  expect(await inner.count(partitions.conversation.of(id))).toBe(1);
});

describe('at the same time', () => {
  it('answers, deletions and moves through two nodes, with commits of unknown outcome, are counted once', async () => {
    const { inner, clock, id, ann, ben, cleo, root } = await world();
    const fates = ['done', 'applied', 'done', 'done', 'lost', 'done', 'late', 'done'] as const;
    const other = await startChat({ store: new FaultyStore(inner, (i) => fates[i % 8] ?? 'done'), clock });
    const writers = [ben, new ThreadCalls(other.chat, cleo.caller, id)];
    const again = async <T>(act: () => Promise<T>): Promise<T> =>
      act().catch(async (error: unknown) => {
        expect(error).toMatchObject({ reason: 'OUTCOME_UNKNOWN' });
        return again(act);
      });
    const left = await times(60, async (i) => {
      const writer = writers[i % 2] ?? ben;
      const place = { clientMessageId: `m${i}`, threadSeq: i % 5 === 0 ? 0 : root };
      const { seq } = await again(async () => writer.send('a', place));
      if (i % 5 === 0) await again(async () => writer.move(seq, root));
      if (i % 3 > 0) await again(async () => writer.delete([seq]));
      return i % 3 > 0 ? [] : [seq];
    });
    const seqs = left.flat().sort((a, b) => a - b);
    expect((await ann.answers(root, 0)).map(({ seq }) => seq)).toEqual(seqs);
    expect(await ann.thread(root)).toMatchObject({ answerCount: 20, unreadCount: 20, lastSeq: seqs.at(-1) });
    expect((await ann.conversation()).group?.threadCounts?.unreadCount).toBe(0);
  });

  const looks: Readonly<Record<string, (ben: ThreadCalls, root: number) => Promise<unknown>>> = {
    'a thread': async (ben, root) => ben.thread(root),
    answers: async (ben, root) => ben.answers(root),
    'the conversation': async (ben) => ben.messages(),
    'followed threads': async (ben) => ben.list(),
    'all threads': async (ben) => ben.list({ conversationId: ben.id }),
  };
  it.each(Object.entries(looks))(
    'who is removed while reading %s sees nothing later (G11)',
    async (_, look) => {
      for (let reads = 1, isCut = true; isCut; reads += 1) {
        const cut = { left: Infinity, act: async () => Promise.resolve() };
        const { chat, id, ann, ben, cleo, root } = await world({}, (store) =>
          storeOver(store, {
            read: async (...args) => {
              cut.left -= 1;
              if (cut.left === 0) await cut.act();
              return store.read(...args);
            },
          }),
        );
        await ben.answer(root, 'mine');
        cut.act = async () => {
          await chat.groups.removeMember(ann.caller, { conversationId: id, username: 'ben', ban: false });
          await cleo.answer(root, 'secret');
        };
        cut.left = reads;
        expect(JSON.stringify(await look(ben, root).catch(String))).not.toMatch(
          /secret|"cleo"\]|"cleo","ben"/,
        );
        isCut = cut.left <= 0;
        cut.left = Infinity;
      }
    },
  );
});

describe('many', () => {
  it('counts end at 100, and a mention far behind the first unread answer is found', async () => {
    const { ann, ben, root } = await world();
    await times(900, async () => ben.answer(root, 'more'));
    await ben.answer(root, '@ann');
    await times(200, async () => ben.answer(root, 'more'));
    expect(await ann.thread(root)).toMatchObject({ answerCount: 1_101, unreadCount: 100, mentionCount: 1 });
    await ben.send('lunch?');
    expect(textsOf((await ann.messages(1)).messages)).toEqual(['Which pump?', 'lunch?']);
    expect([(await ann.answers(root)).length, (await ann.unread()).length]).toEqual([1_101, 1_102]);
  });

  itLong('an old unread thread stays in the news, and the threads after it are not read again', async () => {
    let rows = 0;
    const counting = (store: Store) =>
      storeOver(store, {
        read: async (...args) => {
          const snapshot = await store.read(...args);
          rows += snapshot.results.flat().length;
          return snapshot;
        },
      });
    const { ann, ben, cleo, root } = await world({ isMyTurn: () => false }, counting);
    await ben.answer(root, 'never read');
    const roots = (await times(400, async (i) => (i % 2 === 0 ? ann : cleo).send('a'))).map(({ seq }) => seq);
    await Promise.all(roots.map(async (one) => ben.answer(one, 'b')));
    expect((await ann.news())?.threadCount).toBe(100);
    const followed = await new ThreadCalls(ann.chat, ann.caller, ann.id, 70).list();
    expect([followed.length, followed.at(-1)?.thread.seq]).toEqual([201, root]);
    for (const { thread } of followed.slice(0, -1)) await ann.read(thread.seq, thread.lastSeq);
    await ann.readConversation((await ann.conversation()).headSeq);
    rows = 0;
    expect([(await ann.news())?.threadCount, rows < 12]).toEqual([1, true]);
  });

  it('retention empties threads, although their rows do not fit into one commit', async () => {
    const turn = { isMine: false };
    const { chat, id, ann, ben } = await world({
      retention: { first: 1, interval: 5, maxMessages: 1 },
      isMyTurn: () => turn.isMine,
    });
    const roots = await times(198, async () => ann.send('a'));
    const answers = await Promise.all(roots.map(async ({ seq }) => ben.answer(seq, 'b')));
    const seqs = answers.slice(0, 100).map(({ seq }) => seq);
    const edit = { conversationId: id, text: 'c', clientEditId: 'e' };
    await Promise.all(seqs.map(async (seq) => chat.changes.edit(ben.caller, { ...edit, seq })));
    expect(await reasonOf(ben.delete(seqs))).toBe('DELETION_TOO_LARGE');
    await ann.send('the last one');
    turn.isMine = true;
    await eventually('no thread is left', async () => (await ann.list({ conversationId: id })).length === 0);
    expect(await ann.news()).toEqual({ threadCount: 0, mentionCount: 0 });
  });
});
