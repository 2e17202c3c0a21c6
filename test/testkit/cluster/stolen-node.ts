import { randomBytes } from 'node:crypto';
import { create, toBinary, type DescMethod } from '@bufbuild/protobuf';
import { assert } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { NodeService, SearchIndexRequestSchema } from '../../../src/api/holdfast/internal/v1/node_pb.js';
import { newSessionToken } from '../../../src/chat/auth/sessions/session-token.js';
import { tables } from '../../../src/chat/tables/tables.js';
import { readRange } from '../../../src/chat/store-access/read-all.js';
import { readRow } from '../../../src/chat/store-access/read-rows.js';
import { prefixRange } from '../../../src/cluster/etcd-client/prefix-range.js';
import { ChunkClient } from '../../../src/node/blobs/chunk-client.js';
import { ForwardingClient } from '../../../src/node/forwarding/forwarding-client.js';
import { NodeClient, type NodeAddress } from '../../../src/node/peers/node-client.js';
import { storedCluster } from '../../../src/node/survivor/stored-cluster.js';
import type { Chunk } from '../../../src/storage/blobs/blob-store.js';
import type { MemberCopy } from '../../../src/storage/etcd-files/member-copy.js';
import { connect, withToken } from '../client/api-client.js';
import type { TestNode } from './test-cluster.js';

export const nodeWays = ['status', 'session', 'file', 'search', 'signals', 'new copy', 'removal'] as const;

const timeout = 30_000;

type Loot = {
  readonly target: NodeAddress & { readonly pskSecret: string };
  readonly chunk: Chunk;
  readonly accountId: string;
  /** The row of one of the account's sessions. */
  readonly session: Uint8Array;
};

/** Calls NodeService on the client ports of a node with `peers`, with the secrets in a copy of its folder. */
export class StolenNode {
  private constructor(
    private readonly node: TestNode,
    private readonly loot: Loot,
    /** What the node had announced when it was copied. */
    readonly tokenHash: string,
  ) {}

  /** The copy must have this file, and a session of ben. */
  static async read(copy: MemberCopy, node: TestNode, fileId: string): Promise<StolenNode> {
    const cluster = storedCluster(copy, (prefix) => copy.table.range(prefixRange(prefix)), {});
    const accountId = (await readRow(copy, tables.account.at('ben')))?.record.id ?? '';
    const [session] = await readRange(copy, tables.session.range(accountId));
    const [piece] = await readRange(copy, tables.piece.range(fileId));
    const tokenHash = cluster.records.get(node.id)?.tokenHash;
    assert(cluster.secrets && session && piece && tokenHash);
    const { secret, commitSecret: pskSecret } = cluster.secrets.current;
    const target = {
      clusterId: cluster.clusterId,
      nodeId: node.id,
      sender: node.id,
      address: node.address,
      raftHost: '127.0.0.1',
      secret,
      pskSecret,
    };
    const chunk = tables.piece.decode(piece.value);
    return new StolenNode(node, { target, chunk, accountId, session: session.value }, tokenHash);
  }

  /** The `nodeWays` that the gRPC port permits. */
  async openWays(processToken: string | undefined): Promise<string[]> {
    const client = new NodeClient({});
    const { chunk } = this.loot;
    const target = { ...this.loot.target, processToken };
    const ask = async (method: DescMethod, request: Uint8Array = new Uint8Array()) =>
      client.ask(method, target, Buffer.from(request), timeout);
    const query = JSON.stringify({ terms: [], has: [], conversations: [], limit: 1, revision: 0 });
    const { getNode, searchIndex, shareLive, removePieces } = NodeService.method;
    const attempts: Record<(typeof nodeWays)[number], () => Promise<unknown>> = {
      status: async () => ask(getNode),
      session: async () => this.writeSession(client, target),
      file: async () => new ChunkClient(client).read(target, chunk, 0, chunk.size).next(),
      search: async () =>
        ask(searchIndex, toBinary(SearchIndexRequestSchema, create(SearchIndexRequestSchema, { query }))),
      signals: async () => ask(shareLive),
      'new copy': async () => new ChunkClient(client).take(target, chunk, this.node.id),
      removal: async () => ask(removePieces),
    };
    const outcomes = await Promise.allSettled(nodeWays.map(async (way) => attempts[way]()));
    client.close();
    return nodeWays.filter((_, i) => outcomes[i]?.status === 'fulfilled');
  }

  /** The HTTP status of a request for the node's status. */
  async askWebPort(): Promise<number> {
    const headers = {
      authorization: `Bearer ${this.loot.target.secret}`,
      'content-type': 'application/json',
    };
    const url = `${this.node.webAddress}/${NodeService.typeName}/GetNode`;
    const response = await fetch(url, { method: 'POST', headers, body: '{}' });
    await response.arrayBuffer();
    return response.status;
  }

  /** Forwards a commit with a new session, and uses the session. */
  private async writeSession(client: NodeClient, target: Loot['target']): Promise<void> {
    const { accountId, session: value } = this.loot;
    let isOver = false;
    const line = new ForwardingClient(client.commits(target), target.pskSecret, () => (isOver = true));
    await eventually('the node responds', () => isOver || line.taking);
    const { token, sessionId } = newSessionToken(accountId, randomBytes);
    try {
      await line.commit(
        { checks: [], writes: [{ type: 'put', key: tables.session.key(accountId, sessionId), value }] },
        { expires: performance.now() + timeout, signal: new AbortController().signal },
      );
    } finally {
      line.cancel();
    }
    await connect(this.node.address).conversations.listConversations({}, withToken(token));
  }
}
