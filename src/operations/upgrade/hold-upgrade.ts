import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { newestSchema, oldestServedSchema } from '../../chat/store-access/schema.js';
import { isInForce, removeHold, writeHold } from '../../node/migrations/hold-file.js';
import type { Config } from '../../config/config.js';
import { StartError } from '../../process/start-error.js';
import { readWitnessRecord } from '../../node/repair/witness-record.js';
import { folderProblem, olderNodes, readUpgradeState, type UpgradeState } from './upgrade-state.js';

/** Milliseconds for which the command waits for a running node to announce the hold, and between two checks. */
const timeout = 15_000;
const interval = 250;

export type HeldUpgrade = UpgradeState & {
  /** False if the other nodes would still finish the upgrade, because this one could not tell them. */
  readonly isEffective: boolean;
};

/** Keeps the schema where it is until `finalizeUpgrade`. Can be repeated. Throws StartError. */
export async function holdUpgrade(config: Config): Promise<HeldUpgrade> {
  const { serverData, cluster } = config;
  let state = await readUpgradeState(config);
  requireOlderSchema(state);
  if (state.schema < oldestServedSchema)
    throw new StartError(
      `this version cannot run on data with schema ${state.schema}, so the upgrade cannot be held. To keep a way back, make a backup (docs/admin/upgrade.md#coming-from-an-older-release).`,
    );
  const hold = state.hold ?? { schema: state.schema, time: Date.now() };
  await writeHold(serverData, hold).catch((cause: unknown) => {
    throw folderProblem(serverData, cause);
  });
  for (const end = performance.now() + timeout; ; await sleep(interval)) {
    // A server that runs may have raised the schema meanwhile. A stopped node's files take long to read again.
    state = state.nodes ? await readUpgradeState(config) : { ...state, hold };
    if (state.schema >= newestSchema) await removeHold(serverData);
    requireOlderSchema(state);
    const isEffective = !cluster || (await isKnownToCluster(serverData, cluster.nodeId, state));
    if (isEffective || !state.nodes || performance.now() > end) return { ...state, isEffective };
  }
}

function requireOlderSchema({ schema }: UpgradeState): void {
  if (schema < newestSchema) return;
  throw new StartError(
    `it is too late to hold the upgrade, because the data already has schema ${schema}. To go back to the previous version, restore a backup (docs/admin/upgrade.md#go-back-without-a-hold).`,
  );
}

/** A node that last ran an older version holds the cluster anyway, and announces the hold together with the new version. */
export async function isKnownToCluster(
  serverData: string,
  nodeId: string,
  state: UpgradeState,
): Promise<boolean> {
  if (state.nodes)
    return state.nodes.some(({ hold }) => hold) || olderNodes(state).some(({ id }) => id === nodeId);
  const { contacts } = await readWitnessRecord(join(serverData, nodeId));
  const announced = contacts?.records[nodeId];
  return (
    announced !== undefined && (announced.schema < newestSchema || isInForce(announced.hold, state.schema))
  );
}
