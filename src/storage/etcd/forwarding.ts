import { StoreError } from '../kv/store-error.js';
import type { Commit, CommitResult } from '../kv/store.js';
import { longestWait } from '../kv/unhurried-pace.js';
import { batchLimits, budgets } from './budgets.js';
import type { ForwardOptions, ForwardSupervisor } from './forward-supervisor.js';
import { sizeOf, type GroupCommit } from './group-commit.js';

/** The node whose member is the leader. It combines the commits of all nodes in batches. */
export interface LeaderNode {
  /** Whether it accepts commits now. False if this node is the leader. */
  readonly taking: boolean;
  /** Throws StoreError. Unless the code is UNKNOWN_OUTCOME, the commit was not applied and never will be. */
  commit(commit: Commit, options: ForwardOptions): Promise<CommitResult>;
}

/**
 * Forwards commits to the leader's node, so that the commits of all nodes share batches. If the leader's node
 * is not available and has certainly not applied a commit, this node commits it itself. If it may have
 * applied the commit, the outcome is unknown, as after a lost transaction.
 */
export class Forwarding {
  private readonly running = new Set<Promise<CommitResult>>();

  constructor(
    private readonly node: LeaderNode,
    private readonly group: Pick<GroupCommit, 'submit'>,
    private readonly supervisor: ForwardSupervisor,
  ) {}

  async submit(commit: Commit): Promise<CommitResult> {
    if (!this.node.taking || sizeOf(commit) > batchLimits.forwarded) return this.group.submit(commit);
    const forwarded = this.forward(commit);
    this.running.add(forwarded);
    try {
      return await forwarded;
    } finally {
      this.running.delete(forwarded);
    }
  }

  /** Waits until all forwarded commits have ended. */
  async drain(): Promise<void> {
    await Promise.allSettled(this.running);
  }

  private async forward(commit: Commit): Promise<CommitResult> {
    const expires = performance.now() + budgets.commit;
    const wait = commit.canWait ? longestWait : 0;
    try {
      return await this.supervisor.run((options) => this.node.commit(commit, options), wait);
    } catch (error) {
      if (!(error instanceof StoreError) || (error.code !== 'UNAVAILABLE' && error.code !== 'CLOSED'))
        throw error;
    }
    return this.group.submit(commit, expires);
  }
}
