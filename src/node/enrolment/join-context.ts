import type { Logger } from 'pino';
import type { ClusterMember, Membership } from '../../cluster/etcd-supervisor/membership.js';
import type { Repair } from '../../cluster/repair/repair-store.js';
import type { JoinStore } from './join-store.js';

/** What the cluster's side of joining needs from its node. */
export type JoinContext = {
  readonly nodeId: string;
  readonly store: JoinStore;
  readonly membership: Pick<Membership, 'current' | 'list' | 'add' | 'remove' | 'replace'>;
  readonly currentRepair?: () => Promise<Repair | undefined>;
  /** Whether this node, or another that it asks, reaches the member's Raft port. */
  readonly isUp: (member: ClusterMember) => Promise<boolean>;
  /** HOST:PORT of the member's peer port; undefined until its node has announced it. */
  readonly peerAddress: (member: ClusterMember) => string | undefined;
  /** The schema of the cluster's data. */
  readonly schema: () => Promise<number>;
  readonly etcdVersion: () => string;
  /** The configuration that all nodes share, as JSON. */
  readonly settings: () => string;
  /** The service's time. */
  readonly now: () => number;
  readonly logger: Pick<Logger, 'debug' | 'info' | 'warn'>;
};
