import { expect, it, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import type { ChatOptions } from '../../src/features/create-chat.js';
import { changesSince, logWrites, readLog } from '../../src/chat/message-log/change-log.js';
import { tables } from '../../src/chat/tables/tables.js';
import { positionMerges } from '../../src/chat/row-merging/position-merges.js';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { rangeOf } from '../../src/storage/kv/key-codec.js';
import type { ReadOptions, Snapshot } from '../../src/storage/kv/store.js';
import { bodyOf, exportText } from '../testkit/data/transfer.js';
import { MemoryContents, newGroup, packing, sendMany } from '../testkit/domain/packs.js';
import { startChat, Subscriber } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { restoredCopy } from '../testkit/models/pack-twins.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { setSchema } from '../testkit/store/set-schema.js';

async function start(options: ChatOptions = {}) {
  const store = new MemoryStore();
  await setSchema(store, 8);
  const { chat, join } = await startChat({ store, ...options });
  const [first, second] = [await join('ann'), await join('ben')];
  const id = await newGroup(chat, first, ['ben']);
  return { store, chat, id, ann: new ThreadCalls(chat, first, id), ben: new ThreadCalls(chat, second, id) };
}

/** Ben has read one or both of the two replies in each thread, and follows two thirds of the threads. */
async function readThreads(ann: ThreadCalls, ben: ThreadCalls, count = 18): Promise<void> {
  for (let i = 0; i < count; i += 1) {
    const { seq } = await (i % 3 === 2 ? ann : ben).send('root');
    await ann.answer(seq, 'one');
    await ann.answer(seq, 'two');
    await ben.read(seq, seq + 1 + (i % 2));
  }
}

it('merges positions, and changes nothing that people see', async () => {
  const { store, chat, id, ann, ben } = await start();
  await readThreads(ann, ben, 4);
  await sendMany(chat, [ann.caller], id, 4_060);
  await readThreads(ann, ben);
  const seen = async () => [
    await ben.list({ conversationId: id }),
    (await ben.messages(4_050)).threads,
    await ben.news(),
    await chat.readers.list(ann.caller, { conversationId: id, seq: 3 }),
    await chat.readers.list(ann.caller, { conversationId: id, seq: 4 }),
    bodyOf(await exportText(store)),
  ];
  const before = await seen();
  const { accountId } = ben.caller;
  const rows = async () =>
    Promise.all(
      [
        tables.position.between([accountId, id, 0], [accountId, id, Number.MAX_SAFE_INTEGER]),
        tables.mergedPositions.range(accountId, id),
      ].map((range) => store.count(range)),
    );
  expect(await rows()).toEqual([22, 0]);
  await chat.rowMerger.round();
  expect(await rows()).toEqual([0, 2]);
  expect(await seen()).toEqual(before);

  await ann.answer(5, 'late');
  expect((await ben.read(5, 6)).thread).toMatchObject({ readSeq: 7, unreadCount: 1 });
  await chat.groups.leave(ben.caller, id);
  await chat.groups.delete(ann.caller, id);
  expect(await rows()).toEqual([0, 0]);
});

it('merges by itself on a started node', async () => {
  const { store, id, ann, ben } = await start(packing(new MemoryContents(), { interval: 20, poll: 20 }));
  await readThreads(ann, ben);
  await eventually(
    'a row is merged',
    async () => (await store.count(tables.mergedPositions.range(ben.caller.accountId, id))) > 0,
  );
});

it('counts the news of packed threads without any pack file', async () => {
  const { store, chat, id, ann, ben } = await start(packing(new MemoryContents()));
  await readThreads(ann, ben);
  await sendMany(chat, [ann.caller], id, 300);
  await ben.readConversation(355);
  await chat.packer.survey();
  await chat.rowMerger.round();
  await ann.answer(5, 'late, @ben');
  const other = await startChat({ store, ...packing(new MemoryContents()) });
  expect(await new ThreadCalls(other.chat, ben.caller, id).news()).toEqual({
    threadCount: 7,
    mentionCount: 1,
  });
});

it('packs and merges only rows that it has asked to have confirmed', async () => {
  const { store, chat, id, ann, ben } = await start(packing(new MemoryContents()));
  await readThreads(ann, ben);
  await sendMany(chat, [ann.caller], id, 300);
  const read = store.read.bind(store);
  const names = ({ results }: Snapshot) =>
    results.flat().map(({ key }) => Buffer.from(key).toString('latin1'));
  const stored = async () => names(await read([rangeOf([])]));
  const confirmed: string[] = [];
  vi.spyOn(store, 'read').mockImplementation(async (requests, options?: ReadOptions) => {
    const snapshot = await read(requests);
    if (options?.confirm) confirmed.push(...names(snapshot));
    return snapshot;
  });
  const before = await stored();
  await chat.packer.survey();
  await chat.rowMerger.round();
  const after = await stored();
  const replaced = before.filter((name) => !after.includes(name));
  expect(replaced.length).toBeGreaterThan(300);
  expect(replaced.filter((name) => !confirmed.includes(name))).toEqual([]);
});

it('keeps a position that moves during its merge', async () => {
  const { store, ann, ben } = await start();
  await readThreads(ann, ben, 1);
  for await (const commit of positionMerges(store, ben.caller.accountId)) {
    await ben.read(2, 4);
    await store.commit(commit);
  }
  expect(await ben.thread(2)).toMatchObject({ readSeq: 4 });
});

it('tells the same changes from a merged log, also after a restore', async () => {
  const { store, chat, id: conversationId, ann, ben } = await start();
  await sendMany(chat, [ann.caller], conversationId, 400);
  const react = async (seq: number, emoji = '👍') =>
    chat.changes.react(ann.caller, { conversationId, seq, emoji, remove: false });
  for (let seq = 10; seq < 50; seq += 1) await react(seq);
  const wanted = { kinds: ['group'] as const, changes: true };
  const { resumeToken } = await new Subscriber(chat, ben.caller, wanted).caughtUp();
  await ann.delete([5, 3, 20]);
  for (let seq = 400; seq >= 50; seq -= 1) await react(seq);
  const seen = async () => {
    const resumed = new Subscriber(chat, ben.caller, { ...wanted, resumeToken });
    await resumed.caughtUp();
    return [
      resumed.events.map(({ body }) => body).filter(({ type }) => type !== 'heartbeat'),
      await Promise.all(
        [0, 126, 127, 128, 300].map((after) => chat.changes.list(ben.caller, { conversationId, after })),
      ),
      await readLog(store, conversationId, 30, 128),
      bodyOf(await exportText(store)),
    ];
  };
  const before = await seen();
  expect(before[0]?.length).toBeGreaterThan(351);
  await chat.rowMerger.round();
  expect(await store.count(tables.deletion.range(conversationId))).toBe(392 - 255);
  expect(await seen()).toEqual(before);

  await react(10, '🎉');
  const log = await readLog(store, conversationId, 0);
  expect(log.filter(({ seqs }) => seqs[0] === 10)).toMatchObject([{ number: 393 }]);

  const { store: copy } = await restoredCopy({ store, contents: new MemoryContents() });
  const { revision } = await copy.read([{ key: tables.schema.key() }]);
  const restored = await readLog(copy, conversationId, 0);
  expect(restored.map(({ seqs }) => seqs)).toEqual(log.map(({ seqs }) => seqs));
  expect(restored.filter((entry) => entry.revision > revision)).toEqual([]);
  expect(await changesSince(copy, conversationId, 393, revision)).toEqual([]);
});

it('deletes merged entries when the log has moved past them', async () => {
  const { store, chat, id } = await start();
  const key = tables.groupHead.key(id);
  const { record } = (await readRow(store, tables.groupHead.at(id))) ?? expect.fail();
  for (let deletions = 100; deletions <= 15_000; deletions += 100) {
    const value = tables.groupHead.encode({ ...record, deletions });
    const entry = logWrites(id, deletions, { seqs: [deletions], changed: true });
    await store.commit({ checks: [], writes: [...entry, { type: 'put', key, value }] });
    if (deletions % 5_000 === 0) await chat.rowMerger.round();
  }
  expect(await store.count(rangeOf(['c', id, 'dm']))).toBeLessThan(80);
  expect(await readLog(store, id, 5_000)).toHaveLength(100);
});
