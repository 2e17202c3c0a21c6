import { setTimeout as sleep } from 'node:timers/promises';
import { memberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import { TransferError } from '../../data/store-io/transfer-error.js';
import type { BlobStore } from '../../storage/blobs/blob-store.js';
import type { Moment } from '../../storage/kv/moment.js';
import { StoreError } from '../../storage/kv/store-error.js';
import { withBlobs } from '../../node/blobs/with-blobs.js';
import type { Config } from '../../config/config.js';
import { StartError } from '../../process/start-error.js';
import type { Salvaged } from '../../node/survivor/folder-copy.js';
import type { Survivor } from '../../node/survivor/survivor.js';
import { openLocalEtcd } from './local-etcd.js';
import { checkLayout, openMoment } from './open-store.js';

/** Milliseconds to wait for a leader, which is longer than an election, and between two questions. */
const leaderTimeout = 3_000;
const interval = 100;

const loadSurvivor = async () => import('../../node/survivor/survivor.js');

export type DataSource = {
  readonly moment: Moment;
  readonly contents: Pick<BlobStore, 'read'>;
  /** The time that the data is of. */
  readonly now: () => number;
};

/** A node's own copy, which no majority has confirmed. */
export type Behind = {
  readonly nodeId: string;
  readonly lastWriteTime: number;
  /** Undefined for an intact copy. */
  readonly salvaged: Salvaged | undefined;
  /** The configured node, if it is damaged and another node's folder is used. */
  readonly insteadOf: string | undefined;
  /** For a damaged copy: the intact nodes that respond. */
  readonly intactNodes: readonly string[];
};

export type DataSourceOptions = {
  readonly signal: AbortSignal;
  /** A stopped copy of a node's folder, which is read instead of the node. */
  readonly folder?: string | undefined;
  /** Also reads records that don't match their checksums. */
  readonly salvage?: boolean | undefined;
  readonly onWarning?: ((warning: string) => void) | undefined;
  /** Called before the data is used, if it may be behind. */
  readonly onBehind?: ((behind: Behind) => void) | undefined;
};

/**
 * Opens a server's data for a backup or an export. A node without a majority gives its own copy, even a damaged one. Throws
 * StartError.
 */
export async function withDataSource<T>(
  config: Config,
  { signal, folder, salvage = false, onWarning, onBehind }: DataSourceOptions,
  use: (source: DataSource) => Promise<T>,
): Promise<T> {
  await checkLayout(config, onWarning);
  const opened =
    folder === undefined
      ? ((await openCurrent(config, signal, salvage)) ?? (await openSurvivor(config, signal, salvage)))
      : await (await loadSurvivor()).Survivor.open(config, { signal, folder, salvage });
  try {
    if (!('position' in opened))
      return await withBlobs(config, opened, async (contents) =>
        use({ moment: opened, contents, now: Date.now }),
      );
    const { lastWriteTime } = opened.position;
    if (folder === undefined) onBehind?.(await describeSurvivor(config, opened));
    else if (opened.salvaged)
      onWarning?.(`${folder} is damaged (${opened.salvaged.detail}), so its last writes may be missing`);
    return await use({ moment: opened.moment, contents: opened.blobs, now: () => lastWriteTime }).catch(
      explainMissingPack,
    );
  } finally {
    await opened.close();
  }
}

async function describeSurvivor({ cluster }: Config, survivor: Survivor): Promise<Behind> {
  const { nodeId, position, salvaged } = survivor;
  const members = salvaged ? await survivor.survey() : [];
  return {
    nodeId,
    lastWriteTime: position.lastWriteTime,
    salvaged,
    insteadOf: nodeId === cluster?.nodeId ? undefined : cluster?.nodeId,
    intactNodes: members.filter(({ state }) => state === 'same-cluster').map(({ name }) => name),
  };
}

/** The usual advice, to wait until the node has copied it, needs a majority. */
function explainMissingPack(cause: unknown): never {
  if (!(cause instanceof TransferError) || cause.code !== 'PACK_MISSING') throw cause;
  const message =
    'a pack of old messages cannot be read from this machine or any reachable node. ' +
    'If the cluster still works, run this command on a running node. ' +
    'Otherwise, start the remaining nodes, and check the bucket if you use one. ' +
    'If the pack is lost, "holdfast recover" can save everything else.';
  throw new TransferError('PACK_MISSING', message, { cause });
}

/** Undefined without a majority. */
async function openCurrent(
  config: Config,
  signal: AbortSignal,
  salvage: boolean,
): Promise<Moment | undefined> {
  if (!config.cluster) return openMoment(config, { salvage });
  if (!(await hasLeader(config.serverData, config.cluster.nodeId, signal))) return undefined;
  return openMoment(config, { salvage }).catch((error: unknown) => {
    if (error instanceof StartError && error.cause instanceof StoreError) return undefined;
    throw error;
  });
}

/** Returns the current data after all if the majority is back. */
async function openSurvivor(
  config: Config,
  signal: AbortSignal,
  salvage: boolean,
): Promise<Survivor | Moment> {
  const { MemberWritesError } = await loadSurvivor();
  const { openBestSurvivor } = await import('../../node/survivor/best-survivor.js');
  return openBestSurvivor(config, signal, salvage).catch(async (error: unknown) => {
    if (error instanceof MemberWritesError) return openMoment(config, { salvage });
    throw error;
  });
}

async function hasLeader(serverData: string, nodeId: string, signal: AbortSignal): Promise<boolean> {
  const node = await openLocalEtcd(serverData, nodeId).catch(() => undefined);
  if (!node) return false;
  try {
    for (const end = performance.now() + leaderTimeout; performance.now() < end; await sleep(interval)) {
      const status = await memberStatus(node.client, { deadline: leaderTimeout, signal }).catch(
        () => undefined,
      );
      signal.throwIfAborted();
      if (status?.hasLeader) return true;
    }
    return false;
  } finally {
    await node.close();
  }
}
