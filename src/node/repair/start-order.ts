// A folder can be older than any witness knows, because witnesses hear of its progress only every few seconds. Its vote could
// then elect a leader that lacks acknowledged writes. So no more members start than an election needs, newest log first: the
// winner needs the vote of each, and no member votes for a log that is older than its own.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from 'pino';
import { standings, type Reply, type Testimony } from './testimony.js';

/** Milliseconds between requests. */
const pause = 200;
/** Milliseconds to wait for the other nodes to elect a leader, and the limit while one of them is still opening its data. */
const timeout = 10_000;
const longestWait = 60_000;

export type StartOrderDependencies = {
  readonly nodeId: string;
  readonly voters: readonly string[];
  /** Where this node's log ends. */
  readonly log: { readonly term: number; readonly index: number };
  /** Exchanges testimonies with these nodes. The replies arrive through `hear`. */
  readonly ask: (nodeIds: readonly string[]) => Promise<unknown>;
  /** Whether the node's member responds on its Raft port. */
  readonly memberRuns: (nodeId: string) => Promise<boolean>;
  readonly logger: Pick<Logger, 'info' | 'warn'>;
};

/** Holds back a starting member while the others can elect a leader without it. */
export class StartOrder {
  /** `unknown`: the node is still checking its files, or its member runs although the node doesn't testify. */
  private readonly others = new Map<string, Testimony | 'unknown'>();
  private readonly lastReplies = new Map<string, Reply>();

  constructor(private readonly dependencies: StartOrderDependencies) {}

  hear(nodeId: string, reply: Reply): void {
    this.lastReplies.set(nodeId, reply);
    if (reply === undefined) this.others.delete(nodeId);
    else if (reply !== 'late') this.others.set(nodeId, reply === 'preparing' ? 'unknown' : reply);
  }

  /** Call this after the first exchange with each node. `ran`: the results of `memberRuns` during those exchanges. */
  async awaitTurn(ran: ReadonlyMap<string, Promise<boolean>>, isOver: () => boolean): Promise<void> {
    const { ask, memberRuns, logger } = this.dependencies;
    const began = performance.now();
    let deadline = began + timeout;
    for (const [nodeId, runs] of ran) await this.countIfRunning(nodeId, async () => runs);
    // A silent node makes the first exchanges take seconds, so the decision always rests on newer ones.
    for (let round = 0; !this.isSettled && !isOver(); round += 1) {
      const nodeIds = [...this.others.keys()];
      await ask(nodeIds);
      await Promise.all(nodeIds.map(async (nodeId) => this.countIfRunning(nodeId, memberRuns)));
      if (!this.mustWait) return;
      if (round === 0) logger.info({}, 'waiting for the other nodes to elect a leader');
      // This check can take seconds, so it would delay the usual, quick start.
      if (performance.now() > deadline - timeout / 2 && (await this.isAnyOpening()))
        deadline = Math.min(performance.now() + timeout, began + longestWait);
      if (performance.now() > deadline)
        return logger.warn(
          {},
          `no leader was found within ${Math.round((deadline - began) / 1_000)} seconds, so this node is starting anyway. If this happens again, check the other nodes' logs and the connections between the nodes.`,
        );
      await sleep(pause);
    }
  }

  /** Whether another node cannot vote yet because it is checking its files, or its member is opening its database. */
  private async isAnyOpening(): Promise<boolean> {
    const isOpening = async ([nodeId, reply]: [string, Reply]): Promise<boolean> => {
      if (typeof reply !== 'object') return reply === 'preparing';
      if (reply.standing !== standings.starting || reply.isWaiting) return false;
      return !(await this.dependencies.memberRuns(nodeId));
    };
    return (await Promise.all([...this.lastReplies].map(isOpening))).includes(true);
  }

  private async countIfRunning(nodeId: string, runs: (nodeId: string) => Promise<boolean>): Promise<void> {
    const isMissing = (): boolean => !this.isSettled && !this.others.has(nodeId);
    if (isMissing() && (await runs(nodeId)) && isMissing()) this.others.set(nodeId, 'unknown');
  }

  private get isSettled(): boolean {
    const others = [...this.others.values()];
    return others.some((one) => one !== 'unknown' && one.standing === standings.leads);
  }

  private get mustWait(): boolean {
    const { nodeId, voters } = this.dependencies;
    const others = [...this.others].map(([id, other]) => ({ id, other, order: this.compareLog(other) }));
    // The vote of the newest log can only help.
    if (this.isSettled || others.every(({ order }) => order < 0)) return false;
    const first = others.filter(
      ({ id, other, order }) =>
        voters.includes(id) &&
        (other === 'unknown' || !other.isWaiting || order > 0 || (order === 0 && id < nodeId)),
    );
    return 2 * first.length > voters.length;
  }

  /** Positive if the other node's log may be newer than this one's, and negative if it is older. */
  private compareLog(other: Testimony | 'unknown'): number {
    const { log } = this.dependencies;
    if (other === 'unknown' || other.standing !== standings.starting) return 1;
    return (other.startTerm ?? Infinity) - log.term || other.startIndex - log.index;
  }
}
