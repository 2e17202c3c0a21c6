import { spawn } from 'node:child_process';
import { readRow } from '../../chat/store-access/read-rows.js';
import { tables } from '../../chat/tables/tables.js';
import { provideBackupSecret } from '../../data/repository/backup-secret.js';
import { keepRunning } from '../../platform/keep-running.js';
import { lowerPriorityOf } from '../../platform/lower-priority.js';
import { packagePath } from '../../platform/package-path.js';
import { BlobError, type BlobStore, type Chunk } from '../../storage/blobs/blob-store.js';
import type { Store } from '../../storage/kv/store.js';
import type { ServiceClock } from '../../node/clock/service-clock.js';
import type { BackupOutcome } from '../../node/status/backup-scheduler.js';
import { backgroundNiceness, watchWriting } from './pacing.js';
import type { ConfigWithBackup, NodeRequest, NodeResponse, NodeServices } from './process-messages.js';

export type RunOptions = {
  readonly config: ConfigWithBackup;
  readonly store: Store;
  readonly contents: Pick<BlobStore, 'read'>;
  readonly clock: Pick<ServiceClock, 'now' | 'confirmedNow'>;
  /** Its reason is an Error. */
  readonly signal: AbortSignal;
  /** Milliseconds without progress after which the process is killed. Default: 120,000. */
  readonly stallTimeout?: number;
};

const program = packagePath('dist/program/scheduled-backup.js');

/**
 * Takes a snapshot and rotates, in a child process. The server never touches the target, because a mount that hangs
 * would block its threads for file I/O. Throws StoreError.
 */
export async function runBackup(options: RunOptions): Promise<BackupOutcome> {
  const { config, contents, clock, signal, stallTimeout = 120_000 } = options;
  const store: Pick<Store, 'read' | 'commit'> = {
    read: async (requests) => options.store.read(requests, { signal }),
    commit: async (commit) => options.store.commit({ ...commit, reserve: true }, { signal }),
  };
  await provideBackupSecret(store);
  const incarnation = (await readRow(store, tables.incarnation.at()))?.record.id ?? '';
  signal.throwIfAborted();
  const child = spawn(process.execPath, ['--max-semi-space-size=4', program], {
    env: { ...process.env, MALLOC_ARENA_MAX: '2' },
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    serialization: 'advanced',
  });
  // Loading the program takes a core for about a second.
  if (config.cluster && child.pid !== undefined) lowerPriorityOf(child.pid, backgroundNiceness);
  return new Promise((resolve) => {
    let outcome: BackupOutcome = {};
    /** Does not wait for the process, which a hanging disk can keep alive. */
    const end = (error?: string): void => {
      clearTimeout(watchdog);
      signal.removeEventListener('abort', onAbort);
      child.removeAllListeners('message');
      child.kill('SIGKILL');
      keepRunning(child, false);
      resolve({ error, ...outcome });
    };
    const onAbort = (): void => end((signal.reason as Error).message);
    const watchdog = setTimeout(
      () => end(`no progress for ${stallTimeout / 1_000} s, so the backup target may be stuck`),
      stallTimeout,
    );
    const services: NodeServices = {
      task: () => ({ config, incarnation }),
      time: () => ({ now: clock.now(), confirmed: clock.confirmedNow() !== undefined }),
      read: async (chunk, from, to) => readBlocks(contents, chunk, from, to),
      progress: config.cluster ? watchWriting(options.store) : async () => Promise.resolve(false),
      taken: (taken, onDataDisk) => void (outcome = { ...outcome, taken, onDataDisk }),
      failed: (error, skipped) => void (outcome = { error, skipped, ...outcome }),
      done: () => end(),
    };
    const respond = async ({ id, name, args }: NodeRequest): Promise<void> => {
      watchdog.refresh();
      const result = await (services[name] as (...given: unknown[]) => unknown)(...args);
      child.send({ id, result } satisfies NodeResponse, () => undefined);
    };
    signal.addEventListener('abort', onAbort);
    child.on(
      'message',
      (request: NodeRequest) => void respond(request).catch((error: unknown) => end(String(error))),
    );
    child.on('error', ({ message }) => end(`the backup process could not be started: ${message}`));
    child.on('exit', (status, killedBy) =>
      end(`the backup process exited with ${killedBy ?? `status ${String(status)}`}`),
    );
  });
}

async function readBlocks(
  contents: Pick<BlobStore, 'read'>,
  chunk: Chunk,
  from: number,
  to: number,
): ReturnType<NodeServices['read']> {
  const blocks: Uint8Array[] = [];
  try {
    for await (const block of contents.read(chunk, from, to)) blocks.push(Buffer.from(block));
    return { blocks };
  } catch (error) {
    if (!(error instanceof BlobError)) throw error;
    return { code: error.code, message: error.message };
  }
}
