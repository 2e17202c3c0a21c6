import { DamagedDatabase } from '../../../storage/lmdb/damaged-database.js';
import { DataFolder } from '../../../storage/lmdb/data-folder.js';
import { restoreAdvice } from '../../backup/restore-advice.js';
import type { Config } from '../../config/config.js';
import { failure } from '../finding.js';
import type { Finding } from '../finding.js';

/** Whether damage keeps a stopped single server from starting. Other checks report a folder that cannot be read. */
export async function checkDatabase(config: Config): Promise<Finding[]> {
  const error = await DataFolder.check(config.serverData).catch((cause: unknown) => cause);
  if (!(error instanceof DamagedDatabase)) return [];
  const message = `The server cannot start because ${error.finding}.`;
  return [failure('DATABASE_DAMAGED', message, restoreAdvice(config, error))];
}
