import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { checkDataLayout } from '../../cluster/etcd-supervisor/data-layout.js';
import { NodeFolder } from '../../cluster/etcd-supervisor/node-folder.js';
import { FolderError } from '../../platform/folder/folder-error.js';
import { giveToOwner } from '../../platform/folder/give-to-owner.js';
import { retry } from '../../platform/retry/retry.js';
import type { Store } from '../../storage/kv/store.js';
import type { Config } from '../../config/config.js';
import { openStore } from '../operator/open-store.js';
import { StartError } from '../../process/start-error.js';
import { wait } from './export-import.js';
import { writePendingRestore, type PendingRestore } from './pending-restore.js';

/** Milliseconds for a node that has just been started to get a majority. */
const startTimeout = 20_000;
const retryDelay = 250;

/** `stopped-alone`: the only member of its cluster. `new-peer`: one of several `peers`, before its first start. */
export type ServerState = 'single' | 'running' | 'stopped-alone' | 'new-peer';

/** Throws FolderError, or StartError for a node that cannot take a backup now. */
export async function inspectServer(config: Config): Promise<ServerState> {
  const { cluster, serverData } = config;
  if (!cluster) return 'single';
  const { nodeId, managed } = cluster;
  const folder = join(serverData, nodeId);
  if (await isInUse(folder)) return 'running';
  await checkDataLayout(config);
  const record = await NodeFolder.readRecord(folder);
  if (managed && !record?.origin)
    throw new StartError(
      `no node has been set up in ${folder}. Run "holdfast init" with --await-restore first.`,
    );
  const ids = Object.keys(managed && record ? record.peers : cluster.peers);
  const isJoining = record?.origin?.command === 'join' && record.memberId === undefined;
  if (ids.length === 1 && !isJoining) return 'stopped-alone';
  const started = await Promise.all(ids.map(async (id) => NodeFolder.look(join(serverData, id))));
  if (!managed && !started.some(Boolean)) return 'new-peer';
  throw new StartError(
    `${nodeId} is not running on this machine, and its cluster has been started before. ` +
      'Start a majority of the nodes, or start over with empty data folders.',
  );
}

/** Throws StartError. */
export async function openWhenStarted(
  config: Config,
  server: ServerState,
  signal: AbortSignal,
): Promise<Store> {
  const deadline = performance.now() + startTimeout;
  return retry(
    async () => openStore(config),
    async (error) => {
      if (server !== 'running' || !(error instanceof StartError) || performance.now() > deadline) throw error;
      await wait(retryDelay);
      signal.throwIfAborted();
    },
  );
}

/** Leaves a backup for the first start of a node, which cannot start meanwhile. Throws FolderError or StartError. */
export async function stageBackup(
  { serverData }: Config,
  pending: PendingRestore,
  chunks: AsyncIterable<Uint8Array>,
): Promise<void> {
  const lock = await NodeFolder.lock(join(serverData, pending.nodeId));
  try {
    await writePendingRestore(serverData, pending, chunks);
  } catch (cause) {
    if (!(cause instanceof Error && 'syscall' in cause)) throw cause;
    throw new StartError(`the backup cannot be copied to ${serverData}: ${cause.message}`, { cause });
  } finally {
    await lock.close();
    await giveToOwner(serverData);
  }
}

/** A killed node leaves its sockets behind, so only the lock tells. */
async function isInUse(folder: string): Promise<boolean> {
  if (!existsSync(folder)) return false;
  try {
    await (await NodeFolder.lock(folder)).close();
    await giveToOwner(folder);
    return false;
  } catch (error) {
    if (error instanceof FolderError && error.code === 'IN_USE') return true;
    throw error;
  }
}
