import { randomBytes } from 'node:crypto';
import { onTestFinished } from 'vitest';
import { raiseSchema } from '../../../src/chat/store-access/schema.js';
import { checkBackup } from '../../../src/data/backup/read-backup.js';
import { restoreStore, type RestoreOptions } from '../../../src/data/backup/restore-store.js';
import { writeBackup, type BackupOptions } from '../../../src/data/backup/write-backup.js';
import type { FillOutcome } from '../../../src/data/store-io/fill-store.js';
import type { Moment } from '../../../src/storage/kv/moment.js';
import type { Store } from '../../../src/storage/kv/store.js';
import { LmdbMoment } from '../../../src/storage/lmdb/lmdb-moment.js';
import { LmdbStore } from '../../../src/storage/lmdb/lmdb-store.js';
import { temporaryFolder } from '../temporary-folder.js';
import { chunksOf, noWait } from './transfer.js';

/** A store with the newest schema, and the folder that it is in; it is closed with its test. */
export async function storeInFolder(): Promise<{ readonly store: Store; readonly folder: string }> {
  const folder = await temporaryFolder();
  const store = await LmdbStore.open({ folder });
  onTestFinished(() => store.close());
  await raiseSchema(store);
  return { store, folder };
}

export async function backupText(
  moment: Moment,
  options: Partial<Pick<BackupOptions, 'pageSize' | 'contents' | 'withoutFiles' | 'missing'>> = {},
): Promise<string> {
  let text = '';
  const write = (part: string) => {
    text += part;
    return Promise.resolve();
  };
  const settings = { program: 'test', now: () => 1_700_000_000_000, wait: noWait, write, ...options };
  await writeBackup(moment, settings);
  return text;
}

/** Of a store in a folder that is open in this process. */
export async function backupOf(folder: string): Promise<string> {
  const moment = await LmdbMoment.open(folder);
  try {
    return await backupText(moment);
  } finally {
    await moment.close();
  }
}

export async function restoreText(
  store: Store,
  text: string,
  options: Partial<RestoreOptions> = {},
): Promise<FillOutcome> {
  const open = () => chunksOf(text);
  const random = (count: number) => randomBytes(count);
  const checked = await checkBackup(open());
  return restoreStore(store, { open, checked, random, wait: noWait, ...options });
}
