import { keys } from '../../chat/store-keys/keys.js';
import type { BackupTrailer } from '../../data/backup/backup-line.js';
import { checkBackup } from '../../data/backup/read-backup.js';
import type { CheckedBackup } from '../../data/backup/read-backup.js';
import { writeBackup } from '../../data/backup/write-backup.js';
import { estimateLines } from '../../data/export/write/export-store.js';
import type { FillOutcome } from '../../data/store-io/fill-store.js';
import { withBlobs } from '../blobs/with-blobs.js';
import { readConfig } from '../config/config.js';
import { readLocalConfig } from '../config/local-config.js';
import { withDataSource } from '../operator/data-source.js';
import { openStore } from '../operator/open-store.js';
import { version } from '../process/version.js';
import { applyBackup } from './apply-backup.js';
import { exitStatusOf, wait } from './export-import.js';
import type { TransferOptions } from './export-import.js';

export { exitStatusOf };

/** Writes a backup of a server's data at one moment, whether or not the server runs. */
export async function backUpData(
  options: TransferOptions & {
    readonly write: (text: string) => Promise<void>;
    /** Called with the approximate progress, from 0 to 1. */
    readonly onProgress: (part: number) => void;
  },
): Promise<BackupTrailer> {
  const { write, signal, onProgress } = options;
  const config = readLocalConfig(options);
  return withDataSource(config, options, async ({ moment, contents, now }) => {
    // The records of users are read twice.
    const total = (await estimateLines(moment)) + (await moment.count(keys.users()));
    let entries = 0;
    const onEntries = (more: number) => {
      entries += more;
      onProgress(Math.min(entries / total, 1));
    };
    return writeBackup(moment, { program: version, now, wait, write, signal, onEntries, contents });
  });
}

/** Reads a backup to its end. Throws TransferError if it is damaged or incomplete. */
export async function verifyBackup(open: () => AsyncIterable<Uint8Array>): Promise<CheckedBackup> {
  return checkBackup(open());
}

/**
 * Checks a backup, then restores it into an empty server. `open` reads it from its start and is called twice;
 * `onChecked` is called before the second time.
 */
export async function restoreData(
  options: TransferOptions & {
    readonly open: () => AsyncIterable<Uint8Array>;
    readonly withoutSessions: boolean;
    readonly onChecked: () => void;
  },
): Promise<FillOutcome & { readonly checked: CheckedBackup }> {
  const config = readConfig(options.configPath, options.env, options.nodeId);
  const { open, signal, withoutSessions } = options;
  const checked = await checkBackup(open());
  signal.throwIfAborted();
  options.onChecked();
  const store = await openStore(config);
  try {
    const outcome = await applyBackup(store, config, { open, checked, withoutSessions, signal });
    return { checked, ...outcome };
  } finally {
    await store.close();
  }
}
