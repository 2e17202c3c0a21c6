import { join } from 'node:path';
import type { Logger } from 'pino';
import { newestSchema } from '../../chat/store-access/schema.js';
import { writeBackup } from '../../data/backup/write-backup.js';
import type { MissingContent } from '../../data/store-io/missing-content.js';
import { TransferError } from '../../data/store-io/transfer-error.js';
import { replaceFile } from '../../platform/folder/replace-file.js';
import { errorMessage } from '../../platform/text/error-message.js';
import { withPeriod } from '../../platform/text/with-period.js';
import type { Store } from '../../storage/kv/store.js';
import { withBlobs } from '../../node/blobs/with-blobs.js';
import type { Config } from '../../config/config.js';
import { StartError } from '../../process/start-error.js';
import { version } from '../../process/version.js';
import { wait } from './export-import.js';

/** Shorter than usual, because the start waits for a bucket that is down. */
const timeouts = { deadline: 2_000, timeout: 5_000 };

/**
 * Backs up a single server's data into its folder before its schema is raised, because older programs can't
 * read it after that. `store` must not change meanwhile. `missing`: accepts lost packs, and gets them.
 * Returns the path. Throws StartError.
 */
export async function backUpBeforeUpgrade(
  store: Pick<Store, 'read' | 'count'>,
  config: Config,
  logger: Pick<Logger, 'info'>,
  missing?: MissingContent,
): Promise<string> {
  const { serverData: folder } = config;
  const path = join(folder, `before-schema-${newestSchema}.backup`);
  logger.info({ backup: path }, 'backing up the data before upgrading it');
  try {
    await replaceFile(path, async (file) => {
      const write = async (text: string) => {
        await file.writeFile(text);
      };
      const moment = {
        read: store.read.bind(store),
        count: store.count.bind(store),
        close: async () => Promise.resolve(),
      };
      // Files can be far larger than the data, and an upgrade does not change them.
      const settings = { program: version, now: Date.now, wait, write, withoutFiles: true };
      await withBlobs(
        config,
        store,
        async (contents) => writeBackup(moment, { ...settings, contents, ...(missing && { missing }) }),
        timeouts,
      );
    });
    return path;
  } catch (cause) {
    // The previous version can't restore a backup that lacks a pack, so giving up the way back is the operator's decision.
    const isLost = cause instanceof TransferError && cause.code === 'PACK_MISSING';
    const advice = isLost
      ? 'If these messages are lost for good, run "holdfast upgrade finalize --allow-missing" to upgrade without them.'
      : 'Fix this, then try again.';
    throw new StartError(
      `the data needs an upgrade, but could not be backed up to ${path} first: ${withPeriod(errorMessage(cause))} ${advice}`,
      { cause },
    );
  }
}
