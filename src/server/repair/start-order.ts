// A folder can be older than any witness knows, because witnesses hear of its progress only every few seconds. Its vote could
// then elect a leader that lacks acknowledged writes. So no more members start than an election needs, newest log first: the
// winner needs the vote of each, and no member votes for a log that is older than its own.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from 'pino';
import { standings } from './testimony.js';
import type { Reply, Testimony } from './testimony.js';

/** Milliseconds between two questions, and after which the others seem unable to elect a leader by themselves. */
const pause = 100;
const patience = 10_000;

export type StartOrderDependencies = {
  readonly nodeId: string;
  readonly voters: readonly string[];
  /** Whether the node's member has responded on its Raft port, at this node's start. */
  readonly memberRan: (nodeId: string) => Promise<boolean> | undefined;
  /** Where this node's log ends. */
  readonly log: { readonly term: number; readonly index: number };
  /** Exchanges testimonies with these nodes. The replies arrive through `hear`. */
  readonly ask: (nodeIds: ReadonlySet<string>) => Promise<unknown>;
  readonly logger: Pick<Logger, 'info' | 'warn'>;
};

/** Holds back a starting member while the others can elect a leader without it. */
export class StartOrder {
  private readonly heard = new Map<string, Testimony>();
  /** The nodes that don't testify although their members run. They may be stalled, or refuse an old copy's secrets. */
  private readonly mute = new Set<string>();
  /** A node on 0.4.0 or older cannot say that it leads. */
  private hasOlderNode = false;

  constructor(private readonly dependencies: StartOrderDependencies) {}

  get term(): number {
    return this.dependencies.log.term;
  }

  hear(nodeId: string, reply: Reply): void {
    if (reply === 'unsupported') this.hasOlderNode = true;
    else if (reply === undefined) this.heard.delete(nodeId);
    else if (reply !== 'late') this.heard.set(nodeId, reply);
  }

  /** Call this after the first exchange with each node. */
  async awaitTurn(isOver: () => boolean): Promise<void> {
    const { voters, memberRan, ask, logger } = this.dependencies;
    for (const voter of voters)
      if (!this.isSettled && !this.heard.has(voter) && (await memberRan(voter))) this.mute.add(voter);
    const deadline = performance.now() + patience;
    // A silent node makes the first exchanges take seconds, so the decision always rests on newer ones.
    for (let round = 0; !this.isSettled && !isOver(); round += 1) {
      await ask(new Set(this.heard.keys()));
      if (!this.mustWait) return;
      if (round === 0) logger.info({}, 'waiting for the other nodes to elect a leader');
      if (performance.now() > deadline)
        return logger.warn({}, 'no other node reports that it leads, so this node stops waiting');
      await sleep(pause);
    }
  }

  private get isSettled(): boolean {
    return this.hasOlderNode || [...this.heard.values()].some(({ standing }) => standing === standings.leads);
  }

  private get mustWait(): boolean {
    const { voters } = this.dependencies;
    return !this.isSettled && 2 * voters.filter((voter) => this.goesFirst(voter)).length > voters.length;
  }

  private goesFirst(voter: string): boolean {
    const { nodeId, log } = this.dependencies;
    const other = this.heard.get(voter);
    if (!other) return this.mute.has(voter);
    if (other.waitingTerm === undefined) return true;
    const lead = other.waitingTerm - log.term || other.startIndex - log.index;
    return lead === 0 ? voter < nodeId : lead > 0;
  }
}
