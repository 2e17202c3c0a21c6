import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { EngineError, dataLost } from './engine-error.js';
import type { EngineLogger } from './engine-logger.js';
import {
  formingPath,
  type ClusterView,
  type FormingNode,
  type PeerClient,
  type PeerTransport,
} from './peer-client.js';
import { describeDifference, type Address, type Peers } from './peers.js';
import { listenOnRaftPort } from './raft-port-listener.js';

/** How etcd starts a member without data. etcd ignores it if the member has data. */
export type StartPlan = {
  readonly state: 'new' | 'existing';
  /** Node ids and Raft addresses, and the members' URLs where the cluster has told them. */
  readonly members: readonly (readonly [id: string, address: string, urls?: readonly string[]])[];
  /** The same for all members of a cluster, and different for each cluster. */
  readonly token: string;
};

export type FormationOptions = {
  readonly nodeId: string;
  readonly peers: Peers;
  readonly listen: Address;
  readonly transport: PeerTransport;
  readonly client: PeerClient;
  readonly logger: EngineLogger;
  readonly signal: AbortSignal;
} & FormationTiming;

/** All in milliseconds. */
export type FormationTiming = {
  /** Between rounds of questions. Default: 250. */
  readonly interval?: number;
  /** Until a problem is reported, which may pass by itself. Default: 3,000. */
  readonly patience?: number;
};

const defaultTiming = { interval: 250, patience: 3_000 };

/** The plan for a member that has data, with which etcd continues. */
export function planToResume(peers: Peers): StartPlan {
  return { state: 'existing', members: Object.entries(peers), token: tokenOf(peers) };
}

/**
 * Decides how a member without data starts: it founds a new cluster with the other nodes, or joins an
 * existing cluster that has added it.
 *
 * A member that has lost its data must not start again as the same member, because it could vote against
 * entries that it has acknowledged. So a new cluster is only formed if a majority of the configured nodes is
 * known to have no data. Nodes without data say so on their Raft ports while they wait; etcd uses these ports
 * later. If a majority has lost its data, the cluster is lost anyway: Raft tolerates no more than a minority
 * of failures.
 *
 * Waits without a time limit. Throws EngineError PEERS_DIFFER, DATA_LOST, PORT_TAKEN, CLOSED.
 */
export async function planToBegin(options: FormationOptions): Promise<StartPlan> {
  const { nodeId, peers, signal, interval = defaultTiming.interval } = options;
  const stopListening = await listenOnRaftPort(options, formingPath, (): FormingNode => ({ nodeId, peers }));
  try {
    const forming = new Forming(options);
    for (;;) {
      const plan = await forming.ask();
      if (plan) return plan;
      await sleep(interval, undefined, { signal });
    }
  } catch (error) {
    if (signal.aborted) throw new EngineError('CLOSED', 'the node was stopped during startup');
    throw error;
  } finally {
    await stopListening();
  }
}

/** What a node without data has learned from the others. */
class Forming {
  private readonly others: readonly (readonly [id: string, address: string])[];
  private readonly majority: number;
  /** Ids of the nodes that are known to have no data. They stay in this set once they have founded a cluster. */
  private readonly fresh: Set<string>;
  /** Nodes whose configured peers differ from this node's, and how. */
  private readonly different = new Map<string, string>();
  private readonly patience: number;
  private readonly began = performance.now();
  private told = false;
  /** Whether a new cluster without a quorum so far was founded without TLS. */
  private plainText = false;
  /** When the cluster first refused this node. */
  private refusedSince: number | undefined;

  constructor(private readonly options: FormationOptions) {
    const { nodeId, peers, patience = defaultTiming.patience } = options;
    this.patience = patience;
    this.others = Object.entries(peers).filter(([id]) => id !== nodeId);
    this.majority = Math.floor(Object.keys(peers).length / 2) + 1;
    this.fresh = new Set([nodeId]);
  }

  /** Asks all other nodes once. */
  async ask(): Promise<StartPlan | undefined> {
    const answers = await Promise.all(this.others.map(([id, address]) => this.askOne(id, address)));
    const verdicts = answers.filter((answer) => answer !== undefined);
    const refusal = verdicts.find((verdict) => verdict instanceof EngineError);
    if (refusal) {
      // Members may not know the latest change of members yet.
      this.refusedSince ??= performance.now();
      if (performance.now() - this.refusedSince > this.patience) throw refusal;
      return undefined;
    }
    this.refusedSince = undefined;
    const plan = verdicts.find((verdict) => typeof verdict === 'object');
    if (plan) return plan as StartPlan;
    if (this.fresh.size >= this.majority) return this.newCluster();
    this.complain();
    return undefined;
  }

  private newCluster(): StartPlan {
    const { peers, transport } = this.options;
    const scheme = this.plainText ? 'http' : transport.scheme;
    const members = Object.entries(peers).map(([id, at]) => [id, at, [`${scheme}://${at}`]] as const);
    return { state: 'new', members, token: tokenOf(peers) };
  }

  /** Undefined if the node does not answer, or is waiting as well. */
  private async askOne(id: string, address: string): Promise<Verdict | undefined> {
    const { client, signal, peers } = this.options;
    const call = { deadline: 1_000, signal };
    const view = await client.cluster(address, call);
    if (view) {
      const verdict = judge(view, this.options);
      if (verdict === 'lifeless') {
        this.fresh.add(id);
        this.plainText ||= view.members.some(({ urls }) => urls.every(isPlain));
      }
      return verdict;
    }
    const waiting = await client.forming(address, call);
    if (waiting?.nodeId !== id) return undefined;
    const difference = describeDifference(peers, waiting.peers);
    if (difference === undefined) this.fresh.add(id);
    else this.learnDifferent(id, difference);
    return undefined;
  }

  private learnDifferent(id: string, difference: string): void {
    if (this.different.has(id)) return;
    this.different.set(id, difference);
    this.options.logger.warn(
      {},
      `${id} is configured with different peers than this node. In its configuration, ${difference}.`,
    );
    if (this.different.size < this.majority) return;
    throw new EngineError(
      'PEERS_DIFFER',
      `most nodes are configured with different peers (${difference}). Use the same "peers" on all nodes.`,
    );
  }

  private complain(): void {
    if (this.told || performance.now() - this.began < this.patience) return;
    this.told = true;
    const missing = this.others.filter(([id]) => !this.fresh.has(id)).map(([id]) => id);
    const message = `a new cluster needs ${this.majority} running nodes to form. Start ${missing.join(', ')}.`;
    this.options.logger.warn({ missing }, message);
  }
}

/** `lifeless`: as far as the member knows, its cluster has never had a quorum. */
type Verdict = StartPlan | EngineError | 'lifeless';

/** Derives from a member's view of its cluster what this node should do. */
function judge({ members }: ClusterView, { nodeId, peers }: FormationOptions): Verdict {
  const real = peersOf(members, peers);
  const difference = describeDifference(real, peers);
  if (difference !== undefined) {
    return new EngineError(
      'PEERS_DIFFER',
      `the configured peers differ from the members of the running cluster (${difference}). Correct the configuration, or add this node as a member first.`,
    );
  }
  if (members.some(({ address, started }) => address === peers[nodeId] && started)) {
    return dataLost(nodeId);
  }
  if (!members.some(({ started }) => started)) return 'lifeless';
  // If two members start as 'existing' at the same time, each waits for the other for ever. Members of the
  // first list that start late avoid this by starting as 'new'.
  const [ownUrl = ''] = members.find(({ address }) => address === peers[nodeId])?.urls ?? [];
  const late = members.some(({ id }) => id === bootstrapId(ownUrl, tokenOf(peers)));
  return { ...planForMembers(members, peers), ...(late && { state: 'new' }) };
}

/** The plan for a member without data that is among these members of a running cluster. */
export function planForMembers(members: ClusterView['members'], peers: Peers): StartPlan {
  const urlsOf = new Map(members.map(({ address, urls }) => [address, urls]));
  const list = Object.entries(peersOf(members, peers)).map(
    ([id, at]) => [id, at, urlsOf.get(at) ?? []] as const,
  );
  return { state: 'existing', members: list, token: tokenOf(peers) };
}

/** Whether a member with this peer URL listens without TLS. */
export function isPlain(url: string): boolean {
  return url.startsWith('http://');
}

/** Members that have never started have no name yet, so their addresses identify them. */
export function peersOf(members: ClusterView['members'], configured: Peers): Peers {
  const byAddress = new Map(Object.entries(configured).map(([id, address]) => [address, id]));
  return Object.fromEntries(
    members.map(({ id, name, address }) => [name || (byAddress.get(address) ?? id), address]),
  );
}

function tokenOf(peers: Peers): string {
  const list = Object.entries(peers).map(([id, address]) => `${id}=${address}`);
  return `holdfast-${createHash('sha256').update(list.sort().join()).digest('hex').slice(0, 16)}`;
}

/**
 * The id that etcd gives to a member of a new cluster. It depends on the member's only peer URL and on the
 * token (etcd, server/etcdserver/api/membership/member.go). Members that are added later get other ids.
 */
function bootstrapId(url: string, token: string): string {
  const hash = createHash('sha1')
    .update(url + token)
    .digest();
  return hash.readBigUInt64BE().toString(16);
}
