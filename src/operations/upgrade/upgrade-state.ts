import { join } from 'node:path';
import { newestSchema, readSchema } from '../../chat/store-access/schema.js';
import type { EtcdClient } from '../../cluster/etcd-client/etcd-client.js';
import { Membership } from '../../cluster/etcd-supervisor/membership.js';
import { isInForce, readHold } from '../../node/migrations/hold-file.js';
import type { Config } from '../../config/config.js';
import { openLocalEtcd } from '../operator/local-etcd.js';
import { openPeerClient } from '../operator/open-peer-client.js';
import { openMoment } from '../operator/open-store.js';
import { NodeDirectory, type Hold } from '../../node/peers/node-directory.js';
import { readClusterSchema } from '../../node/migrations/raise-cluster-schema.js';
import { StartError } from '../../process/start-error.js';
import { Survivor } from '../../node/survivor/survivor.js';

/** A member of a cluster, as it last announced itself. */
export type NodeUpgrade = {
  /** The Raft address, for a member that has never started. */
  readonly id: string;
  /** The newest schema that its program knows. Undefined if it has never started. */
  readonly supportedSchema: number | undefined;
  readonly hold: Hold | undefined;
};

export type UpgradeState = {
  readonly schema: number;
  /** Undefined unless a hold is in force. */
  readonly hold: Hold | undefined;
  /** Empty for a single server. Undefined for a node that is stopped or has no majority: `schema` may be behind then. */
  readonly nodes: readonly NodeUpgrade[] | undefined;
};

type StoredState = Pick<UpgradeState, 'schema' | 'nodes'>;

/** Works whether the server is stopped, or runs this version or the previous one. Throws StartError. */
export async function readUpgradeState(config: Config): Promise<UpgradeState> {
  const { serverData, cluster } = config;
  const own = await readHold(serverData).catch((cause: unknown) => {
    throw folderProblem(serverData, cause);
  });
  const { schema, nodes } = cluster ? await readNode(config, cluster.nodeId) : await readSingle(config);
  const holds = [own, ...(nodes ?? []).map(({ hold }) => hold)];
  return { schema, nodes, hold: holds.find((hold) => isInForce(hold, schema)) };
}

/** The nodes that keep the schema from being raised to `wanted`, even by `finalize`. */
export function olderNodes(
  { schema, nodes = [] }: StoredState,
  wanted: number = newestSchema,
): NodeUpgrade[] {
  // As in `raiseClusterSchema`, a program that cannot start on the data has no say.
  return nodes.filter(
    ({ supportedSchema = schema }) => schema <= supportedSchema && supportedSchema < wanted,
  );
}

export function folderProblem(serverData: string, cause: unknown): StartError {
  const { code, message } = cause as NodeJS.ErrnoException;
  const text =
    code === 'EACCES'
      ? `the data in ${serverData} belongs to another user. Run this command with sudo, or as the user who runs the server.`
      : `${serverData} cannot be used: ${message}`;
  return new StartError(text, { cause });
}

/** Throws StartError if the node is stopped. */
export async function withLocalEtcd<T>(
  { serverData }: Config,
  nodeId: string,
  use: (client: EtcdClient) => Promise<T>,
): Promise<T> {
  const { client, close } = await openLocalEtcd(serverData, nodeId);
  try {
    return await use(client);
  } finally {
    await close();
  }
}

async function readSingle(config: Config): Promise<StoredState> {
  const moment = await openMoment(config);
  try {
    return { schema: await readSchema(moment), nodes: [] };
  } finally {
    await moment.close();
  }
}

async function readNode(config: Config, nodeId: string): Promise<StoredState> {
  const current = await withLocalEtcd(config, nodeId, async (client) =>
    readCluster(config, nodeId, client),
  ).catch(() => undefined);
  if (current) return current;
  const survivor = await Survivor.open(config);
  try {
    return { schema: await readSchema(survivor.moment), nodes: undefined };
  } finally {
    await survivor.close();
  }
}

/** Needs a majority. */
async function readCluster(config: Config, nodeId: string, client: EtcdClient): Promise<StoredState> {
  const peers = await openPeerClient(config, join(config.serverData, nodeId));
  const members = await new Membership({ client, peers }).current();
  const directory = new NodeDirectory(client);
  await directory.refresh();
  // Read last: if the schema is still the old one, a hold in the records above has come in time.
  const schema = await readClusterSchema(client);
  const nodes = members.map(({ name, address }): NodeUpgrade => {
    const record = directory.get(name);
    const hold = isInForce(record?.hold, schema) ? record?.hold : undefined;
    return { id: name || address, supportedSchema: record?.schema, hold };
  });
  return { schema, nodes: nodes.sort((a, b) => (a.id < b.id ? -1 : 1)) };
}
