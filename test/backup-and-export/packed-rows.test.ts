// What backups, imports, recoveries and the collector of files make of the packed rows beside messages.
import { randomBytes } from 'node:crypto';
import { pack } from 'msgpackr';
import { expect, it } from 'vitest';
import { FileCollector } from '../../src/features/messaging/files/file-collector.js';
import { FileQuota } from '../../src/features/messaging/files/file-quota.js';
import { readPacks } from '../../src/chat/packs/conversation-packs.js';
import { PackFiles } from '../../src/chat/packs/pack-files.js';
import { chunksOf as chunksOfPack, packTables } from '../../src/chat/packs/pack-tables.js';
import { PackedStore } from '../../src/chat/packs/packed-store.js';
import { isTombstone } from '../../src/chat/packs/tombstones.js';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { verifyDeep } from '../../src/data/repository/verify-deep.js';
import { takeInventory } from '../../src/operations/recovery/inventory.js';
import { replaceLostPacks } from '../../src/operations/backup/lost-packs.js';
import { repairLostRows } from '../../src/operations/backup/lost-rows.js';
import { newestRecordTime } from '../../src/node/survivor/newest-record-time.js';
import { BlobError, type BlobStore } from '../../src/storage/blobs/blob-store.js';
import { decodeKey } from '../../src/storage/kv/key-codec.js';
import { backupText, restoreText } from '../testkit/data/backup.js';
import { folderOf, move, said, slackTeam, total, ts } from '../testkit/data/imports.js';
import { bodyOf, chunksOf, exportText, importText } from '../testkit/data/transfer.js';
import { operator } from '../testkit/domain/admin.js';
import { nothingKept, uploadTo } from '../testkit/domain/files.js';
import { newGroup, packing, sendMany } from '../testkit/domain/packs.js';
import { plainHasher, silentLogger, startChat } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { PackTwins, emptyData, momentOf, restoredCopy, type Data } from '../testkit/models/pack-twins.js';
import { auditChanges } from '../testkit/store/change-audit.js';
import { auditGroups } from '../testkit/store/group-audit.js';
import { countSideRows, sideRows, unpackedCopy } from '../testkit/store/packed-rows.js';
import { storeOver } from '../testkit/store/store-over.js';
import { storedData } from '../testkit/store/stored-data.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

/** Packed rows, some of which have changed or were deleted since. */
async function changedAfterPacking(): Promise<PackTwins> {
  const twins = await PackTwins.start(7);
  await twins.run(200);
  await twins.pack();
  for (let i = 0; i < 80; i += 1) await twins.history.step();
  await twins.perform('end the hold', (chat) => chat.holds.end(operator, { username: 'ben' }));
  return twins;
}

async function exportOf({ store, contents }: Data): Promise<string> {
  return exportText(store, { contents });
}

/** Runs the collector twice, hours apart. Returns the number of deleted files. */
async function collect(data: Data, packs: Pick<BlobStore, 'read'> = data.contents): Promise<number> {
  const store = new PackedStore(data.store, new PackFiles(packs));
  let time = 0;
  const context = {
    store,
    now: () => 0,
    elapsed: () => time,
    logger: silentLogger,
    random: randomBytes,
    hasher: plainHasher,
  };
  const collector = new FileCollector(context, data.contents, new FileQuota(store, Infinity), nothingKept);
  await collector.collect();
  time += 7_200_000;
  return collector.collect();
}

it('a backup with tombstones is verified, and restored without the revisions of the old store', async () => {
  const { packed, history } = await changedAfterPacking();
  const { store, contents } = packed;
  await history.deleteAccount(false);
  expect((await storedData(store)).some(({ value }) => isTombstone(value))).toBe(true);
  expect(await store.count(packTables.rangeTombstone.range(history.group.id))).toBeGreaterThan(0);
  expect(await newestRecordTime(momentOf(store))).toBeGreaterThan(0);
  const text = await backupText(momentOf(store), { contents });
  const { header } = await verifyDeep({ open: () => chunksOf(text), scratch: await temporaryFolder() });
  // Releases that know no packed side rows refuse this schema.
  expect(header.schema).toBeGreaterThan(5);
  const copy = await restoredCopy(packed);
  expect(await exportOf(copy)).toBe(await exportOf(packed));
  const { revision } = await copy.store.read([]);
  expect((await sideRows(copy)).filter((row) => row.revision > revision)).toEqual([]);
  expect(await auditGroups(await unpackedCopy(copy))).toEqual([]);
});

it('a large import whose rows are packed between its commits can be resumed', async () => {
  const text = await exportOf((await changedAfterPacking()).packed);
  const data = await emptyData();
  const { store, contents } = data;
  const { packer } = (await startChat({ store, ...packing(contents) })).chat;
  let interruptions = 0;
  const watched = storeOver(store, {
    async commit(commit) {
      const result = await store.commit(commit);
      const before = await countSideRows(store);
      await packer.survey();
      if ((await countSideRows(store)) < before && (interruptions += 1) === 1) throw new Error('interrupted');
      return result;
    },
  });
  const options = { large: 0, width: 2, contents };
  await expect(importText(watched, text, options)).rejects.toThrow('interrupted');
  await importText(watched, text, options);
  expect(bodyOf(await exportOf(data))).toEqual(bodyOf(text));
  expect(await auditChanges(await unpackedCopy(data))).toEqual([]);
});

it('a later import from another service finds packed rows, and adds to them', async () => {
  const teamWith = async (isLater: boolean): Promise<string> =>
    folderOf(
      slackTeam({
        'deck/2020-09-13.json': [
          said(1, 'UI', isLater ? 'ahoy!' : 'ahoy', {
            ...(isLater && { edited: { ts: ts(50) } }),
            reactions: [{ name: 'tada', users: isLater ? ['UJ', 'UK'] : ['UJ'] }],
            files: ['F1', 'F2'].map((id) => ({ id, name: 'chart.txt' })),
          }),
          said(2, 'UJ', 'reply', { thread_ts: ts(1) }),
          ...Array.from({ length: 12 }, (_, i) => said(3 + i, 'UK', 'filler')),
          ...(isLater ? [said(40, 'UK', 'late reply', { thread_ts: ts(1) })] : []),
        ],
        '__uploads/F1/chart.txt': 'first',
        ...(isLater && { '__uploads/F2/chart.txt': 'second' }),
      }),
    );
  const twins = await PackTwins.start(1);
  for (const isLater of [false, true]) {
    const path = await teamWith(isLater);
    const added = await twins.perform('import', async (chat) => {
      const report = await move(chat, path);
      return [total(report, 'reactions', 'added'), total(report, 'files', 'added')];
    });
    expect(added).toEqual([1, 1]);
    await twins.pack();
    expect(await countSideRows(twins.packed.store)).toBeLessThan(await countSideRows(twins.plain.store));
    await twins.compare([]);
  }
});

it('a file stays while a packed message or a legal hold has it, and while its pack cannot be read', async () => {
  const data = await emptyData();
  const { chat, join, store } = await startChat({ store: data.store, ...packing(data.contents) });
  const ann = await join('ann');
  const old = new ThreadCalls(chat, ann, await newGroup(chat, ann, []));
  const recent = new ThreadCalls(chat, ann, await newGroup(chat, ann, []));
  const send = async (to: ThreadCalls) => to.send('', { fileIds: [(await uploadTo(chat, ann)).id] });
  const [kept, deleted, held] = [await send(old), await send(old), await send(old)];
  await sendMany(chat, [ann], old.id, 12);
  await chat.packer.survey();
  expect([await countSideRows(store), await collect(data)]).toEqual([0, 0]);

  await old.delete([deleted.seq]);
  for (const code of ['UNAVAILABLE', 'MISSING'] as const) {
    const read = (): never => {
      throw new BlobError(code, 'the bucket fails');
    };
    await recent.delete([(await send(recent)).seq]);
    expect(await collect(data, { read })).toBe(1);
  }
  expect(await collect(data)).toBe(1);

  await chat.holds.begin(operator, { username: 'ann' });
  await old.delete([held.seq]);
  await chat.packer.survey();
  expect(await collect(data)).toBe(0);
  await chat.holds.end(operator, { username: 'ann' });
  expect(await collect(data)).toBe(1);
  const open = async (message: typeof kept) =>
    chat.files.open(ann, { fileId: message.files?.[0]?.id ?? '', message });
  await open(kept);
  await expect(open(held)).rejects.toMatchObject({ reason: 'FILE_NOT_FOUND' });
  await chat.groups.delete(ann, old.id);
  expect([await collect(data), await store.count(partitions.file.all())]).toEqual([1, 0]);
});

it.each(['index', 'file'])(
  'a recovery leaves rows that agree if a lost pack had its threads in its %s',
  async (place) => {
    const twins = await changedAfterPacking();
    const { packed, history } = twins;
    const { store, contents } = packed;
    for (const { id } of history.rooms) {
      await contents.remove((await readPacks(store, id)).packs.flatMap(chunksOfPack).map(({ name }) => name));
      const key = packTables.index.key(id, 'seq', 0);
      const { record } = (await readRow(store, packTables.index.at(id, 'seq', 0))) ?? expect.fail();
      const value = packTables.index.encode({ ...record, blocks: pack([]) });
      if (place === 'file') await store.commit({ checks: [], writes: [{ type: 'put', key, value }] });
    }
    const survivor = { moment: momentOf(store), blobs: contents };
    const { lostMessages } = await takeInventory(survivor);
    const { moment, blobs } = await replaceLostPacks(survivor, lostMessages);
    const recovered = await emptyData();
    await restoreText(recovered.store, await backupText(moment, { contents: blobs }), {
      contents: recovered.contents,
      finish: () => repairLostRows(recovered.store, recovered.contents, lostMessages),
    });

    const rowsOf = async (data: Data, kinds: readonly string[]): Promise<string[]> =>
      (await sideRows(data))
        .map(({ key }) => decodeKey(key))
        .filter((parts) => kinds.includes(String(parts[2])))
        .map(String);
    const ofThreads = ['t', 'tr', 'ta', 'tf', 'tw'];
    if (place === 'index')
      expect(await rowsOf(recovered, ofThreads)).toEqual(await rowsOf(twins.plain, ofThreads));
    expect(await auditChanges(await unpackedCopy(recovered))).toEqual([]);
    expect(await collect(recovered)).toBe(0);
    // An import derives the indexes from the messages.
    const imported = await emptyData();
    await importText(imported.store, await exportOf(recovered));
    const derived = [...ofThreads, 'o', 'a'];
    expect(await rowsOf(recovered, derived)).toEqual(await rowsOf(imported, derived));

    await twins.restart(() => restoredCopy(recovered));
    await twins.run(80);
    await twins.compare([history.owner]);
    await importText((await emptyData()).store, await exportOf(twins.packed));
  },
);
