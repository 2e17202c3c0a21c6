import { randomBytes } from 'node:crypto';
import { expect, it, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { readFollowers } from '../../src/chat/message-log/reply-rows.js';
import { readPacks } from '../../src/chat/packs/conversation-packs.js';
import { PackFiles } from '../../src/chat/packs/pack-files.js';
import { packSize } from '../../src/chat/packs/pack-keys.js';
import { packTables } from '../../src/chat/packs/pack-tables.js';
import { PackedReader } from '../../src/chat/packs/packed-reader.js';
import { decodeSideBlock, encodeSideBlock } from '../../src/chat/packs/side-block.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { tables } from '../../src/chat/tables/tables.js';
import { readRange } from '../../src/chat/store-access/read-all.js';
import { PackWriter } from '../../src/chat/packs/pack-writer.js';
import { pushTables } from '../../src/features/messaging/notifications/push/push-tables.js';
import { decodeKey } from '../../src/storage/kv/key-codec.js';
import type { Key, ReadRequest, Store, Write } from '../../src/storage/kv/store.js';
import { fitsInCommit } from '../../src/storage/kv/validate.js';
import {
  MemoryContents,
  historyOf,
  newGroup,
  packedText,
  packing,
  sendMany,
} from '../testkit/domain/packs.js';
import {
  bareGroup,
  groupId as id,
  put,
  sideRowsInStore,
  times,
  writeAll,
} from '../testkit/domain/side-rows.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { FaultyStore } from '../testkit/store/faulty-store.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';

const remove = (key: Key): Write => ({ type: 'delete', key });

/** One part of each key that a request finds. */
async function partsIn(store: Store, request: ReadRequest, part: number) {
  return (await store.read([request])).results[0]?.map(({ key }) => decodeKey(key)[part]);
}

/** A group whose old messages have an edit, a reaction, a mention and a thread that Ben has not read. */
async function startGroup() {
  const [store, contents] = [new MemoryStore(), new MemoryContents()];
  const { chat, join, clock } = await startChat({ store, ...packing(contents, { keep: 128 }) });
  const [ann, ben] = [await join('ann'), await join('ben')];
  const conversationId = await newGroup(chat, ann, ['ben']);
  const send = async (text: string, threadSeq = 0) =>
    chat.messages.send(threadSeq > 0 ? ann : ben, {
      target: { conversationId },
      text,
      threadSeq,
      clientMessageId: randomBytes(8).toString('hex'),
      knownSeq: undefined,
    });
  const { seq } = await send('firstdraft @ann');
  await chat.changes.edit(ben, { conversationId, seq, text: 'better @ann', clientEditId: 'e' });
  await chat.changes.react(ann, { conversationId, seq, emoji: '👍', remove: false });
  await send('a reply', seq);
  await sendMany(chat, [ann], conversationId, 370);
  const another = async (files = contents) => (await startChat({ store, clock, ...packing(files) })).chat;
  return { store, contents, chat, ann, ben, conversationId, seq, send, another };
}

it('adds the side rows to packs of version 0.3, which have only messages', async () => {
  const { store, chat, ben, conversationId, another } = await startGroup();
  const history = await historyOf(chat, ben, conversationId);
  const writePack = Reflect.get(PackWriter.prototype, 'write');
  const withoutSideRows = vi.spyOn(PackWriter.prototype, 'write');
  withoutSideRows.mockImplementation(async function (this: PackWriter, id, number, upTo) {
    return writePack.call(this, id, number, upTo);
  });
  await chat.packer.survey();
  withoutSideRows.mockRestore();
  expect(await store.count(packTables.pack.range(conversationId))).toBeGreaterThan(0);
  expect(await sideRowsInStore(store, conversationId)).toBeGreaterThan(0);
  await chat.packer.survey();
  expect(await sideRowsInStore(store, conversationId)).toBe(0);
  expect(await historyOf(await another(), ben, conversationId)).toEqual(history);
  const { revision } = await store.read([]);
  await chat.packer.survey();
  expect((await store.read([])).revision).toBe(revision);
});

it('counts unread replies in old threads, finds their followers and shows recent pages without any file', async () => {
  const { store, chat, ben, conversationId, seq, send, another } = await startGroup();
  const page = { pageSize: 20, pageToken: '' };
  const view = async (own: typeof chat) => [
    await own.conversations.list(ben, { ...page, kinds: ['group'] }),
    await own.messages.list(ben, {
      ...page,
      target: { conversationId },
      beforeSeq: undefined,
      afterSeq: undefined,
    }),
  ];
  for (let i = 0; i < 2; i += 1) {
    const before = await view(chat);
    await chat.packer.survey();
    expect(await view(await another(new MemoryContents()))).toEqual(before);
    const reader = new PackedReader(store, new PackFiles(new MemoryContents()));
    expect((await readFollowers(reader, conversationId, seq)).size).toBe(2);
    await send('the thread lives', seq);
  }
});

it('removes the earlier texts of a deleted message from its pack, and all rows of a deleted group', async () => {
  const { store, contents, chat, ann, conversationId, seq } = await startGroup();
  await chat.packer.survey();
  expect(await packedText(store, contents, conversationId)).toContain('firstdraft');
  await chat.messages.delete(ann, { conversationId, seqs: [seq], forEveryone: true });
  await chat.packer.survey();
  expect(await packedText(store, contents, conversationId)).not.toMatch(/firstdraft|better/);
  await chat.messages.delete(ann, { conversationId, seqs: [seq + 1], forEveryone: true });
  await chat.groups.delete(ann, conversationId);
  await eventually(
    'the group is gone',
    async () => (await store.count(partitions.conversation.of(conversationId))) === 1,
  );
});

it.each(['killedBefore', 'killedAfter', 'late'] as const)(
  'loses and revives no row if any commit is %s',
  async (fate) => {
    for (let step = 0; ; step += 1) {
      const { store, visit, node } = await bareGroup(8);
      await writeAll(
        store,
        times(8, (seq) => [put(tables.annotation.key(id, seq)), put(tables.version.key(id, seq, 0))]).flat(),
      );
      await visit(4);
      await writeAll(node(), [
        remove(tables.annotation.key(id, 2)),
        { type: 'deleteRange', ...tables.version.range(id, 3) },
      ]);
      const faulty = new FaultyStore(store, (number) => (number === step ? fate : 'done'));
      if (await visit(8, faulty).catch(() => false)) return expect(step).toBeGreaterThan(6);
      await writeAll(node(), [remove(tables.annotation.key(id, 6))]);
      const lateCommit = async () =>
        writeAll(faulty, [remove(pushTables.position.key())]).catch(() => undefined);
      for (const next of [visit, lateCommit, visit]) {
        expect(await partsIn(node(), tables.annotation.range(id), 3)).toEqual([1, 3, 4, 5, 7, 8]);
        expect(await partsIn(node(), tables.version.range(id), 3)).toEqual([1, 2, 4, 5, 6, 7, 8]);
        await next();
      }
      expect(await sideRowsInStore(store)).toBe(0);
    }
  },
);

it('takes one request for recent rows, and deletes them without a tombstone', async () => {
  const { store, visit, node } = await bareGroup(8);
  await writeAll(
    store,
    times(5, (seq) => put(tables.annotation.key(id, seq))),
  );
  await visit(4);
  const [own, reads, commits] = [node(), vi.spyOn(store, 'read'), vi.spyOn(store, 'commit')];
  expect(await partsIn(own, tables.annotation.between([id, 5], [id, 9]), 3)).toEqual([5]);
  await writeAll(own, [
    remove(tables.annotation.key(id, 5)),
    { type: 'deleteRange', ...tables.version.range(id, 5) },
  ]);
  expect([reads.mock.calls.length, commits.mock.calls.length, await sideRowsInStore(store)]).toEqual([
    1, 1, 0,
  ]);
});

it('fails a check for absence if the row is written and packed just before the commit', async () => {
  const { store, visit, node } = await bareGroup(4);
  await visit();
  const key = tables.annotation.key(id, 1);
  const racing = storeOver(store, {
    commit: async (commit) => {
      await writeAll(store, [put(key)]);
      await visit();
      return store.commit(commit);
    },
  });
  expect((await node(racing).commit({ checks: [{ key, revision: null }], writes: [put(key)] })).ok).toBe(
    false,
  );
});

it('reads one snapshot although a range tombstone is folded in meanwhile', async () => {
  for (let step = 1; step <= 4; step += 1) {
    const { store, visit, node } = await bareGroup(4);
    await writeAll(store, [put(tables.version.key(id, 1, 0))]);
    await visit();
    await writeAll(node(), [{ type: 'deleteRange', ...tables.version.range(id, 1) }]);
    let reads = 0;
    const racing = storeOver(store, {
      read: async (requests, options) => {
        reads += 1;
        if (reads === step) await visit();
        return store.read(requests, options);
      },
    });
    expect(await partsIn(node(racing), tables.version.range(id, 1), 3)).toEqual([]);
  }
});

it('takes the largest commit of deletions that the writer makes', async () => {
  const { visit, node } = await bareGroup(512);
  await visit();
  const writes = times(512, (seq): Write => ({ type: 'deleteRange', ...tables.version.range(id, seq) }));
  while (!fitsInCommit({ checks: [], writes })) writes.pop();
  expect((await node().commit({ checks: [], writes })).ok).toBe(true);
});

it('pages and counts a long thread across thousands of tombstones', async () => {
  const { store, visit, node } = await bareGroup(6_000);
  const reply = (seq: number) => tables.answer.key(id, 1, seq);
  await writeAll(
    store,
    times(8_000, (seq) => put(reply(seq))),
  );
  await visit();
  const [own, all] = [node(), tables.answer.between([id, 1, 0], [id, 1, 9_000])];
  expect(await own.count(all)).toBe(8_000);
  await writeAll(
    own,
    times(4_000, (i) => remove(reply(i + 1))),
  );
  for (let i = 0; i < 2; i += 1) {
    expect(await own.count(all)).toBe(4_000);
    expect(await partsIn(own, { ...all, limit: 3 }, 4)).toEqual([1, 4_002, 4_003]);
    expect(await partsIn(own, { ...all, end: reply(4_003), limit: 3, reverse: true }, 4)).toEqual([4_002, 1]);
    expect(await readRange(own, all)).toHaveLength(4_000);
    await visit();
  }
  expect(await sideRowsInStore(store)).toBe(2_000);
});

it('opens one block for the messages of a file, and one for a page of many reactions', async () => {
  const { store, contents, visit, node } = await bareGroup(4 * packSize);
  await writeAll(
    store,
    times(80, (i) => put(tables.messageOfFile.key(id, `file${(37 * i) % 80}`, 100 * i))),
  );
  await writeAll(
    store,
    times(5_000, (order) => put(tables.reaction.key(id, 7, '👍', order, 'ann'))),
  );
  await visit();
  const reads = vi.spyOn(contents, 'read');
  expect(await partsIn(node(), tables.messageOfFile.range(id, 'file40'), 4)).toEqual([4_000]);
  expect(await partsIn(node(), { ...tables.reaction.range(id, 7), limit: 2 }, 5)).toEqual([1, 2]);
  expect(reads).toHaveBeenCalledTimes(2);
});

it('leaves in the store what a pack has no room for, and does not rewrite the full pack', async () => {
  const { store, visit, node } = await bareGroup(2 * packSize + 1);
  const value = Buffer.alloc(60_000);
  for (const seq of [1, packSize + 1, 2 * packSize + 1])
    for (let i = 0; i < (seq > 2 * packSize ? 10 : 220); i += 1)
      await writeAll(store, [put(tables.version.key(id, seq, i), value)]);
  await visit();
  const packs = await readPacks(store, id);
  await visit();
  expect(await readPacks(store, id)).toEqual(packs);
  expect([await sideRowsInStore(store), await node().count(tables.version.range(id))]).toEqual([22, 450]);
});

it('puts blocks into the file that the index has no room for', async () => {
  const { store, visit, node } = await bareGroup(packSize);
  await writeAll(
    store,
    times(packSize, (root) => put(tables.thread.key(id, root), randomBytes(32))),
  );
  const values = async () =>
    (await readRange(node(), tables.thread.between([id, 0], [id, 9_000]))).map(({ value }) => value.join());
  const before = await values();
  await visit();
  expect([await values(), await sideRowsInStore(store)]).toEqual([before, 0]);
});

it('goes on packing behind a pack whose file is missing', async () => {
  const { store, contents, visit } = await bareGroup(packSize + 1);
  await visit(packSize);
  contents.pieces.clear();
  await writeAll(store, [put(tables.annotation.key(id, 1)), put(tables.annotation.key(id, packSize + 1))]);
  await expect(visit()).rejects.toThrow('cannot be read');
  expect([await store.count(packTables.pack.range(id)), await sideRowsInStore(store)]).toEqual([2, 1]);
});

it('keeps the bytes of values that MessagePack would write differently', () => {
  for (const hex of ['9201cd0001', '9201a4efbbbf61', '9201cb3fb999999999999a', '01', '']) {
    const rows = [{ suffix: '\x02a\0', revision: 7, value: Buffer.from(hex, 'hex') }];
    expect(
      decodeSideBlock(encodeSideBlock(rows)).map(({ value }) => Buffer.from(value).toString('hex')),
    ).toEqual([hex]);
  }
});
