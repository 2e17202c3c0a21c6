import { DamagedDatabase } from '../../../storage/lmdb/damaged-database.js';
import { DataFolder } from '../../../storage/lmdb/data-folder.js';
import { restoreAdvice } from '../../backup/restore-advice.js';
import type { Config } from '../../../config/config.js';
import { recordDamaged } from '../../../node/repair/repair-conditions.js';
import { failure, type Finding } from '../finding.js';

/** Whether a stopped single server's database is damaged. Other checks report a folder that cannot be read. */
export async function checkDatabase(config: Config): Promise<Finding[]> {
  try {
    if (!(await DataFolder.check(config.serverData)).damagedKeys) return [];
    const { message, remedy } = recordDamaged('', true);
    return [failure('DATABASE_DAMAGED', message, remedy)];
  } catch (error) {
    if (!(error instanceof DamagedDatabase)) return [];
    const message = `The server cannot start because ${error.finding}.`;
    return [failure('DATABASE_DAMAGED', message, restoreAdvice(config, error))];
  }
}
