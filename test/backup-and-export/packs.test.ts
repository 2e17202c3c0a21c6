import { expect, it } from 'vitest';
import { readMessages } from '../../src/chat/message-log/message-log.js';
import { PackFiles } from '../../src/chat/packs/pack-files.js';
import { PackedReader } from '../../src/chat/packs/packed-reader.js';
import { checkBackup } from '../../src/data/backup/read-backup.js';
import { exportStore } from '../../src/data/export/write/export-store.js';
import { writeExport } from '../../src/data/export/write/write-export.js';
import type { Chat } from '../../src/features/create-chat.js';
import { BlobError } from '../../src/storage/blobs/blob-store.js';
import type { Store } from '../../src/storage/kv/store.js';
import { LmdbMoment } from '../../src/storage/lmdb/lmdb-moment.js';
import { backupText, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { bodyOf, chunksOf, importText, noWait, openStore } from '../testkit/data/transfer.js';
import { MemoryContents, historyOf, inStore, newGroup, packing, sendMany } from '../testkit/domain/packs.js';
import { Subscriber, say, startChat } from '../testkit/domain/test-chat.js';
import { storeOver } from '../testkit/store/store-over.js';

async function start() {
  const [{ store, folder }, contents] = [await storeInFolder(), new MemoryContents()];
  const { chat, join } = await startChat({ store, ...packing(contents) });
  const [ann, ben] = [await join('ann'), await join('ben')];
  const ids = [(await say(chat, ann, 'ben', 'hello')).conversationId, await newGroup(chat, ann, ['ben'])];
  const remove = async (seq: number) => {
    for (const conversationId of ids)
      await chat.messages.delete(ann, { conversationId, seqs: [seq], forEveryone: true });
  };
  // More commits than a restore needs.
  for (let i = 0; i < 35; i += 1) for (const id of ids) await sendMany(chat, [ann], id, 2);
  await remove(5);
  const histories = async (of: Chat) => Promise.all(ids.map(async (id) => historyOf(of, ben, id)));
  return { store, folder, contents, chat, ann, ben, ids, remove, histories };
}

async function exportOf(
  moment: Pick<Store, 'read'>,
  contents: MemoryContents,
  pageSize = 500,
): Promise<string> {
  const parts: string[] = [];
  const lines = exportStore(moment, { now: () => 0, wait: noWait, contents, pageSize });
  await writeExport(lines, async (part) => Promise.resolve(void parts.push(part)));
  return parts.join('');
}

it('an export is the same with and without packs, also if they are rewritten meanwhile', async () => {
  const { store, folder, contents, chat, remove } = await start();
  const before = await exportOf(store, contents);
  await chat.packer.survey();
  const moment = await LmdbMoment.open(folder);
  await remove(6);
  await chat.packer.survey();
  expect(await exportOf(moment, contents)).toBe(before);
  expect(await exportOf(moment, contents, 7)).toBe(before);
  await expect(exportOf(moment, new MemoryContents())).rejects.toMatchObject({ code: 'PACK_MISSING' });
  await moment.close();
});

it('a backup has the packs of its moment, and a restore keeps them packed', async () => {
  const { folder, contents, chat, ann, ben, ids, remove, histories } = await start();
  await chat.packer.survey();
  await remove(6);
  const before = await histories(chat);
  const moment = await LmdbMoment.open(folder);
  await remove(7);
  await chat.packer.survey();
  const text = await backupText(moment, { contents });
  await expect(backupText(moment, { contents: new MemoryContents() })).rejects.toMatchObject({
    code: 'PACK_MISSING',
  });
  const away = Object.assign(new MemoryContents(), {
    read: () => {
      throw new BlobError('UNAVAILABLE', 'the bucket does not answer');
    },
  });
  await expect(backupText(moment, { contents: away })).rejects.toMatchObject({ code: 'FILES_UNREACHABLE' });
  await moment.close();
  expect((await checkBackup(chunksOf(text))).trailer.counts.messages).toBe(before.flat().length);

  const [{ store }, copies] = [await storeInFolder(), new MemoryContents()];
  await restoreText(store, text, { contents: copies });
  const restored = (await startChat({ store, ...packing(copies) })).chat;
  expect(await histories(restored)).toEqual(before);
  for (const id of ids) expect(await inStore(store, id)).toBeLessThan(9);
  // Message 5 was deleted before it was packed, so its record has a revision, too.
  const stretches = ids.map((id) => ({ id, from: 4, to: 6 }));
  const { messages } = await readMessages(new PackedReader(store, new PackFiles(copies)), stretches);
  expect(messages.flat().flatMap(({ revision, appended }) => [revision, appended])).toEqual(Array(8).fill(0));
  await restored.packer.survey();
  expect(await histories(restored)).toEqual(before);

  // The new store counts its revisions from the beginning. No packed message may seem newer than it is.
  const { resumeToken } = await new Subscriber(restored, ben).caughtUp();
  await say(restored, ann, 'ben', 'new');
  const resumed = new Subscriber(restored, ben, { resumeToken });
  await resumed.message('new');
  expect(resumed.texts()).toEqual(['new']);
});

it('a large import is packed while it runs, also if it is interrupted; a restore is not', async () => {
  const source = await start();
  const text = await exportOf(source.store, source.contents);
  const moment = await LmdbMoment.open(source.folder);
  const backup = await backupText(moment);
  await moment.close();
  for (const isImport of [true, false]) {
    const [store, contents] = [await openStore(), new MemoryContents()];
    const { packer } = (await startChat({ store, ...packing(contents) })).chat;
    const isPacked = () => contents.pieces.size > 0;
    let interrupted = false;
    const watched = storeOver(store, {
      async commit(commit) {
        const isLast = commit.writes.some(
          (write) => write.type === 'put' && Buffer.from(write.value).includes('done'),
        );
        if (isLast) expect(isPacked()).toBe(isImport);
        const result = await store.commit(commit);
        if (!isLast) await packer.survey();
        if (interrupted || !isPacked()) return result;
        interrupted = true;
        throw new Error('interrupted');
      },
    });
    if (!isImport) await restoreText(watched, backup, { width: 1 });
    else {
      await expect(importText(watched, text, { large: 0, width: 2 })).rejects.toThrow('interrupted');
      await importText(watched, text, { large: 0, width: 2 });
    }
    expect(bodyOf(await exportOf(store, contents))).toEqual(bodyOf(text));
  }
});
