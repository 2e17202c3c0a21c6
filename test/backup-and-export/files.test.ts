import { randomBytes } from 'node:crypto';
import { expect, it } from 'vitest';
import type { Caller, Target } from '../../src/chat/context/types.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { checkBackup } from '../../src/data/backup/read-backup.js';
import { exportStore } from '../../src/data/export/write/export-store.js';
import { writeExport } from '../../src/data/export/write/write-export.js';
import type { Chat } from '../../src/features/create-chat.js';
import { MissingContent } from '../../src/data/store-io/missing-content.js';
import { BlobError } from '../../src/storage/blobs/blob-store.js';
import { LmdbMoment } from '../../src/storage/lmdb/lmdb-moment.js';
import { backupText, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { chunksOf, importText, noWait, openStore } from '../testkit/data/transfer.js';
import { bytesOf, filesOnDisk, uploadTo } from '../testkit/domain/files.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { login, startChat } from '../testkit/domain/test-chat.js';
import { momentOf } from '../testkit/models/pack-twins.js';

it('a backup has the content of files, and says what could not be read', async () => {
  const { store, folder } = await storeInFolder();
  const files = await filesOnDisk();
  const { chat, join } = await startChat({ store, files });
  const [ann, ben] = [await join('ann'), await join('ben')];
  const content = randomBytes(700_000);
  const [kept, lost] = [await uploadTo(chat, ann, content), await uploadTo(chat, ann)];
  const { conversationId, seq } = await chat.messages.send(ann, {
    target: { username: 'ben' },
    text: '',
    clientMessageId: 'm',
    knownSeq: undefined,
    fileIds: [kept.id, lost.id],
  });
  for await (const { name } of files.contents.list())
    if (name.startsWith(lost.id)) await files.contents.remove([name]);
  const moment = await LmdbMoment.open(folder);
  const text = await backupText(moment, { contents: files.contents });
  // A bucket that is down has not lost anything.
  const contents = {
    read: () => {
      throw new BlobError('UNAVAILABLE', 'the bucket cannot be used now');
    },
  };
  const unreachable = { code: 'FILES_UNREACHABLE' };
  await expect(backupText(moment, { contents })).rejects.toMatchObject(unreachable);
  const lines = exportStore(moment, { now: () => 0, wait: noWait, contents });
  await expect(writeExport(lines, async () => Promise.resolve())).rejects.toMatchObject(unreachable);
  await moment.close();
  const { header, trailer } = await checkBackup(chunksOf(text, 100_000));
  expect([header.version, trailer.counts]).toMatchObject([3, { files: 2, unreadable: 1 }]);

  const [copy, other] = [await storeInFolder(), await filesOnDisk()];
  await restoreText(copy.store, text, { contents: other.contents });
  const restored = await startChat({ store: copy.store, files: other });
  const message = { conversationId, seq };
  const { read } = await restored.chat.files.open(ben, { fileId: kept.id, message });
  expect(content.equals(await bytesOf(read(0, content.length)))).toBe(true);
  const gone = await restored.chat.files.open(ben, { fileId: lost.id, message });
  await expect(bytesOf(gone.read(0, 10))).rejects.toMatchObject({ reason: 'FILES_UNAVAILABLE' });

  // A changed byte in the content of a file is found.
  const at = text.indexOf('\n"') + 1_000;
  const damaged = `${text.slice(0, at)}${text[at] === 'A' ? 'B' : 'A'}${text.slice(at + 1)}`;
  await expect(checkBackup(chunksOf(damaged, 100_000))).rejects.toMatchObject({ code: 'DAMAGED' });
});

it('a backup without the content of files can be read, even if it may lack packs', async () => {
  const files = await filesOnDisk();
  const { chat, store, join } = await startChat({ files });
  await uploadTo(chat, await join('ann'));
  const options = { contents: files.contents, withoutFiles: true, missing: new MissingContent() };
  const { trailer } = await checkBackup(chunksOf(await backupText(momentOf(store), options)));
  expect(trailer.counts).toMatchObject({ files: 1 });
});

it('an export has files with their messages, and an import brings all of it into another server', async () => {
  const { store } = await storeInFolder();
  const files = await filesOnDisk();
  const { chat, join } = await startChat({ store, files });
  const [ann, ben] = [await join('ann'), await join('ben')];
  const content = randomBytes(9_000_000);
  const [photo, empty] = [
    await uploadTo(chat, ann, content),
    await uploadTo(chat, ann, Buffer.alloc(0), 'e'),
  ];
  await uploadTo(chat, ann);
  const { id: group } = await chat.groups.create(ann, groupOf({ handle: 'ops', usernames: ['ben'] }));
  const send = async (target: Target, fileIds: readonly string[]) =>
    chat.messages.send(ann, {
      target,
      text: '',
      clientMessageId: fileIds.join(),
      knownSeq: undefined,
      fileIds,
    });
  const { conversationId } = await send({ username: 'ben' }, [photo.id, empty.id]);
  const inGroup = await send({ conversationId: group }, [photo.id]);
  const read = async (from: Chat, reader: Caller, message: { conversationId: string; seq: number }) => {
    const opened = await from.files.open(reader, { fileId: photo.id, message });
    return content.equals(await bytesOf(opened.read(0, content.length)));
  };
  const lines = exportStore(store, { now: () => 1_700_000_000_000, wait: noWait, contents: files.contents });
  const parts: string[] = [];
  await writeExport(lines, async (text) => {
    parts.push(text);
    return Promise.resolve();
  });
  const [copy, other] = [await openStore(), await filesOnDisk()];
  await importText(copy, parts.join(''), { contents: other.contents });
  const imported = await startChat({ store: copy, files: other });
  const again = await login(imported.chat, 'ben');
  expect(await read(imported.chat, again, { conversationId, seq: 1 })).toBe(true);
  expect(await read(imported.chat, again, { conversationId: group, seq: inGroup.seq })).toBe(true);
  const page = { conversationId, pageSize: 0, pageToken: '' };
  expect((await imported.chat.files.list(again, page)).items).toEqual(
    (await chat.files.list(ben, page)).items,
  );
  expect(await copy.count(partitions.file.all())).toBe(7);
});
