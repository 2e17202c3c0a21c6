// The nodes' secrets are in etcd's files, and with `peers` the clients' gRPC port serves nodes too. So a node also shows a
// token that exists only in the memory of its process. It announces the token's hash in etcd, which a copy of a folder cannot.
import type { EtcdClient } from '../../cluster/etcd-client/etcd-client.js';
import type { Condition } from '../conditions/conditions.js';
import { hashOfToken, readNodeRecord, type NodeDirectory, type NodeRecord } from './node-directory.js';

/** What a request claims. */
export type TokenBearer = {
  /** A node id. */
  readonly sender: string | undefined;
  /** Commands have none. */
  readonly processToken: string | undefined;
};

/** Tells the running nodes of a cluster with `peers` from other callers that know the nodes' secrets. */
export class ProcessTokens {
  /** Requests whose token has matched. A `refresh` that is behind must not end their streams. */
  private readonly verified = new WeakSet<TokenBearer>();

  constructor(
    private readonly client: Pick<EtcdClient, 'range'>,
    private readonly directory: Pick<NodeDirectory, 'get' | 'hasFailedToAnnounce'>,
  ) {}

  /** Decides by the directory's last `refresh`. */
  accepts(bearer: TokenBearer): boolean {
    return this.matches(bearer, this.directory.get(bearer.sender ?? ''));
  }

  /** Like `accepts`, but asks etcd about an unknown token: its node may have just started. Never throws. */
  async verify(bearer: TokenBearer): Promise<boolean> {
    if (this.accepts(bearer)) return true;
    if (bearer.sender === undefined || bearer.processToken === undefined) return false;
    return this.matches(bearer, await readNodeRecord(this.client, bearer.sender).catch(() => undefined));
  }

  /** Call this only while the node has a majority, without which no announcement succeeds. */
  conditionsOf(nodeId: string): Condition[] {
    if (!this.directory.hasFailedToAnnounce) return [];
    const message = `${nodeId} could not register itself in the database at startup, so the other nodes reject its requests for files, presence and calls.`;
    const remedy = 'If the database is full, free up space. The node keeps retrying.';
    return [{ id: 'NODE_UNANNOUNCED', severity: 'warning', nodeId, message, remedy }];
  }

  /** The hash is no secret, so the comparison need not take constant time. */
  private matches(bearer: TokenBearer, record: NodeRecord | undefined): boolean {
    const { processToken } = bearer;
    if (processToken !== undefined && hashOfToken(processToken) === record?.tokenHash)
      this.verified.add(bearer);
    return this.verified.has(bearer);
  }
}
