import { randomBytes } from 'node:crypto';
import { createReadStream, existsSync } from 'node:fs';
import type { Logger } from 'pino';
import { checkBackup } from '../../data/backup/read-backup.js';
import { claimStore } from '../../data/store-io/fill-store.js';
import { TakenOverError } from '../../data/store-io/import-marker.js';
import { retry } from '../../platform/retry/retry.js';
import { withPeriod } from '../../platform/text/with-period.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Store } from '../../storage/kv/store.js';
import type { Config } from '../../config/config.js';
import { StartError } from '../../process/start-error.js';
import { applyBackup } from './apply-backup.js';
import { wait } from './export-import.js';
import { pendingPaths, type PendingRestore } from './pending-restore.js';

/** Milliseconds. */
const retryDelay = 500;

/** Makes all nodes wait for the restore. Throws StartError. */
export async function claimForRestore(
  store: Store,
  config: Config,
  { sha256 }: PendingRestore,
): Promise<void> {
  const { mark, backup } = pendingPaths(config.serverData);
  await runStep(backup, `To start without this backup, delete it and ${mark}`, async () =>
    claimStore(store, { noun: 'restore', sha256, random: randomBytes, wait }),
  );
}

/** Leaves the work to another run if one takes over, or if the copy of the backup was interrupted. Throws StartError. */
export async function finishRestore(
  store: Store,
  config: Config,
  { withoutSessions }: PendingRestore,
  logger: Pick<Logger, 'info'>,
): Promise<void> {
  const { backup } = pendingPaths(config.serverData);
  if (!existsSync(backup)) return;
  logger.info({ backup }, 'restoring the backup into the cluster');
  const open = (): AsyncIterable<Uint8Array> => createReadStream(backup);
  // From the claim on, the cluster serves with this backup or not at all.
  const advice =
    'Fix this and start again, or empty the data folders on all nodes and run "holdfast restore" again.';
  await runStep(backup, advice, async () =>
    applyBackup(store, config, {
      open,
      checked: await checkBackup(open()),
      withoutSessions,
      endsLinks: true,
    }),
  );
}

async function runStep(backup: string, advice: string, step: () => Promise<unknown>): Promise<void> {
  try {
    await retry(step, async (error) => {
      if (!(error instanceof StoreError && (error.retryable || error.code === 'UNKNOWN_OUTCOME')))
        throw error;
      await wait(retryDelay);
    });
  } catch (cause) {
    if (cause instanceof TakenOverError) return;
    throw new StartError(`${backup} cannot be restored: ${withPeriod((cause as Error).message)} ${advice}`, {
      cause,
    });
  }
}
