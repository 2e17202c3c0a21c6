import { isIP } from 'node:net';
import { checkServerIdentity, type PeerCertificate } from 'node:tls';
import type { DescMethod } from '@bufbuild/protobuf';
import {
  Client,
  Metadata,
  connectivityState,
  credentials,
  type ChannelCredentials,
  type ClientDuplexStream,
  type ClientReadableStream,
} from '@grpc/grpc-js';
import {
  GetNodeRequestSchema,
  GetNodeResponseSchema,
  NodeService,
  type GetNodeResponse,
} from '../../api/holdfast/internal/v1/node_pb.js';
import type { Node } from '../../api/holdfast/v1/cluster_pb.js';
import { needsDns, type AddressBook } from '../../cluster/names/address-book.js';
import { decodeBinary, encodeBinary } from '../../platform/protobuf/binary.js';
import { nodeWindow } from '../../rpc/limits/receive-windows.js';
import type { NodeIdentity } from '../../rpc/node-view.js';
import { hostOf } from '../../transport/network/bind-address.js';
import { throughBook } from './book-resolver.js';
import { mutualTlsCredentials, type NodeCertificate } from '../../transport/peer-channel/mutual-tls.js';
import { peerHeaders } from '../../transport/peer-channel/peer-headers.js';
import { PskCredentials } from '../../transport/peer-channel/psk-credentials.js';

/** Milliseconds after which a node counts as unreachable. */
const deadline = 1_000;
/** The same for a probe, which may have to open the connection to a distant site. */
const probeDeadline = 2_000;
/**
 * Milliseconds that a connection may take. grpc-js itself would wait for ever if a network accepts the connection and then
 * loses everything. And the system retries ever more rarely, so only a new attempt notices the end of an outage soon.
 */
const connectTime = 5_000;
/** Milliseconds for the response to a ping that waits behind the contents of files. */
const bulkPingTimeout = 20_000;
const { commit, getNode } = NodeService.method;
const pathOf = ({ parent, name }: DescMethod) => `/${parent.typeName}/${name}`;
const same = (bytes: Buffer): Buffer => bytes;

/** A node, and an address at which it is expected. */
export type NodeAddress = NodeIdentity & {
  readonly address: string;
  /** The host of its Raft address. The certificate may be for this name instead of the one in `address`. */
  readonly raftHost: string;
  /** Whether the port shows the certificate of the Raft port. Otherwise it is like this node's gRPC port. */
  readonly raftTls?: boolean;
  /** The source of the key for TLS without certificates. Never sent. Undefined with `key`, and to ask a node up to 0.3.0 for its version. */
  readonly pskSecret?: string | undefined;
  /** The secret that all nodes share. */
  readonly secret: string;
  /** The fingerprint of its key, if it is a managed node. */
  readonly key?: string;
  /** The id of the node that calls it. */
  readonly sender?: string;
  /** Proves that the caller is the running node `sender`. */
  readonly processToken?: string | undefined;
};

/** The authorities, as PEM, that have signed the certificates of each kind of port. Undefined: it has none. */
export type Authorities = {
  readonly grpc?: Buffer | undefined;
  readonly raft?: Buffer | undefined;
  /** A managed node shows this certificate, and trusts only its `ca`. */
  readonly own?: NodeCertificate;
};

type Connection = {
  readonly client: Client;
  /** A second connection for the contents of files, so that commits and probes do not wait behind them. */
  bulk?: Connection;
  /** When it was last seen connected, or was created. */
  lastReady: number;
};

/** `named`: the response names the expected node as its sender. */
type Response = { readonly bytes: Buffer; readonly named: boolean };

function keyOf({
  nodeId,
  address,
  raftHost,
  raftTls = false,
  pskSecret = '',
  key = '',
}: NodeAddress): string {
  return `${nodeId} ${address} ${raftHost} ${raftTls} ${pskSecret} ${key}`;
}

function stateOf(client: Client): connectivityState {
  return client.getChannel().getConnectivityState(false);
}

/** Makes calls to the other nodes of the cluster, and keeps a connection to each. */
export class NodeClient {
  private readonly connections = new Map<string, Connection>();

  /** Without `names`, only DNS resolves names. */
  constructor(
    private authorities: Authorities,
    private readonly names?: Pick<AddressBook, 'resolve'>,
    private readonly now = () => performance.now(),
  ) {}

  /** Replaces these authorities. */
  trust(authorities: Authorities): void {
    this.authorities = { ...this.authorities, ...authorities };
    this.close();
  }

  /** Returns undefined if the node refuses or does not answer in time, or if another one answers. */
  async getNode(node: NodeAddress): Promise<Node | undefined> {
    return (await this.identify(node, false, deadline).catch(() => undefined))?.node;
  }

  /** Checks that the node answers at its address, and returns its clock. Throws why it does not. */
  async probe(node: NodeAddress): Promise<GetNodeResponse> {
    return this.identify(node, true, probeDeadline);
  }

  /** Opens a stream of commits. */
  commits(node: NodeAddress): ClientDuplexStream<Buffer, Buffer> {
    return this.duplex(commit, node);
  }

  /** A node refuses a stream that is meant for another one. */
  duplex(method: DescMethod, node: NodeAddress): ClientDuplexStream<Buffer, Buffer> {
    return this.connection(node).client.makeBidiStreamRequest(
      pathOf(method),
      same,
      same,
      this.metadataOf(node),
    );
  }

  /** Closes the connections to all other addresses. */
  keepOnly(nodes: readonly NodeAddress[]): void {
    const wanted = new Set(nodes.map(keyOf));
    for (const [key, { client, bulk }] of this.connections) {
      if (wanted.has(key)) continue;
      client.close();
      bulk?.client.close();
      this.connections.delete(key);
    }
  }

  close(): void {
    this.keepOnly([]);
  }

  /**
   * Makes a call that may take `time` milliseconds, and resolves only if this very node has answered it. Throws the
   * errors of grpc-js, among others.
   */
  async ask(method: DescMethod, node: NodeAddress, request: Buffer, time: number): Promise<Buffer> {
    const { bytes, named } = await this.send(this.connection(node), method, node, request, time);
    if (named) return bytes;
    throw new Error(`could not verify that the response from ${node.address} came from ${node.nodeId}`);
  }

  /** Reads a stream of answers, which may take `time` milliseconds. */
  follow(method: DescMethod, node: NodeAddress, request: Buffer, time: number): ClientReadableStream<Buffer> {
    const options = { deadline: Date.now() + time };
    const client = this.bulkClient(node);
    return client.makeServerStreamRequest(
      pathOf(method),
      same,
      same,
      request,
      this.metadataOf(node),
      options,
    );
  }

  private async identify(node: NodeAddress, probe: boolean, time: number): Promise<GetNodeResponse> {
    const request = encodeBinary(GetNodeRequestSchema, { probe });
    const { bytes } = await this.send(this.connection(node), getNode, node, request, time);
    const response = decodeBinary(GetNodeResponseSchema, bytes);
    if (response.node?.id !== node.nodeId)
      throw new Error(`${response.node?.id ?? 'another program'} responded at this address`);
    return response;
  }

  private async send(
    { client }: Connection,
    method: DescMethod,
    node: NodeAddress,
    request: Buffer,
    time: number,
  ): Promise<Response> {
    const options = { deadline: Date.now() + time };
    return new Promise((resolve, reject) => {
      let named = false;
      client
        .makeUnaryRequest(
          pathOf(method),
          same,
          same,
          request,
          this.metadataOf(node),
          options,
          (error, bytes) => {
            if (error) reject(error);
            else resolve({ bytes: bytes ?? Buffer.alloc(0), named });
          },
        )
        .on('metadata', (metadata: Metadata) => (named = metadata.get(peerHeaders.node)[0] === node.nodeId));
    });
  }

  private metadataOf(node: NodeAddress): Metadata {
    const { secret, clusterId, nodeId, sender, processToken } = node;
    const metadata = new Metadata();
    metadata.set('authorization', `Bearer ${secret}`);
    metadata.set(peerHeaders.cluster, clusterId);
    metadata.set(peerHeaders.node, nodeId);
    if (sender !== undefined) metadata.set(peerHeaders.sender, sender);
    if (processToken !== undefined) metadata.set(peerHeaders.processToken, processToken);
    return metadata;
  }

  private connection(node: NodeAddress): Connection {
    const key = keyOf(node);
    const known = this.connections.get(key);
    if (known && !this.hangs(known)) return known;
    known?.client.close();
    known?.bulk?.client.close();
    const connection = { client: this.createClient(node), lastReady: this.now() };
    this.connections.set(key, connection);
    return connection;
  }

  /** The first connection alone tells whether a node is away, so the second one never waits out a backoff. */
  private bulkClient(node: NodeAddress): Client {
    const connection = this.connection(node);
    const { client, bulk } = connection;
    if (stateOf(client) !== connectivityState.READY) return client;
    if (bulk && stateOf(bulk.client) !== connectivityState.TRANSIENT_FAILURE && !this.hangs(bulk))
      return bulk.client;
    bulk?.client.close();
    connection.bulk = { client: this.createClient(node, bulkPingTimeout), lastReady: this.now() };
    return connection.bulk.client;
  }

  private createClient(node: NodeAddress, pingTimeout = 5_000): Client {
    const host = hostOf(node.address);
    const route = this.names && needsDns(host) ? throughBook(node.address, this.names) : undefined;
    return new Client(route?.target ?? node.address, this.credentials(host, node), {
      ...route?.options,
      'grpc.use_local_subchannel_pool': 1,
      'grpc.enable_retries': 0,
      'grpc-node.flow_control_window': nodeWindow,
      'grpc.max_reconnect_backoff_ms': 1_000,
      // A machine can fail without closing its connections, and the system would keep them for many minutes.
      'grpc.keepalive_time_ms': 10_000,
      'grpc.keepalive_timeout_ms': pingTimeout,
      // Firewalls between sites forget idle connections, such as the one for files.
      'grpc.keepalive_permit_without_calls': 1,
      // Otherwise a proxy in this program's environment would get the calls, even those to this machine, and their secret.
      'grpc.enable_http_proxy': 0,
      // grpc-js sends the host as the server's name, but TLS has no names for IP addresses, and Node.js 25 refuses them.
      ...(isIP(host) && { 'grpc.ssl_target_name_override': 'localhost' }),
    });
  }

  /** Whether it has not been connected for so long that a new client is more likely to succeed. */
  private hangs(connection: Connection): boolean {
    if (stateOf(connection.client) === connectivityState.READY) connection.lastReady = this.now();
    return this.now() - connection.lastReady > connectTime;
  }

  private authorityOf({ raftTls }: NodeAddress): Buffer | undefined {
    const { grpc, raft = grpc } = this.authorities;
    return raftTls ? raft : grpc;
  }

  private credentials(host: string, node: NodeAddress): ChannelCredentials {
    if (this.authorities.own) return mutualTlsCredentials(this.authorities.own, node.key);
    const { raftHost, pskSecret } = node;
    const ca = this.authorityOf(node);
    if (!ca) return pskSecret === undefined ? credentials.createInsecure() : new PskCredentials(pskSecret);
    const identify = (_: string, certificate: PeerCertificate) =>
      checkServerIdentity(host, certificate) && checkServerIdentity(raftHost, certificate);
    return credentials.createSsl(ca, null, null, { checkServerIdentity: identify, rejectUnauthorized: true });
  }
}
