import { SchemaError, requireKnownSchema } from '../../chat/store-access/schema.js';
import { checkDataLayout } from '../../cluster/etcd-supervisor/data-layout.js';
import { FolderError } from '../../platform/folder/folder-error.js';
import { EtcdMoment } from '../../storage/etcd/etcd-moment.js';
import type { Moment } from '../../storage/kv/moment.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Store } from '../../storage/kv/store.js';
import type { VerifyOptions } from '../../storage/kv/value-checksum.js';
import { LmdbMoment } from '../../storage/lmdb/lmdb-moment.js';
import { LmdbStore } from '../../storage/lmdb/lmdb-store.js';
import type { Config } from '../../config/config.js';
import { StartError } from '../../process/start-error.js';
import { notResponding, openLocalEtcd } from './local-etcd.js';
import { withNarrowReads } from './narrow-reads.js';
import { NodeStore } from './node-store.js';

/**
 * Opens a server's data for another program: of a single server while it is stopped, of a cluster's node while it runs.
 * Creates a single server's store if there is none. Throws StartError; then nothing has been changed.
 */
export async function openStore(config: Config): Promise<Store> {
  const { cluster, serverData } = config;
  try {
    await checkDataLayout(config);
    if (cluster) return await requireKnown(await NodeStore.open(serverData, cluster));
    return await LmdbStore.open({ folder: serverData, accept: requireKnownSchema, feedBytes: 0 });
  } catch (cause) {
    throw asStartError(cause);
  }
}

/**
 * Opens the data as it is at one moment. A single server may run or not; a cluster's node has to run. Throws
 * StartError.
 */
export async function openMoment(config: Config, options: VerifyOptions = {}): Promise<Moment> {
  const { cluster, serverData } = config;
  try {
    await checkDataLayout(config);
    return await requireKnown(
      cluster
        ? await openNodeMoment(serverData, cluster.nodeId, options)
        : await LmdbMoment.open(serverData, options),
    );
  } catch (cause) {
    throw asStartError(cause);
  }
}

/** Throws StartError if the configuration overlooks its data. */
export async function checkLayout(config: Config, onWarning?: (warning: string) => void): Promise<void> {
  const warning = await checkDataLayout(config).catch((cause: unknown) => {
    throw asStartError(cause);
  });
  if (warning !== undefined) onWarning?.(warning);
}

/** Closes the store and throws SchemaError if its schema is newer than this program. */
async function requireKnown<T extends Moment>(opened: T): Promise<T> {
  try {
    await requireKnownSchema(opened);
    return opened;
  } catch (error) {
    await opened.close();
    throw error;
  }
}

async function openNodeMoment(serverData: string, nodeId: string, options: VerifyOptions): Promise<Moment> {
  const node = await openLocalEtcd(serverData, nodeId);
  try {
    const moment = withNarrowReads(await EtcdMoment.open({ ...options, client: node.client }));
    return {
      read: (requests) => moment.read(requests),
      count: (range) => moment.count(range),
      close: async () => {
        await moment.close();
        await node.close();
      },
    };
  } catch (cause) {
    await node.close();
    throw cause instanceof StoreError ? notResponding(nodeId, cause) : cause;
  }
}

/** Errors of the folder and the schema have complete one-line messages. */
function asStartError(cause: unknown): unknown {
  const plain = cause instanceof FolderError || cause instanceof SchemaError;
  return plain ? new StartError(cause.message, { cause }) : cause;
}
