// Files whose rows are packed work like all others.
import { randomBytes } from 'node:crypto';
import { expect, it } from 'vitest';
import { BlobReconciler } from '../../src/chat/blob-replication/blob-reconciler.js';
import type { Message } from '../../src/chat/context/types.js';
import { allBlocks } from '../../src/chat/packs/upload-block.js';
import { UploadReader, unpackedUploads } from '../../src/chat/packs/upload-reader.js';
import { readRange } from '../../src/chat/store-access/read-all.js';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { tables } from '../../src/chat/tables/tables.js';
import { verifyDeep } from '../../src/data/repository/verify-deep.js';
import { noPictures, type Pictures } from '../../src/features/messaging/files/pictures.js';
import { quotaTables } from '../../src/features/messaging/files/tables.js';
import { takeInventory } from '../../src/operations/recovery/inventory.js';
import type { Store } from '../../src/storage/kv/store.js';
import { backupText, restoreText } from '../testkit/data/backup.js';
import { bodyOf, chunksOf, exportText } from '../testkit/data/transfer.js';
import { operator } from '../testkit/domain/admin.js';
import { bytesOf, inChunks, uploadTo } from '../testkit/domain/files.js';
import { Bucket, newGroup, packing, sendMany } from '../testkit/domain/packs.js';
import { plainHasher, silentLogger, startChat } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { emptyData, momentOf } from '../testkit/models/pack-twins.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { storeOver } from '../testkit/store/store-over.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const [hour, day] = [3_600_000, 86_400_000];

/** Ann has sent three files of 1,000 bytes to a channel with Ben. The clock ends before the time of a test's backup. */
async function start({ pictures = noPictures, wrap = (store: Store) => store } = {}) {
  const [store, contents] = [new MemoryStore(), new Bucket()];
  const { files, packs } = packing(contents, { inBucket: true });
  const clock = { now: 1_700_000_000_000 - 20 * day };
  const options = { clock, packs, files: { ...files, pictures }, retention: { first: hour } };
  const { chat, join } = await startChat({ store: wrap(store), ...options });
  const [ann, ben, cat] = [await join('ann'), await join('ben'), await join('cat')];
  const group = new ThreadCalls(chat, ann, await newGroup(chat, ann, ['ben']));
  const bytes = randomBytes(1_000);
  const send = async () => group.send('', { fileIds: [(await uploadTo(chat, ann, bytes)).id] });
  const sent = [await send(), await send(), await send()] as const;
  await sendMany(chat, [ann], group.id, 12);
  const placeOf = (message: Message) => ({ fileId: message.files?.[0]?.id ?? '', message });
  return {
    store,
    contents,
    clock,
    chat,
    ann,
    ben,
    cat,
    group,
    bytes,
    sent,
    send,
    placeOf,
    pack: async () => {
      clock.now += 8 * day;
      await chat.packer.survey();
      await chat.rowMerger.round();
    },
    download: async (message: Message, caller = ben) => {
      const { read, file } = await chat.files.open(caller, placeOf(message));
      return bytesOf(read(0, file.size));
    },
    collect: async () => {
      await chat.collector.collect();
      clock.now += 2 * hour;
      return chat.collector.collect();
    },
    space: async () => (await readRow(store, quotaTables.sum.at(ann.accountId)))?.record,
  };
}

it('packs an upload a week after its last use', async () => {
  const { store, chat, clock, ann, send } = await start();
  const counts = async () =>
    Promise.all(
      [unpackedUploads, quotaTables.file.range(ann.accountId), allBlocks].map((range) => store.count(range)),
    );
  await uploadTo(chat, ann);
  clock.now += 6 * day;
  await chat.rowMerger.round();
  expect(await counts()).toEqual([11, 4, 0]);
  clock.now += 2 * day;
  await send();
  clock.now += 6 * day;
  await chat.rowMerger.round();
  // What is left: the recent file, and the one that was never sent.
  expect(await counts()).toEqual([5, 2, 1]);
});

it('a packed file is downloaded, listed and forwarded by those who may, and stays while any message has it', async () => {
  const { store, chat, ann, ben, cat, group, bytes, sent, placeOf, pack, download, collect } = await start();
  const [first] = sent;
  await pack();
  expect([await store.count(unpackedUploads), await download(first)]).toEqual([0, bytes]);
  await expect(download(first, cat)).rejects.toMatchObject({ reason: 'FILE_NOT_FOUND' });
  await expect(chat.files.get(ben, { fileId: placeOf(first).fileId })).rejects.toMatchObject({
    reason: 'FILE_NOT_FOUND',
  });
  const { items } = await chat.files.list(ben, { conversationId: group.id, pageSize: 10, pageToken: '' });
  expect(items).toHaveLength(3);

  const request = { target: { username: 'cat' }, text: '', clientMessageId: 'f', knownSeq: undefined };
  const forwarded = await chat.messages.send(ben, { ...request, forward: first });
  await pack();
  await chat.groups.delete(ann, group.id);
  expect([await store.count(unpackedUploads), await collect()]).toEqual([0, 2]);
  expect(await download(forwarded, cat)).toEqual(bytes);
});

it('a packed file counts for its owner until it is deleted, by its stored size', async () => {
  const cleaning: Pictures = {
    examine: async (file, read) => ({
      ...(await noPictures.examine(file, read)),
      preview: true,
      cleaned: inChunks(randomBytes(900)),
    }),
    preview: async (_, read) => ({ type: 'image/webp', bytes: await bytesOf(read(0, 10)) }),
  };
  const { store, contents, chat, ann, ben, group, sent, placeOf, pack, collect, space } = await start({
    pictures: cleaning,
  });
  await pack();
  expect(await space()).toEqual({ files: 3, bytes: 2_700 });
  expect((await chat.files.open(ben, placeOf(sent[0]), 320)).file).toMatchObject({ size: 10 });
  await expect(uploadTo(chat, ann, randomBytes(998_000))).rejects.toMatchObject({
    reason: 'FILE_SPACE_USED',
  });

  await chat.holds.begin(operator, { username: 'ann' });
  await group.delete([sent[0].seq]);
  expect(await collect()).toBe(0);
  await chat.holds.end(operator, { username: 'ann' });
  expect([await collect(), await space()]).toEqual([1, { files: 2, bytes: 1_800 }]);
  expect([...contents.pieces.keys()].filter((name) => name.startsWith(placeOf(sent[0]).fileId))).toEqual([]);

  await chat.administration.delete(operator, { username: 'ann', freeName: true, erase: true });
  expect([await collect(), await store.count(partitions.user.of(ann.accountId))]).toEqual([2, 0]);
  expect(await readRange(new UploadReader(store), partitions.file.all())).toEqual([]);
});

it.each([0, 1, 2])(
  'a file is subtracted once if other jobs run before commit %i of its deletion',
  async (step) => {
    for (const other of ['packing', 'collecting']) {
      let before = async (): Promise<unknown> => Promise.resolve();
      const { chat, clock, group, sent, pack, space } = await start({
        wrap: (store) =>
          storeOver(store, { commit: async (commit) => before().then(async () => store.commit(commit)) }),
      });
      if (other === 'collecting') await pack();
      await group.delete([sent[0].seq]);
      await chat.collector.collect();
      clock.now += 8 * day;
      let commits = 0;
      before = async () =>
        commits++ === step && (other === 'packing' ? chat.rowMerger.round() : chat.collector.collect());
      await chat.collector.collect();
      expect([other, commits > step, await space()]).toEqual([other, true, { files: 2, bytes: 2_000 }]);
    }
  },
);

it('repeating the request that created a packed file returns that file', async () => {
  const { chat, ann, group, pack, space } = await start();
  const request = { name: 'empty', size: 0, clientFileId: 'again', keepDetails: false };
  const file = await chat.files.create(ann, request);
  await group.send('', { fileIds: [file.id] });
  await pack();
  expect([await chat.files.create(ann, request), await space()]).toEqual([file, { files: 4, bytes: 3_000 }]);
});

it('the reconciler keeps and repairs the chunks of packed files, and needs no pack for that', async () => {
  const { store, contents, clock, sent, placeOf, pack } = await start();
  await pack();
  const names = [...contents.pieces.keys()];
  const { fileId } = placeOf(sent[0]);
  contents.pieces.set(`${fileId}-00000000000`, Buffer.from('stray'));
  const lost = names.filter((name) => name.startsWith(fileId));
  const repaired: string[] = [];
  contents.refuse();
  contents.has = async ({ name }) => Promise.resolve(!lost.includes(name));
  contents.repair = async ({ name }) => Promise.resolve(repaired.push(name) > 0);
  const time = () => clock.now;
  const context = {
    store,
    now: time,
    elapsed: time,
    logger: silentLogger,
    random: randomBytes,
    hasher: plainHasher,
  };
  const reconciler = new BlobReconciler(context, contents);
  await reconciler.round();
  expect([lost.length, repaired]).toEqual([1, lost]);
  clock.now += 2 * hour;
  await reconciler.round();
  expect([...contents.pieces.keys()]).toEqual(names);
});

it('packing changes no export, and backups and recoveries know packed files', async () => {
  const { store, contents, sent, placeOf, pack } = await start();
  const exported = bodyOf(await exportText(store, { contents }));
  await pack();
  expect(bodyOf(await exportText(store, { contents }))).toEqual(exported);
  const text = await backupText(momentOf(store), { contents, pageSize: 2 });
  const { trailer } = await verifyDeep({ open: () => chunksOf(text), scratch: await temporaryFolder() });
  expect(trailer.counts.files).toBe(3);

  const copy = await emptyData();
  let isInterrupted = false;
  const dying = storeOver(copy.store, {
    async commit(commit) {
      const result = await copy.store.commit(commit);
      if (isInterrupted || (await copy.store.count(allBlocks)) === 0) return result;
      isInterrupted = true;
      throw new Error('interrupted');
    },
  });
  const options = { contents: copy.contents, unpackedUploads: 1 };
  await expect(restoreText(dying, text, options)).rejects.toThrow('interrupted');
  await restoreText(copy.store, text, options);
  // Only the last file has not been packed by the restore.
  expect(await copy.store.count(unpackedUploads)).toBe(3);
  expect(bodyOf(await exportText(copy.store, { contents: copy.contents }))).toEqual(exported);

  const { fileId } = placeOf(sent[1]);
  await contents.remove([...contents.pieces.keys()].filter((name) => name.startsWith(fileId)));
  expect(await takeInventory({ moment: momentOf(store), blobs: contents })).toMatchObject({
    fileBytes: 2_000,
    missingFiles: [{ id: fileId, name: 'notes.bin', owner: 'ann' }],
  });
});

it('a restore writes all rows of an upload in one commit, however often it flushes', async () => {
  const { store, contents } = await start();
  const text = await backupText(momentOf(store), { contents });
  const copy = await emptyData();
  const sizes: number[] = [];
  const watched = storeOver(copy.store, {
    async commit(commit) {
      const kinds = [tables.file, tables.piece, tables.fileUse];
      const rows = commit.writes.filter(
        (write) => 'key' in write && kinds.some((kind) => kind.has(write.key)),
      );
      if (rows.length > 0) sizes.push(rows.length);
      return copy.store.commit(commit);
    },
  });
  await restoreText(watched, text, { contents: copy.contents, width: 1 });
  expect(sizes).toEqual([3, 3, 3]);
});
