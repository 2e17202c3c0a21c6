import { createClient } from '@connectrpc/connect';
import { UpgradeService } from '../../api/holdfast/internal/v1/upgrade_pb.js';
import { newestSchema, oldestServedSchema, raiseSchema } from '../../chat/store-access/schema.js';
import { EtcdError } from '../../cluster/etcd-client/etcd-error.js';
import { MissingContent } from '../../data/store-io/missing-content.js';
import { giveToOwner } from '../../platform/folder/give-to-owner.js';
import { errorMessage } from '../../platform/text/error-message.js';
import { withPeriod } from '../../platform/text/with-period.js';
import { StoreError } from '../../storage/kv/store-error.js';
import { raiseClusterSchema } from '../../node/migrations/raise-cluster-schema.js';
import { readHold, removeHold } from '../../node/migrations/hold-file.js';
import { backUpBeforeUpgrade } from '../backup/upgrade-backup.js';
import type { Config } from '../../config/config.js';
import { Unavailable } from '../doctor/probes/attempt.js';
import { ask, stopped } from '../doctor/probes/local-status.js';
import { openMoment, openStore } from '../operator/open-store.js';
import { StartError } from '../../process/start-error.js';
import {
  folderProblem,
  olderNodes,
  readUpgradeState,
  withLocalEtcd,
  type UpgradeState,
} from './upgrade-state.js';

/** Milliseconds for the server to respond. */
const timeout = 10_000;
/** An attempt fails if a node announces itself at the same moment. */
const attempts = 3;
const silent = { info: () => undefined };

export type FinalizedUpgrade = {
  readonly schema: number;
  /** False if the upgrade was finished before. */
  readonly changed: boolean;
  /** The path of the backup that a single server has made first. */
  readonly backup?: string;
  /** The lost packs that this backup lacks, in words. */
  readonly missing: readonly string[];
};

/** Raises the schema of a single server or a whole cluster, in spite of any hold. Can be repeated. Throws StartError. */
export async function finalizeUpgrade(
  config: Config,
  { allowsMissing = false } = {},
): Promise<FinalizedUpgrade> {
  const { serverData, cluster } = config;
  const hold = cluster && (await readHold(serverData));
  const reading = readUpgradeState(config);
  // Such a hold keeps the node out of Raft, so there is no cluster to ask. Its folder may also be empty, or wait for a repair.
  if (hold && hold.schema < oldestServedSchema && !(await reading.catch(() => undefined))?.nodes) {
    await removeHold(serverData).catch((cause: unknown) => {
      throw folderProblem(serverData, cause);
    });
    return { schema: hold.schema, changed: true, missing: [] };
  }
  const state = await reading;
  // A cluster that is held below the served schemas has the previous upgrade to finish.
  const wanted = cluster && state.schema < oldestServedSchema ? oldestServedSchema : newestSchema;
  const changed = state.schema < wanted;
  let backup: string | undefined;
  const missing = new MissingContent();
  try {
    if (changed && cluster) await finalizeCluster(config, cluster.nodeId, state, wanted);
    else if (changed) backup = await finalizeSingle(config, allowsMissing ? missing : undefined);
  } catch (cause) {
    throw cause instanceof EtcdError || cause instanceof StoreError
      ? unconfirmed(errorMessage(cause))
      : cause;
  }
  // Every server also removes its own hold once it sees the new schema.
  await removeHold(serverData).catch(() => undefined);
  return {
    schema: Math.max(state.schema, wanted),
    changed,
    missing: missing.lines,
    ...(backup !== undefined && { backup }),
  };
}

/** The other nodes need not be asked: a hold ends when the schema is above it. */
async function finalizeCluster(
  config: Config,
  nodeId: string,
  first: UpgradeState,
  wanted: number,
): Promise<void> {
  let state = first;
  for (let attempt = 0; attempt < attempts; attempt += 1) {
    if (!state.nodes)
      throw new StartError(
        `${nodeId} is stopped or cannot reach a majority, so the upgrade was not finalized. Run this command on a healthy node.`,
      );
    requireUpgradedNodes(state, wanted);
    const members = state.nodes.map(({ id }) => id);
    const raised = await withLocalEtcd(config, nodeId, async (client) =>
      raiseClusterSchema(client, members, wanted, { ignoreHolds: true }),
    );
    if (raised === wanted) return;
    state = await readUpgradeState(config);
    if (state.schema >= wanted) return;
  }
  throw unconfirmed('nodes are restarting');
}

function requireUpgradedNodes(state: UpgradeState, wanted: number): void {
  const reasons = olderNodes(state, wanted).map(({ id, supportedSchema }) =>
    supportedSchema === undefined ? `${id} has never started` : `${id} last ran an older version`,
  );
  if (reasons.length === 0) return;
  throw new StartError(
    `the upgrade cannot be finalized yet: ${reasons.join(', ')}. Start the new version on every node, or remove nodes that are gone for good.`,
  );
}

/** Returns the path of the backup. */
async function finalizeSingle(config: Config, missing?: MissingContent): Promise<string> {
  const supported = await askToFinalize(config, true);
  try {
    return supported === stopped
      ? await finalizeStopped(config, missing)
      : await finalizeRunning(config, supported, missing);
  } finally {
    await giveToOwner(config.serverData);
  }
}

async function finalizeStopped(config: Config, missing?: MissingContent): Promise<string> {
  const store = await openStore(config);
  try {
    const backup = await backUpBeforeUpgrade(store, config, silent, missing);
    await raiseSchema(store);
    return backup;
  } finally {
    await store.close();
  }
}

async function finalizeRunning(
  config: Config,
  supported: number | Unavailable,
  missing?: MissingContent,
): Promise<string> {
  if (supported instanceof Unavailable) throw unconfirmed(supported.reason);
  if (supported < newestSchema)
    throw new StartError(
      'the upgrade cannot be finalized yet, because the server still runs an older version. Restart it with the new version first.',
    );
  const moment = await openMoment(config);
  let backup: Awaited<ReturnType<typeof backUpBeforeUpgrade>>;
  try {
    backup = await backUpBeforeUpgrade(moment, config, silent, missing);
  } finally {
    await moment.close();
  }
  const outcome = await askToFinalize(config, false);
  if (outcome instanceof Unavailable) throw unconfirmed(outcome.reason);
  return backup;
}

/** Returns the newest schema that the running server knows. */
async function askToFinalize({ serverData }: Config, checkOnly: boolean): Promise<number | Unavailable> {
  return ask(serverData, timeout, async (transport, signal) => {
    const client = createClient(UpgradeService, transport);
    return (await client.finalizeUpgrade({ checkOnly }, { signal })).supportedSchema;
  });
}

function unconfirmed(reason: string): StartError {
  return new StartError(
    `the upgrade may not be finalized: ${withPeriod(reason)} Check "holdfast upgrade status", then try again.`,
  );
}
