// The nodes' secrets are in etcd's files, and with `peers` the clients' gRPC port serves nodes too. So a node also shows a
// token that exists only in the memory of its process. It announces the token's hash in etcd, which a copy of a folder cannot.
import { tables } from '../../chat/tables/tables.js';
import { firstSchemaWith } from '../../chat/store-access/schema.js';
import type { EtcdClient } from '../../cluster/etcd-client/etcd-client.js';
import { dataPrefix } from '../../storage/etcd/etcd-store.js';
import { Keyspace } from '../../storage/etcd/keyspace.js';
import type { Condition } from '../conditions/conditions.js';
import { hashOfToken, readNodeRecord } from './node-directory.js';
import type { NodeDirectory, NodeRecord } from './node-directory.js';

/** The store's schema record, as etcd names it. */
export const schemaKey = new Keyspace(dataPrefix).toEtcd(tables.schema.key());
const deadline = 3_000;

/** `serializable`: asks no other member, and may be behind. Throws EtcdError. */
export async function readClusterSchema(
  client: Pick<EtcdClient, 'range'>,
  serializable = false,
): Promise<number> {
  const { kvs } = await client.range({ key: schemaKey, serializable }, { deadline });
  return kvs[0] ? tables.schema.decode(kvs[0].value).version : 1;
}

/** What a request claims. */
export type TokenBearer = {
  /** A node id. Nodes up to 0.3.0 name none. */
  readonly sender: string | undefined;
  /** Commands, and nodes up to 0.4.0, have none. */
  readonly processToken: string | undefined;
};

/** Tells the running nodes of a cluster with `peers` from other callers that know the nodes' secrets. */
export class ProcessTokens {
  /** Undefined until the schema has been read, which counts as required. */
  private isRequired: boolean | undefined;
  /** Requests whose token has matched. A `refresh` that is behind must not end their streams. */
  private readonly verified = new WeakSet<TokenBearer>();

  constructor(
    private readonly client: Pick<EtcdClient, 'range'>,
    private readonly directory: Pick<NodeDirectory, 'get' | 'refresh' | 'hasFailedToAnnounce'>,
  ) {}

  /** Reads the schema and the announcements from this node's own member. Throws EtcdError. */
  async refresh(): Promise<void> {
    const isRequired =
      this.isRequired === true ||
      (await readClusterSchema(this.client, true)) >= firstSchemaWith.processTokens;
    // In this order, the announcements that have let the schema rise are known before they are needed.
    await this.directory.refresh();
    this.isRequired = isRequired;
  }

  /** Decides by the last `refresh`. */
  accepts(bearer: TokenBearer): boolean {
    return this.matches(bearer, this.directory.get(bearer.sender ?? '')) || this.isRequired === false;
  }

  /** Like `accepts`, but asks etcd about an unknown token: its node may have just started. Never throws. */
  async verify(bearer: TokenBearer): Promise<boolean> {
    if (this.accepts(bearer)) return true;
    if (bearer.sender === undefined || bearer.processToken === undefined) return false;
    return this.matches(bearer, await readNodeRecord(this.client, bearer.sender).catch(() => undefined));
  }

  /** Call this only while the node has a majority, without which no announcement succeeds. */
  conditionsOf(nodeId: string): Condition[] {
    if (!this.isRequired || !this.directory.hasFailedToAnnounce) return [];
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
