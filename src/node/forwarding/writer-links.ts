import type { RemoteWriter } from '../../chat/writer/forwarding/remote-writer.js';
import type { Supervise } from './forwarding-writer.js';
import type { LeaderAddress, LeaderLink } from './leader-link.js';

type Link = Pick<LeaderLink, 'taking' | 'isLate' | 'onLate' | 'doubt' | 'writer' | 'follow' | 'close'>;

export type WriterLinksDependencies = {
  readonly nodeId: string;
  readonly toLeader: Link;
  readonly toStandby: Link;
  /** The IDs of the other nodes that are healthy and fit. */
  readonly peers: () => readonly string[];
  /** Undefined if nothing may be forwarded to that node. */
  readonly addressOf: (nodeId: string) => LeaderAddress | undefined;
};

/**
 * Chooses the node that writes to conversations. The leader's node can hang or be unreachable while its etcd member still
 * leads. The others would then all race for each head, so they use a standby: the healthy node with the lowest id.
 */
export class WriterLinks {
  private leaderId: string | undefined;

  constructor(private readonly dependencies: WriterLinksDependencies) {
    // The stream has to be open when the leader's node is given up. A race for the heads lasts long after its cause.
    dependencies.toLeader.onLate = () => dependencies.toStandby.follow(this.standby());
  }

  /** Undefined while this node has to commit by itself. `failed`: writers that the operation has tried in vain. */
  writer(supervise: Supervise, failed: readonly RemoteWriter[] = []): RemoteWriter | undefined {
    const { toLeader, toStandby } = this.dependencies;
    const leader = toLeader.writer(supervise);
    if (leader && !failed.includes(leader)) return leader;
    const standby = toStandby.writer(supervise);
    return standby && !failed.includes(standby) ? standby : undefined;
  }

  /**
   * Call this for each operation that another node forwards to this one. Unless this node leads, the other node has given
   * up on the leader's node, where this node's commits would wait just as long again.
   */
  noteForwarded(): void {
    this.dependencies.toLeader.doubt();
  }

  /** Call this regularly. `leaderId`: undefined if this node leads, or knows of no leader. */
  follow(leaderId: string | undefined): void {
    const { toLeader, toStandby, addressOf } = this.dependencies;
    // The stream to a new leader has until the next call to open.
    const isSilent = leaderId !== undefined && leaderId === this.leaderId && !toLeader.taking;
    this.leaderId = leaderId;
    toLeader.follow(leaderId === undefined ? undefined : addressOf(leaderId));
    toStandby.follow(isSilent || toLeader.isLate ? this.standby() : undefined);
  }

  close(): void {
    this.dependencies.toLeader.close();
    this.dependencies.toStandby.close();
  }

  /** Undefined if it is this node. */
  private standby(): LeaderAddress | undefined {
    const { nodeId, peers, addressOf } = this.dependencies;
    const [lowest] = peers()
      .filter((id) => id !== this.leaderId && id < nodeId)
      .sort();
    return lowest === undefined ? undefined : addressOf(lowest);
  }
}
