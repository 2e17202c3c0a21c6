import { randomBytes } from 'node:crypto';
import { join as joinPath } from 'node:path';
import { expect, it } from 'vitest';
import { readIncarnation } from '../../src/chat/store-access/incarnation.js';
import { checkBackup } from '../../src/data/backup/read-backup.js';
import { exportStore } from '../../src/data/export/write/export-store.js';
import { writeExport } from '../../src/data/export/write/write-export.js';
import { provideBackupSecret } from '../../src/data/repository/backup-secret.js';
import { manifestNames } from '../../src/data/repository/list-snapshots.js';
import { readSnapshot } from '../../src/data/repository/read-snapshot.js';
import { rotate } from '../../src/data/repository/rotate.js';
import { verifyDeep } from '../../src/data/repository/verify-deep.js';
import { writeSnapshot } from '../../src/data/repository/write-snapshot.js';
import { MissingContent } from '../../src/data/store-io/missing-content.js';
import { applyBackup } from '../../src/operations/backup/apply-backup.js';
import { lostText } from '../../src/operations/backup/lost-packs.js';
import { backUpBeforeUpgrade } from '../../src/operations/backup/upgrade-backup.js';
import { ConfigFile } from '../../src/config/config-file.js';
import { parseConfig } from '../../src/config/config.js';
import { finalizeUpgrade } from '../../src/operations/upgrade/finalize-upgrade.js';
import { chunksOf as chunksOfPack } from '../../src/chat/packs/pack-tables.js';
import { DiskBlobs } from '../../src/storage/blobs/disk-blobs.js';
import { backupText, storeInFolder } from '../testkit/data/backup.js';
import { MemoryTarget, identity, recipient } from '../testkit/data/repository.js';
import { chunksOf, importText, noWait, openStore } from '../testkit/data/transfer.js';
import { MemoryContents, newGroup, packing, sendMany } from '../testkit/domain/packs.js';
import { silentLogger, startChat } from '../testkit/domain/test-chat.js';
import { itLong } from '../testkit/runner/how-often.js';
import { tables } from '../../src/chat/tables/tables.js';
import { readPacks } from '../../src/chat/packs/conversation-packs.js';
import { day } from '../../src/platform/time/durations.js';

/** Two channels with a pack each. */
async function start() {
  const [{ store, folder }, contents, target] = [
    await storeInFolder(),
    new MemoryContents(),
    new MemoryTarget(),
  ];
  const { chat, join } = await startChat({ store, ...packing(contents) });
  const [ann] = [await join('ann'), await join('ben')];
  const [id, other] = [await newGroup(chat, ann, ['ben']), await newGroup(chat, ann, ['ben'])];
  const grow = async (conversationId: string) => {
    await sendMany(chat, [ann], conversationId, 70);
    await chat.packer.survey();
  };
  for (const one of [id, other]) await grow(one);
  await provideBackupSecret(store);
  const incarnation = await readIncarnation({ store, random: randomBytes });
  let time = Date.now();
  const now = () => time;
  const backUp = async () => {
    time += day;
    const written = await writeSnapshot(store, {
      target,
      recipients: [recipient],
      contents,
      program: 'test',
      now,
      wait: noWait,
    });
    await rotate(target, { incarnation, retention: {}, now });
    return written;
  };
  /** Returns the number of the last lost message. */
  const lose = async () => {
    const { packs } = await readPacks(store, id);
    await contents.remove(packs.flatMap(chunksOfPack).map(({ name }) => name));
    return packs.at(-1)?.last ?? 0;
  };
  return { chat, store, folder, contents, target, id, other, grow, backUp, lose };
}

it('a lost pack that the last snapshot has is not missed', async () => {
  const { backUp, lose } = await start();
  await backUp();
  await lose();
  const { snapshot, missing } = await backUp();
  expect([snapshot.counts.unreadable, missing.lines]).toEqual([undefined, []]);
});

it('backups go on without a lost pack, name it, keep the one from before, and can be restored', async () => {
  const { store, contents, target, id, other, grow, backUp, lose } = await start();
  const before = await backUp();
  await grow(id);
  const last = await lose();
  const lines = [`messages 1 to ${last} of conversation ${id}`];
  await backUp();
  const { snapshot, missing } = await backUp();
  expect([snapshot.counts.unreadable, missing.lines]).toEqual([1, lines]);
  expect(await manifestNames(target)).toEqual([before.snapshot.name, snapshot.name]);
  const file = await backupText(store, { contents, missing: new MissingContent() });
  expect((await checkBackup(chunksOf(file))).missing.lines).toEqual(lines);

  const open = () => readSnapshot(target, snapshot.name, [identity]);
  const checked = await verifyDeep({ open });
  const { store: restored, folder } = await storeInFolder();
  const config = parseConfig(ConfigFile.parse('test', JSON.stringify({ server_data: folder })), {});
  const interrupt = async () => Promise.reject(new Error('interrupted'));
  await expect(applyBackup(restored, config, { open, checked, finish: interrupt })).rejects.toThrow(
    'interrupted',
  );
  await applyBackup(restored, config, { open, checked });
  const disk = await DiskBlobs.open(joinPath(folder, 'files'), { beside: true });
  let text = '';
  const exported = exportStore(restored, { now: () => 0, wait: noWait, contents: disk });
  await writeExport(exported, async (part) => Promise.resolve(void (text += part)));
  const placeholders = text.split('\n').filter((line) => line.includes(lostText));
  expect(placeholders.length).toBeGreaterThan(100);
  expect(placeholders.filter((line) => line.includes(other))).toEqual([]);
  await importText(await openStore(), text);
});

itLong('a single server that has lost packs does not upgrade by itself, but can be finalized', async () => {
  // The packs are only in memory, so the server's folder has none.
  const { chat, store, folder } = await start();
  await chat.close();
  const value = tables.schema.encode({ version: 6 });
  await store.commit({ checks: [], writes: [{ type: 'put', key: tables.schema.key(), value }] });
  const config = parseConfig(ConfigFile.parse('test', JSON.stringify({ server_data: folder })), {});
  await expect(backUpBeforeUpgrade(store, config, silentLogger)).rejects.toThrow('holdfast upgrade finalize');
  await store.close();
  const lost = expect.stringMatching(/^messages 1 to/) as string;
  await expect(finalizeUpgrade(config)).rejects.toThrow('--allow-missing');
  expect(await finalizeUpgrade(config, { allowsMissing: true })).toMatchObject({
    changed: true,
    missing: [lost, lost],
  });
});
