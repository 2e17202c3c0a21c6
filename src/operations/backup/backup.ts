import { partitions } from '../../chat/tables/partitions.js';
import type { BackupTrailer } from '../../data/backup/backup-line.js';
import { writeBackup } from '../../data/backup/write-backup.js';
import { estimateLines } from '../../data/export/write/export-store.js';
import { MissingContent } from '../../data/store-io/missing-content.js';
import { readLocalConfig } from '../../config/local-config.js';
import { withDataSource } from '../operator/data-source.js';
import { version } from '../../process/version.js';
import { exitStatusOf, wait, type TransferOptions } from './export-import.js';

export { restoreData } from './restore-data.js';
export { exitStatusOf };

/** Writes a backup of a server's data at one moment, whether or not the server runs. */
export async function backUpData(
  options: TransferOptions & {
    /** Also copies records that don't match their checksums. */
    readonly salvage?: boolean;
    readonly write: (text: string) => Promise<void>;
    /** Called with the approximate progress, from 0 to 1. */
    readonly onProgress: (part: number) => void;
  },
): Promise<BackupTrailer> {
  const { write, signal, onProgress } = options;
  const config = readLocalConfig(options);
  return withDataSource(config, options, async ({ moment, contents, now }) => {
    // Everything else is still worth a backup. The backup itself says what it lacks.
    const missing = new MissingContent();
    // The records of users are read twice.
    const total = (await estimateLines(moment)) + (await moment.count(partitions.user.all()));
    let entries = 0;
    const onEntries = (more: number) => {
      entries += more;
      onProgress(Math.min(entries / total, 1));
    };
    return writeBackup(moment, { program: version, now, wait, write, signal, onEntries, contents, missing });
  });
}
