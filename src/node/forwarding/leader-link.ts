import type { ForwardOptions } from '../../storage/etcd/forward-supervisor.js';
import type { LeaderNode } from '../../storage/etcd/forwarding.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Commit, CommitResult } from '../../storage/kv/store.js';
import type { NodeAddress, NodeClient } from '../peers/node-client.js';
import { ForwardingClient } from './forwarding-client.js';
import { ForwardingWriter, type Supervise } from './forwarding-writer.js';

/**
 * Milliseconds without an answer after which the stream is replaced. Its connection may be lost without an
 * error.
 */
const patience = 5_000;
/** Milliseconds between the end of a stream and the next attempt. */
const pause = 1_000;

/** `commitSecret`: the secret that the nodes share and never send. */
export type LeaderAddress = NodeAddress & { readonly commitSecret: string };

/** Keeps a stream open to the leader's node, over which this node forwards commits and operations. */
export class LeaderLink implements LeaderNode {
  private line: ForwardingClient | undefined;
  /** All streams that have not ended, including those to earlier leaders. */
  private readonly lines = new Set<ForwardingClient>();
  private lineWriter: ForwardingWriter | undefined;
  private address = '';
  private secret: string | undefined;
  /** Earliest time of the next attempt at this address, from `performance.now`. */
  private next = 0;
  /** Called repeatedly while `isLate`. */
  onLate = (): void => undefined;

  constructor(private readonly calls: Pick<NodeClient, 'commits'>) {}

  get taking(): boolean {
    return this.line !== undefined && this.line.taking && !this.line.isDoubted;
  }

  /** Whether an answer has been missing for so long that the other node may hang. */
  get isLate(): boolean {
    return this.line?.isLate ?? false;
  }

  /** Takes no commits until the other node has shown that it is there. */
  doubt(): void {
    this.line?.doubt();
  }

  /** The same object for as long as the stream lasts; undefined while it takes no operations. */
  writer(supervise: Supervise): ForwardingWriter | undefined {
    const { line } = this;
    if (!line?.taking || !line.takesOperations) return undefined;
    if (this.lineWriter?.line !== line) this.lineWriter = new ForwardingWriter(line, supervise);
    return this.lineWriter;
  }

  async commit(commit: Commit, options: ForwardOptions): Promise<CommitResult> {
    if (!this.line) throw new StoreError('UNAVAILABLE', 'there is no connection to the leader');
    return this.line.commit(commit, options);
  }

  /**
   * Connects to the current leader. Call this regularly. `leader`: undefined if this node leads or can't
   * forward commits.
   */
  follow(leader: LeaderAddress | undefined): void {
    const address = leader?.address ?? '';
    // The other node ends a stream whose secret it no longer accepts.
    if (address !== this.address || leader?.secret !== this.secret) {
      this.line?.leave();
      this.line = undefined;
      this.address = address;
      this.secret = leader?.secret;
      this.next = 0;
    }
    for (const line of this.lines) if (line.silence > patience) line.cancel();
    if (!leader || this.line || performance.now() < this.next) return;
    const line = new ForwardingClient(this.calls.commits(leader), leader.commitSecret, () => {
      this.lines.delete(line);
      if (this.line !== line) return;
      this.line = undefined;
      this.next = performance.now() + pause;
    });
    line.onLate = () => {
      if (this.line === line) this.onLate();
    };
    this.line = line;
    this.lines.add(line);
  }

  /** Ends every stream at once. */
  close(): void {
    for (const line of this.lines) line.cancel();
  }
}
