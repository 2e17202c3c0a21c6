export type EngineErrorCode =
  /** No etcd program was found, or it does not run. */
  | 'NO_PROGRAM'
  /** The etcd program is too old. */
  | 'PROGRAM_TOO_OLD'
  /** The etcd program can't take over this node's data, or join the others, until they have run a version between. */
  | 'PROGRAM_TOO_NEW'
  /** The peers are malformed, or this node is not one of them. */
  | 'BAD_PEERS'
  /** The configured peers are not the cluster's members. */
  | 'PEERS_DIFFER'
  /** The cluster was created with TLS between its nodes and is configured without it, or the other way round. */
  | 'TLS_DIFFERS'
  /** The cluster has this node as a member, but the folder is empty. */
  | 'DATA_LOST'
  /** The folder belongs to an earlier cluster of these nodes. */
  | 'EARLIER_CLUSTER'
  /** Two copies of a folder would run as one member. */
  | 'DUPLICATE'
  /** The cluster has removed this node, or will never admit it. */
  | 'REMOVED'
  /** This node has got the certificates of a rotation that it missed. The next start uses them. */
  | 'REISSUED'
  /** The members changed while this node was joining. The next start asks for them again. */
  | 'MEMBERS_CHANGED'
  /** This node's data differs from that of a majority of the members. */
  | 'DIVERGED'
  /** This node's data can't be trusted. The next start repairs it: see `DataGuard`. */
  | 'DAMAGED'
  /** This node can't listen on its Raft address. */
  | 'PORT_TAKEN'
  /** The member ended before it was ready, or was not ready in time. */
  | 'START_FAILED'
  /** The engine was closed during the call. */
  | 'CLOSED'
  /** There is no such member. */
  | 'NO_SUCH_MEMBER'
  /** Another member has this node id or address. */
  | 'MEMBER_EXISTS'
  /** The change would endanger the quorum, or needs members that don't answer. */
  | 'UNSAFE'
  /** No majority has answered in time. A change may have been made. */
  | 'UNAVAILABLE';

/** An error of the engine. Its message is one line and says what to do. */
export class EngineError extends Error {
  override readonly name = 'EngineError';

  constructor(
    readonly code: EngineErrorCode,
    message: string,
    options?: { cause?: unknown },
  ) {
    super(message, options);
  }
}

/** The node's folder is empty, but the cluster knows that the node had data. */
export function dataLost(nodeId: string): EngineError {
  return new EngineError(
    'DATA_LOST',
    `${nodeId} is a member of a running cluster, but its data is missing. ` +
      `Put its data folder back, or replace the member ${nodeId} from another node and then start this node again.`,
  );
}

/** `address`: HOST:PORT of this machine. */
export function portTaken(address: string, cause?: unknown): EngineError {
  const message = `the Raft port ${address} is in use by another program. Stop that program, or choose another port.`;
  return new EngineError('PORT_TAKEN', message, { cause });
}
