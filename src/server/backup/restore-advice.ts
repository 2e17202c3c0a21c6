import { programName } from '../../platform/text/program-name.js';
import { shellWord } from '../../platform/text/shell-word.js';
import type { DamagedDatabase } from '../../storage/lmdb/damaged-database.js';
import { targetName } from '../config/backup-config.js';
import type { Config } from '../config/config.js';

/** Tells how to get a single server back. Does not look into the backup target, which may hang. */
export function restoreAdvice({ serverData, backup }: Config, { isReadable }: DamagedDatabase): string {
  const source = backup ? shellWord(targetName(backup)) : 'BACKUP';
  const command = `"${programName()} restore ${source} CONFIG.json${backup ? ' --identity KEY_FILE' : ''}"`;
  // A service manager that restarts the server would start an empty one as soon as the folder is empty.
  const steps = `Stop the server and check its disk. Move everything in ${serverData} to another folder, then run ${command}`;
  const newest = backup ? ' to restore the latest scheduled backup' : '';
  const salvage = isReadable
    ? ` If you would rather keep the latest data, including the damaged records, run "${programName()} backup" first and restore that backup.`
    : '';
  return `${steps}${newest}.${salvage} See "Damaged database" in docs/admin/storage.md.`;
}
