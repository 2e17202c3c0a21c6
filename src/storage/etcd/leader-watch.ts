import type { EtcdClient } from '../../cluster/etcd-client/etcd-client.js';
import { EtcdError } from '../../cluster/etcd-client/etcd-error.js';
import { quorumRead } from '../../cluster/etcd-client/quorum-read.js';
import { budgets } from './budgets.js';

export type WatchedRequest = {
  /** Aborts, with a text as reason, when waiting for the call is pointless. */
  readonly signal: AbortSignal;
  readonly abort: () => void;
  /** Call this after an answer that needs a majority. */
  answered(): void;
  /** Call this when the call has ended in any way. */
  end(): void;
};

type Running = {
  readonly since: number;
  readonly overdueAt: number;
  readonly term: bigint;
  readonly controller: AbortController;
  readonly onSuperseded: (() => void) | undefined;
  grace: NodeJS.Timeout | undefined;
};

/**
 * Ends calls that hang because of the leader. It checks the member's status only while a call takes too long
 * or there is no leader.
 *
 * - After `budgets.leaderless` without a leader, running calls end and new ones should be refused. The same
 *   applies if no connection to the member is possible for this time.
 * - The same applies if no call was answered for `budgets.unanswered` while one was running. The member's own
 *   status does not count here: a member with a hanging disk still names a leader but answers no calls, and a
 *   member on an overloaded machine may not report its status in time but does answer calls. A read by this
 *   class finds out when calls are answered again.
 * - A call from an earlier term than the current leader's was probably forwarded to a leader that died. etcd
 *   would let it wait for 7 s. It ends after a short grace period, in which a call that only waited for a new
 *   leader gets its answer. Ending a call is safe: a read is repeated, and a commit gets an unknown outcome,
 *   which stays true if the old leader's message is applied later. A repeated commit checks the same
 *   revisions, so at most one of the two is applied.
 */
export class LeaderWatch {
  private readonly calls = new Set<Running>();
  private readonly stopping = new AbortController();
  private timer: NodeJS.Timeout | undefined;
  private looking = false;
  private term = 0n;
  private leaderlessSince: number | undefined;
  /** True while no calls are answered, whatever status the member reports. */
  private unanswered = false;
  private lastAnswer = -Infinity;

  constructor(
    private readonly client: EtcdClient,
    /** Called when `lost` has become true. Can be called more than once. */
    private readonly onLost: () => void,
  ) {}

  /** Whether the member has had no leader, or has not answered, for too long. */
  get lost(): boolean {
    const { leaderlessSince } = this;
    if (this.unanswered) return true;
    return leaderlessSince !== undefined && performance.now() - leaderlessSince >= budgets.leaderless;
  }

  /** Milliseconds since an answer that needs a majority. */
  get silence(): number {
    return performance.now() - this.lastAnswer;
  }

  /** Whether a running call has taken longer than `budgets.slow`. */
  get isWaiting(): boolean {
    const now = performance.now();
    for (const { overdueAt } of this.calls) if (now >= overdueAt) return true;
    return false;
  }

  /** Call this with the term of every answer. */
  observe(term: bigint | undefined): void {
    if (term !== undefined && term > this.term) this.term = term;
  }

  /**
   * `onSuperseded`: called when there is a new leader. The call then ends after a short grace period. `wait`: milliseconds
   * for which it may be held back on purpose.
   */
  begin(onSuperseded?: () => void, wait = 0): WatchedRequest {
    const controller = new AbortController();
    const since = performance.now();
    const call: Running = {
      since,
      overdueAt: since + wait + budgets.slow,
      term: this.term,
      controller,
      onSuperseded,
      grace: undefined,
    };
    this.calls.add(call);
    this.timer ??= setInterval(() => this.tick(), budgets.poll);
    return {
      signal: controller.signal,
      abort: () => controller.abort('given up'),
      answered: () => {
        this.lastAnswer = performance.now();
      },
      end: () => {
        clearTimeout(call.grace);
        this.calls.delete(call);
      },
    };
  }

  /** Ends every call. Idempotent. */
  close(): void {
    clearInterval(this.timer);
    this.stopping.abort();
    for (const { controller } of this.calls) controller.abort('the store is closed');
  }

  private tick(): void {
    // The first call in the set is the oldest.
    const [oldest] = this.calls;
    if (!oldest && !this.doubtful) {
      clearInterval(this.timer);
      this.timer = undefined;
      return;
    }
    const now = performance.now();
    if (oldest && now - Math.max(oldest.since, this.lastAnswer) >= budgets.unanswered) {
      this.unanswered = true;
      this.giveUp('etcd is not responding');
    }
    if (!this.looking && (this.isWaiting || this.doubtful)) void this.look(now);
  }

  private get doubtful(): boolean {
    return this.unanswered || this.leaderlessSince !== undefined;
  }

  private async look(now: number): Promise<void> {
    this.looking = true;
    try {
      const { signal } = this.stopping;
      const { leader, raftTerm } = await this.client.status({ deadline: budgets.status, signal });
      if (leader === 0n) this.missLeader(now);
      else {
        this.seeLeader(raftTerm);
        if (this.unanswered) await this.probe(signal);
      }
    } catch (cause) {
      const slow = cause instanceof EtcdError && cause.code === 'OUTCOME_UNKNOWN';
      if (!slow && !this.stopping.signal.aborted) this.missLeader(now);
    }
    this.looking = false;
  }

  private missLeader(now: number): void {
    this.leaderlessSince ??= now;
    if (this.lost) this.giveUp('a majority of the nodes cannot be reached');
  }

  /** Sends a read that needs a majority. */
  private async probe(signal: AbortSignal): Promise<void> {
    try {
      await quorumRead(this.client, { deadline: budgets.read, signal });
      this.unanswered = false;
      this.lastAnswer = performance.now();
    } catch {
      // Still no answer.
    }
  }

  private giveUp(reason: string): void {
    for (const { controller } of this.calls) controller.abort(reason);
    this.onLost();
  }

  private seeLeader(term: bigint): void {
    this.leaderlessSince = undefined;
    this.observe(term);
    for (const call of this.calls) {
      if (call.term >= term || call.grace) continue;
      call.grace = setTimeout(() => call.controller.abort('the leader has changed'), budgets.grace);
      call.onSuperseded?.();
    }
  }
}
