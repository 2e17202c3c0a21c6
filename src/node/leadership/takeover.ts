// A leader's node can be too starved or cut off to step aside by itself, while its member still sends heartbeats. A follower
// whose requests suffer from that calls an election.
import type { Logger } from 'pino';
import { Attempts } from './attempts.js';
import type { Candidacies, Candidacy } from './leader-placement.js';
import { slowestUpTo, type Vitals } from './vitals.js';

/** Steps with slow requests and without a good response from the leader's node. */
const neededStrikes = 3;
/** Milliseconds for local work, from which a node is too loaded to judge the leader. */
const overloaded = 250;

export type TakeoverDependencies = {
  /** Undefined if the leader's node does not respond promptly. */
  readonly askLeader: () => Promise<Candidacy | undefined>;
  readonly askAll: () => Promise<Candidacies>;
  readonly ownVitals: () => Vitals;
  /** The last Raft entry that this node's member has applied. 0 if the member does not respond. */
  readonly ownIndex: () => Promise<number>;
  /** Does nothing if the term has ended, so only the first of several followers disturbs the cluster. */
  readonly campaign: (term: number) => Promise<unknown>;
  /** Monotonic. */
  readonly now: () => number;
  readonly logger: Pick<Logger, 'warn'>;
};

/** On a fit follower: replaces a leader that holds up the cluster and can't step aside. */
export class Takeover {
  private readonly attempts: Attempts;
  private strikes = 0;
  private term = 0;

  constructor(private readonly dependencies: TakeoverDependencies) {
    this.attempts = new Attempts(dependencies.now);
  }

  /** Call this every second. `isHeldUp`: this node's requests that need the leader are slow. */
  async step(term: number, isHeldUp: boolean): Promise<void> {
    const { askLeader, askAll, ownVitals, ownIndex, campaign, logger } = this.dependencies;
    if (term !== this.term) this.strikes = 0;
    this.term = term;
    if (!isHeldUp) {
      this.strikes = Math.max(0, this.strikes - 1);
      return;
    }
    const leader = await askLeader();
    this.strikes = leader && !leader.unfit ? 0 : Math.min(neededStrikes, this.strikes + 1);
    if (this.strikes < neededStrikes || !this.attempts.isDue) return;
    const others = [...(await askAll()).values()];
    if (others.some((one) => one?.leads && !one.unfit)) return;
    const isQuick = (vitals: Vitals): boolean => slowestUpTo('member', vitals) < overloaded;
    // A node that is ahead would refuse its vote. It also shows that the fault may be this node's link to the leader.
    const index = await ownIndex();
    const supporters = others.filter(
      (one) => one?.sound && !one.leads && one.appliedIndex <= index && isQuick(one.vitals),
    );
    if (!isQuick(ownVitals()) || supporters.length + 1 <= (others.length + 1) / 2) return;
    const state = leader ? 'is only partly working' : 'is not responding';
    logger.warn({ term }, `calling an election: requests are slow, and the leader ${state}`);
    this.attempts.note();
    await campaign(term);
  }
}
