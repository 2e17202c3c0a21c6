// A member sends over streams that the others open to its Raft port. If that port is blocked, etcd goes on writing into the
// dead streams: the member hears everything, and nobody hears it. A new process has no such streams, and sends over
// connections that it opens itself. These are too slow for a leader (docs/development/design/cluster.md#choosing-the-leader).
import type { Logger } from 'pino';

/** Milliseconds between checks of the port: while reads hang or a leader is blocked, and otherwise. */
const checkIntervals = { urgent: 1_000, routine: 5_000 };
/** Milliseconds between restarts while the port stays blocked. */
const restartInterval = 5 * 60_000;
/** Milliseconds between attempts to resign, because each pauses writing. */
const resignInterval = 10_000;

export type PortState = 'open' | 'blocked' | 'unknown';

export type RaftPortGuardDependencies = {
  /** At the last check of the member. */
  readonly state: () => { readonly leads: boolean; readonly serving: boolean };
  /** Whether the member leads now; undefined if it does not respond. */
  readonly leadsNow: () => Promise<boolean | undefined>;
  /** Whether a quorum read succeeds promptly. */
  readonly reachesQuorum: () => Promise<boolean>;
  /** `isRoutine`: nothing seems wrong, so one node that reaches the port is proof enough. */
  readonly checkPort: (isRoutine: boolean) => Promise<PortState>;
  readonly restartMember: () => void;
  readonly resign: () => Promise<void>;
  /** Monotonic. */
  readonly now: () => number;
  readonly logger: Pick<Logger, 'info' | 'warn'>;
};

/** Keeps a node whose inbound Raft port is blocked in service, and out of the lead. */
export class RaftPortGuard {
  /** From a check that finds the port blocked until one finds it open. */
  blocked = false;
  /** Number of the last checks in a row that have found it blocked. */
  private confirmations = 0;
  private stalled = false;
  private led = false;
  private readonly last = { check: -Infinity, restart: -Infinity, resign: -Infinity };

  constructor(private readonly dependencies: RaftPortGuardDependencies) {}

  get isTroubled(): boolean {
    return this.stalled || this.blocked;
  }

  /** Call this a few times a second. It costs a healthy follower nothing. */
  async step(): Promise<void> {
    const { state, reachesQuorum, now } = this.dependencies;
    const { leads, serving } = state();
    this.stalled = (leads || this.led || this.stalled || !serving) && !(await reachesQuorum());
    this.led = leads;
    if (!leads && !this.stalled && !this.blocked) return;
    const isUrgent = this.stalled || (leads && this.blocked);
    if (now() - this.last.check >= checkIntervals[isUrgent ? 'urgent' : 'routine']) await this.check();
    if (isUrgent && this.confirmations > 0) await this.recover();
  }

  private async check(): Promise<void> {
    const { checkPort, now } = this.dependencies;
    const port = await checkPort(!this.stalled && !this.blocked);
    this.last.check = now();
    this.confirmations = port === 'blocked' ? this.confirmations + 1 : 0;
    if (port === 'blocked' && !this.blocked) {
      this.blocked = true;
    } else if (port === 'open' && this.blocked) {
      this.blocked = false;
      this.last.restart = -Infinity;
    }
  }

  /** Never restarts a leader: one that nobody hears steps down by itself. */
  private async recover(): Promise<void> {
    const { leadsNow, restartMember, resign, now, logger } = this.dependencies;
    const leads = await leadsNow();
    if (leads && this.confirmations > 1 && now() - this.last.resign >= resignInterval) {
      this.last.resign = now();
      await resign();
      this.stalled = false;
    } else if (leads === false && this.stalled && now() - this.last.restart >= restartInterval) {
      // An election may have ended during the check, and one lost packet can fail a probe.
      if (await this.dependencies.reachesQuorum()) return;
      this.last.restart = now();
      logger.warn({}, 'restarting etcd so that it uses outgoing connections to the other nodes');
      restartMember();
    }
  }
}

/** Another voter. */
export interface Witness {
  /** Whether this node promptly reaches the witness's Raft port. */
  isReachable(): Promise<boolean>;
  /** What the witness finds at this node's Raft port, in twice the time. */
  probe(): Promise<PortState>;
}

/**
 * Finds out whether the inbound direction alone keeps this node from a majority. Overload, slow links and partitions also
 * fail the faster probes of the other direction or of the own port, and give `unknown`.
 */
export async function checkRaftPort(
  witnesses: readonly Witness[],
  respondsLocally: () => Promise<boolean>,
): Promise<PortState> {
  const reports = witnesses.map(async (witness): Promise<PortState> => {
    const report = witness.probe();
    return (await witness.isReachable()) ? report : 'unknown';
  });
  const [isUp, states] = await Promise.all([respondsLocally(), Promise.all(reports)]);
  const completesMajority = (state: PortState): boolean =>
    states.filter((one) => one === state).length >= witnesses.length / 2;
  if (completesMajority('open')) return 'open';
  return isUp && completesMajority('blocked') ? 'blocked' : 'unknown';
}
