import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseManifestPath } from '../../data/repository/layout.js';
import { programName } from '../../platform/text/program-name.js';
import { shellWord } from '../../platform/text/shell-word.js';
import type { DamagedDatabase } from '../../storage/lmdb/damaged-database.js';
import { snapshotsFolder, targetName } from '../../config/backup-config.js';
import type { Config } from '../../config/config.js';

/** Tells how to get a single server back. Does not look into the backup target, which may hang. */
export function restoreAdvice({ serverData, backup }: Config, { isReadable }: DamagedDatabase): string {
  const snapshots = dailySnapshotsIn(serverData);
  const unconfigured = snapshots.length > 0 ? `OTHER_FOLDER/${snapshotsFolder}` : 'BACKUP';
  const source = backup ? shellWord(targetName(backup)) : unconfigured;
  const command = `"${programName()} restore ${source} CONFIG.json${backup ? ' --identity KEY_FILE' : ''}"`;
  // A service manager that restarts the server would start an empty one as soon as the folder is empty.
  const steps = `Stop the server and check its disk. Move everything in ${serverData} to another folder, then run ${command}`;
  const newest = backup ? ' to restore the latest scheduled backup' : '';
  const daily =
    snapshots.length > 0
      ? ` ${join(serverData, snapshotsFolder)} has these daily snapshots: ${snapshots.join(', ')}.`
      : '';
  const salvage = isReadable
    ? ` If you would rather keep the latest data, including the damaged records, run "${programName()} backup --salvage" first and restore that backup.`
    : '';
  return `${steps}${newest}.${daily}${salvage} See "Damaged database" in docs/admin/storage.md.`;
}

function dailySnapshotsIn(folder: string): string[] {
  try {
    const files = readdirSync(join(folder, snapshotsFolder, 'snapshots'));
    const manifests = files.flatMap((file) => parseManifestPath(`snapshots/${file}`) ?? []);
    return manifests.flatMap(({ name, isPartial }) => (isPartial ? [] : [name])).sort();
  } catch {
    return [];
  }
}
