// Most versions of etcd never time out their Raft streams. After an outage, those wait in TCP's backoff for about as long again.
// Only a new process has new streams (docs/development/design/cluster.md#the-end-of-an-outage).
import type { Logger } from 'pino';
import { has, streamTimeouts } from '../../cluster/etcd-supervisor/etcd-version.js';
import type { MemberStatus } from '../../cluster/etcd-supervisor/member-status.js';
import { backOffDelay } from '../../platform/retry/back-off.js';

/** Milliseconds that the same picture must last. Each restart doubles them, so that a slow link has time to catch up. */
const stableTime = { first: 3_000, longest: 12_000 };
/** Milliseconds with a leader after which the doubling starts over. */
const steadyTime = 10_000;

/** `down`: its machine responds, so a member that has ended there has closed its streams. */
export type VoterContact = 'responds' | 'silent' | 'down';

export type DeadStreamsDependencies = {
  /** At the last check. Undefined also after a restart, until the member has reached a majority. */
  readonly member: () => Pick<MemberStatus, 'hasLeader' | 'version'> | undefined;
  /** Probes each other voter over a new connection, always in the same order. */
  readonly probeVoters: () => Promise<readonly VoterContact[]>;
  /** Milliseconds that the member's last start took. Undefined unless it runs. */
  readonly startDuration: () => number | undefined;
  readonly restartMember: () => void;
  /** Monotonic. */
  readonly now: () => number;
  readonly logger: Pick<Logger, 'warn'>;
};

/** Restarts a member without a leader whose streams are probably dead. That happens during the outage, when nobody waits for it. */
export class DeadStreams {
  private isLeaderless = false;
  /** What the probes have shown without a change. It causes one restart at most. */
  private picture: { readonly key: string; readonly since: number; isHandled: boolean } | undefined;
  private restarts = 0;
  private lastLeaderless = -Infinity;

  constructor(private readonly dependencies: DeadStreamsDependencies) {}

  /** Call this a few times a second. It costs nothing while the member has a leader. */
  async step(): Promise<void> {
    const { member, probeVoters, startDuration, restartMember, now, logger } = this.dependencies;
    if (!this.lacksLeader()) return;
    const began = now();
    const key = pictureOf(await probeVoters(), member() === undefined);
    if (key !== this.picture?.key)
      this.picture = key === undefined ? undefined : { key, since: began, isHandled: false };
    if (!this.lacksLeader() || this.picture?.isHandled !== false) return;
    // A large database takes a while to load, and would prolong a short outage.
    const wait = backOffDelay(this.restarts, stableTime) + (startDuration() ?? Infinity);
    if (now() - this.picture.since < wait) return;
    this.picture.isHandled = true;
    this.restarts += 1;
    logger.warn(
      {},
      'restarting etcd to replace its connections, because it has lost contact with the leader',
    );
    restartMember();
  }

  private lacksLeader(): boolean {
    const member = this.dependencies.member();
    const now = this.dependencies.now();
    if (member) this.isLeaderless = !member.hasLeader && !has(member.version, streamTimeouts);
    if (this.isLeaderless) {
      if (now - this.lastLeaderless > steadyTime) this.restarts = 0;
      this.lastLeaderless = now;
    } else this.picture = undefined;
    return this.isLeaderless;
  }
}

/**
 * Undefined if stopped members explain the lack of a leader. A majority that responds should have one, unless a firewall has
 * forgotten the streams. But a member that `isNew` may have a leader, and says nothing until it has caught up.
 */
function pictureOf(voters: readonly VoterContact[], isNew: boolean): string | undefined {
  const isMajority = voters.filter((one) => one === 'responds').length >= voters.length / 2;
  const isSuspect = isMajority ? !isNew : voters.includes('silent');
  return isSuspect ? voters.map((one) => one === 'silent').join() : undefined;
}
