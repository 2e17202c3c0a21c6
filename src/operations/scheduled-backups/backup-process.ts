// The process that takes one snapshot and rotates. run-backup.ts starts it, and may kill it at any time.
import { setTimeout as sleep } from 'node:timers/promises';
import { FolderTarget } from '../../data/repository/folder-target.js';
import { provideLocalKey } from '../../data/repository/local-key.js';
import { rotate } from '../../data/repository/rotate.js';
import { S3Target } from '../../data/repository/s3-target.js';
import type { Target } from '../../data/repository/target.js';
import { writeSnapshot } from '../../data/repository/write-snapshot.js';
import type { Time } from '../../model/types.js';
import { errorMessage } from '../../platform/text/error-message.js';
import { BlobError, type BlobStore } from '../../storage/blobs/blob-store.js';
import { withBlobs } from '../../node/blobs/with-blobs.js';
import { targetName, type BackupConfig } from '../../config/backup-config.js';
import { openMoment } from '../operator/open-store.js';
import { version } from '../../process/version.js';
import { isOnDataDisk } from './data-disk.js';
import { createPacer, giveWay } from './pacing.js';
import type { ConfigWithBackup, NodeRequest, NodeResponse, NodeServices } from './process-messages.js';
import { NoRoom, requireRoomForContent, withinRoom } from './snapshot-room.js';

/** Minimum of milliseconds between two reports of progress. */
const progressInterval = 500;
/** Number of lost files and packs that the stored error names. */
const maxNamed = 4;

const pending = new Map<number, (result: unknown) => void>();
const rest = createPacer(() => isBusy);
let isBusy = false;
let lastId = 0;
let lastProgress = 0;

async function ask<Name extends keyof NodeServices>(
  name: Name,
  ...args: Parameters<NodeServices[Name]>
): Promise<Awaited<ReturnType<NodeServices[Name]>>> {
  const id = (lastId += 1);
  process.send?.({ id, name, args } satisfies NodeRequest, undefined, undefined, () => undefined);
  const result = await new Promise((resolve) => pending.set(id, resolve));
  pending.delete(id);
  return result as Awaited<ReturnType<NodeServices[Name]>>;
}

/** Waits for the response, so that the backup pauses with a node that hangs. */
async function reportProgress(): Promise<void> {
  if (performance.now() - lastProgress < progressInterval) return;
  isBusy = await ask('progress');
  lastProgress = performance.now();
}

async function asProgress<T>(step: Promise<T>): Promise<T> {
  const result = await step;
  await reportProgress();
  return result;
}

async function pace(): Promise<void> {
  await reportProgress();
  await rest();
}

/** This machine's clock may be wrong. */
async function serviceClock(): Promise<{ readonly now: () => Time; readonly confirmed: boolean }> {
  const { now, confirmed } = await ask('time');
  const offset = now - performance.now();
  return { now: () => Math.round(offset + performance.now()), confirmed };
}

function openTarget({ target: settings }: BackupConfig): Target {
  const target: Target = 'folder' in settings ? new FolderTarget(settings.folder) : new S3Target(settings.s3);
  return {
    location: target.location,
    put: async (...args) => asProgress(target.put(...args)),
    get: async (...args) => asProgress(target.get(...args)),
    remove: async (...args) => asProgress(target.remove(...args)),
    async *list(...args) {
      for await (const entry of target.list(...args)) {
        await reportProgress();
        yield entry;
      }
    },
  };
}

/** What is missing or damaged here comes from the other nodes. */
function withPeers(local: BlobStore): Pick<BlobStore, 'read'> {
  return {
    async *read(chunk, from, to) {
      let at = from;
      try {
        for await (const block of local.read(chunk, from, to)) {
          at += block.length;
          yield block;
        }
      } catch (error) {
        if (!(error instanceof BlobError) || error.code !== 'MISSING') throw error;
        const found = await ask('read', chunk, at, to);
        if ('code' in found) throw new BlobError(found.code, found.message);
        yield* found.blocks;
      }
    },
  };
}

async function takeSnapshot(config: ConfigWithBackup, target: Target): Promise<void> {
  const { now } = await serviceClock();
  const moment = await openMoment(config);
  try {
    // A single server pauses its writes while the database is opened. In a cluster, the priority is already low.
    giveWay(config.cluster ? 0 : undefined);
    const { local: isLocal, recipients } = config.backup;
    if (isLocal) await requireRoomForContent(config, moment, target);
    const settings = {
      target: isLocal ? withinRoom(config, target) : target,
      recipients: isLocal ? [await provideLocalKey(target)] : recipients,
      program: version,
      now,
      wait: sleep,
      pace,
    };
    const {
      snapshot,
      writtenBytes,
      missing: { lines: missing },
    } = await withBlobs(config, moment, async (local) =>
      writeSnapshot(moment, {
        ...settings,
        contents: withPeers(local),
      }),
    );
    const { name, time, counts } = snapshot;
    const { unreadable = 0 } = counts;
    await ask(
      'taken',
      { snapshot: name, target: targetName(config.backup), time, writtenBytes, unreadable, missing },
      await isOnDataDisk(config),
    );
    if (unreadable > 0) {
      const more =
        missing.length > maxNamed ? `, and ${missing.length - maxNamed} more that the log names` : '';
      const named = `${missing.slice(0, maxNamed).join(', ')}${more}`;
      await ask('failed', `${name} has everything except for data that no server has: ${named}`);
    }
  } finally {
    await moment.close();
  }
}

async function main(): Promise<void> {
  const { config, incarnation } = await ask('task');
  const target = openTarget(config.backup);
  await takeSnapshot(config, target).catch(async (error: unknown) =>
    ask('failed', errorMessage(error), error instanceof NoRoom),
  );
  // Also after a failure, whose leftovers may have filled the target.
  const { now, confirmed } = await serviceClock();
  if (confirmed) {
    try {
      const { abandonedSeries } = await rotate(target, { incarnation, retention: config.backup.keep, now });
      if (abandonedSeries.length > 0)
        await ask(
          'failed',
          `old backups from another workspace (series ${abandonedSeries.join(', ')}) were not removed (docs/admin/scheduled-backups.md)`,
        );
    } catch (error) {
      await ask('failed', `removing old backups failed: ${errorMessage(error)}`);
    }
  }
  await ask('done');
}

/** process.exit would wait for a thread that hangs in the target. */
function die(): void {
  process.kill(process.pid, 'SIGKILL');
}

process.on('message', ({ id, result }: NodeResponse) => pending.get(id)?.(result));
process.on('disconnect', die);
// Ctrl+C reaches the node too, which then ends this process without counting a failure.
process.on('SIGINT', () => undefined);
void main();
