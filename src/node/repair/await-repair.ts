// A damaged node cannot prove anything with the secrets in its database. It says on its Raft port that it needs a repair,
// and a voter, which asks there, replaces its member (repair-coordinator.ts). So only the node at a member's own address can
// be repaired, and never a copy elsewhere.
import { setTimeout as sleep } from 'node:timers/promises';
import { checkAddresses, isMoving } from '../../cluster/etcd-supervisor/address-check.js';
import { EngineError } from '../../cluster/etcd-supervisor/engine-error.js';
import type { EngineLogger } from '../../cluster/etcd-supervisor/engine-logger.js';
import type { Engine } from '../../cluster/etcd-supervisor/engine.js';
import { planForMembers, type StartPlan } from '../../cluster/etcd-supervisor/formation.js';
import { removed } from '../../cluster/etcd-supervisor/member.js';
import type { FolderRecord } from '../../cluster/etcd-supervisor/node-folder.js';
import {
  damagedPath,
  repairNoticeSchema,
  type ClusterView,
  type DamagedNode,
  type PeerClient,
  type RepairNotice,
} from '../../cluster/etcd-supervisor/peer-client.js';
import type { Peers } from '../../cluster/etcd-supervisor/peers.js';
import { listenOnRaftPort } from '../../cluster/etcd-supervisor/raft-port-listener.js';
import { isOf } from '../../cluster/etcd-supervisor/removal-check.js';
import type { MissingNodes } from './repair-conditions.js';

/** Milliseconds between questions to the members, and in which nodes that start together are not missed yet. */
const interval = 500;
const startTime = 3_000;
/** Milliseconds after which a repair that has not got further is explained. */
const stuckTime = 30_000;
/**
 * Milliseconds without word from a voter after which a node that is no member counts as removed by an operator: usually,
 * and once a voter has taken on the repair.
 */
const silence = { usual: 20_000, accepted: 600_000 };

export type RepairRound = {
  readonly missing: MissingNodes | undefined;
  /** Why the repair does not go on although a majority runs. */
  readonly waiting: string | undefined;
  /** The last word from a voter. */
  readonly notice: RepairNotice | undefined;
};

export type RepairWait = {
  readonly engine: Pick<Engine, 'folder' | 'peers' | 'listen' | 'transport' | 'knownPeers'>;
  readonly configured: Peers;
  readonly logger: EngineLogger;
  readonly signal: AbortSignal;
  /** What this node tells the voters. */
  readonly describe: () => DamagedNode;
  readonly wasAccepted: boolean;
  /** The learner that the node may start as without further word. */
  readonly learnerId: string | undefined;
  readonly onRound: (round: RepairRound) => Promise<void>;
};

export type OtherMembers = {
  readonly views: readonly ClusterView[];
  /** Undefined if those that respond are a majority of the cluster. */
  readonly missing: MissingNodes | undefined;
};

/** Asks the other members on their Raft ports. Damaged nodes do not respond. */
export async function askOtherMembers(
  { nodeId, peers, clusterId }: FolderRecord,
  client: PeerClient,
  signal?: AbortSignal,
): Promise<OtherMembers> {
  const others = Object.entries(peers).filter(([id]) => id !== nodeId);
  const responses = await Promise.all(
    others.map(async ([name, address]) => {
      const view = await client.cluster(address, { deadline: 2_000, signal });
      return { name, view: view && isOf(view, clusterId) ? view : undefined };
    }),
  );
  const views = responses.flatMap(({ view }) => view ?? []);
  const needed = Math.floor((others.length + 1) / 2) + 1 - views.length;
  const names = responses.flatMap(({ name, view }) => (view ? [] : [name])).sort();
  return { views, missing: needed > 0 ? { names, needed } : undefined };
}

/**
 * Waits, without a time limit, until the cluster has a learner for this node. Throws EngineError REMOVED, DUPLICATE,
 * START_FAILED, PEERS_DIFFER, PORT_TAKEN, CLOSED.
 */
export async function awaitRepair(wait: RepairWait): Promise<{ learnerId: string; plan: StartPlan }> {
  const { engine, configured, logger, signal, describe } = wait;
  const { folder, peers: client } = engine;
  const { nodeId } = folder.record;
  await checkAddresses({ folder, configured, client, logger, signal });
  if (isMoving(folder.record, configured))
    throw new EngineError(
      'DUPLICATE',
      `${folder.path} is a damaged or old copy of the data folder of ${nodeId}, and must not be started at a new address. ` +
        'Move the folder somewhere else, and replace the node (docs/admin/failures.md).',
    );
  let notice: RepairNotice | undefined;
  const began = performance.now();
  let lastWord = began;
  const stopListening = await listenOnRaftPort(engine, damagedPath, (body) => {
    const received = parseNotice(body);
    if (received) [notice, lastWord] = [received, performance.now()];
    return describe();
  });
  try {
    for (; !signal.aborted; await sleep(interval, undefined, { signal }).catch(() => undefined)) {
      const { views, missing } = await askOtherMembers(folder.record, client, signal);
      const waited = performance.now() - began;
      const isStuck = !missing && waited > stuckTime && !describe().diskFailing;
      const waiting = notice?.waiting ?? (isStuck ? explainStall(notice) : undefined);
      await wait.onRound({ missing: waited > startTime ? missing : undefined, waiting, notice });
      const { memberId } = describe();
      const isLearner = ({ id, address, learner, started }: ClusterView['members'][number]) =>
        id === (notice?.learnerId ?? wait.learnerId) && address === configured[nodeId] && learner && !started;
      const [view] = views;
      const learner = view?.members.find(isLearner);
      // A new etcd compares its list with that of any one member, and exits if they differ.
      if (view && learner && views.every((other) => idsOf(other) === idsOf(view)))
        return { learnerId: learner.id, plan: planForMembers(view.members, engine.knownPeers) };
      const isListed = views.some(({ members }) =>
        members.some(({ id, address }) =>
          memberId === undefined ? address === configured[nodeId] : id === memberId,
        ),
      );
      const isAccepted = wait.wasAccepted || notice !== undefined;
      if (isListed || missing) lastWord = performance.now();
      else if (performance.now() - lastWord > (isAccepted ? silence.accepted : silence.usual))
        throw isAccepted ? abandoned(folder.path) : removed(folder.path);
    }
    throw new EngineError('CLOSED', 'the node was stopped during startup');
  } finally {
    await stopListening();
  }
}

/** Not REMOVED, because the next start may be repaired after all. */
function abandoned(folder: string): EngineError {
  return new EngineError(
    'START_FAILED',
    'the other nodes have stopped repairing this node. Check that they can reach its Raft port. ' +
      `If this node was removed from its cluster, delete ${folder}.`,
  );
}

function explainStall(notice: RepairNotice | undefined): string {
  return notice?.learnerId === undefined
    ? "no other node has started the repair (the other nodes must have a leader, and be able to reach the damaged node's Raft port)"
    : 'the other nodes disagree about who the members are, so one of them may be cut off';
}

function idsOf({ members }: ClusterView): string {
  return members
    .map(({ id }) => id)
    .sort()
    .join();
}

function parseNotice(body: string): RepairNotice | undefined {
  try {
    return repairNoticeSchema.parse(JSON.parse(body));
  } catch {
    return undefined;
  }
}
