import { hostname } from 'node:os';
import { errorMessage } from '../platform/text/error-message.js';
import { nodeHost } from '../node/acme/node-name.js';
import type { DelegationMonitor } from '../node/delegation/delegation-monitor.js';
import type { ClusterZone } from '../node/dns/cluster-zone.js';
import { ZoneAnnouncer } from '../node/dns/zone-announcer.js';
import { GrpcServer } from '../transport/grpc/grpc-server.js';
import { PeerListener, isUnspecified } from '../transport/grpc/peer-listener.js';
import { WebServer, type WebContext } from '../transport/http/web-server.js';
import { isPrivateServer } from '../rpc/local-access.js';
import { ClientAddresses } from '../rpc/limits/client-address.js';
import { isLoopback } from '../transport/network/bind-address.js';
import { advertisedName } from '../transport/network/tls-files.js';
import { OperatorSocket } from '../operations/operator/operator-socket.js';
import type { OwnAddresses } from '../node/peers/node-directory.js';
import { StartError } from '../process/start-error.js';
import { CutOffMonitor } from '../node/public-url/cut-off-monitor.js';
import { joinRoutes } from '../node/routes/join-routes.js';
import { nodeRoutes, operatorRoutes, routes } from './routes.js';
import type { Addresses } from '../rpc/request-context.js';
import type { RequestLog } from '../rpc/request-log.js';
import type { WebFiles } from '../transport/http/web-files.js';
import { admitConnections } from '../transport/network/admit-connections.js';
import type { Component } from './components.js';
import type { ServerParts } from './server-parts.js';

/** Milliseconds that running calls have to finish. */
const grace = 3_000;

/** `server`: what the routes get. `address`: the IP address to listen on. */
type PortParts = ServerParts & {
  readonly server: WebContext;
  readonly log: RequestLog;
  readonly files: WebFiles;
  readonly address: string;
};

/** Everything that the server listens on, and the addresses that it announces. */
export class Ports implements Component {
  readonly grpc: GrpcServer;
  readonly web: WebServer;
  zone: ClusterZone | undefined;
  /** The addresses of this server. */
  listening: OwnAddresses = { server: '', web: '' };
  /** Only this machine can reach the server. */
  isPrivate = false;
  private readonly peers: PeerListener;
  private readonly cutOffMonitor: CutOffMonitor;
  private readonly announcer: ZoneAnnouncer;
  private readonly clients: ClientAddresses;
  private delegation: DelegationMonitor | undefined;
  private operators: OperatorSocket | undefined;

  constructor(private readonly parts: PortParts) {
    const { config, logger, folder, backend, certificates, acme, jobMetrics: observer, server, log } = parts;
    const clients = new ClientAddresses(config.trustedProxies);
    this.clients = clients;
    const managed = config.cluster?.managed ?? false;
    // With `peers`, the gRPC port doubles as the port between nodes.
    const grpcRoutes = managed ? routes : [...routes, ...nodeRoutes];
    const peerRoutes = managed ? [...nodeRoutes, ...joinRoutes] : nodeRoutes;
    const forClients = acme?.certificates ?? certificates.grpc;
    const forPeers = certificates.raft ?? certificates.grpc;
    this.grpc = new GrpcServer(grpcRoutes, server, log, clients, forClients);
    this.web = new WebServer(routes, parts.files, server, log, logger, clients, forClients);
    const peerServer = (): GrpcServer => new GrpcServer(peerRoutes, server, log, clients, forPeers, managed);
    this.peers = new PeerListener(peerServer, logger, observer);
    this.cutOffMonitor = new CutOffMonitor({
      config,
      folder,
      web: this.web,
      logger,
      observer,
      addresses: () => backend.addresses,
    });
    this.announcer = new ZoneAnnouncer({
      config,
      certificates: certificates.grpc,
      observer,
      isTrusted: (name) => acme?.isTrusted(name) ?? false,
      announce: (own) => backend.announce(own),
    });
  }

  /** The addresses that clients are given. */
  get addresses(): Addresses {
    return this.cutOffMonitor.addresses;
  }

  async open(): Promise<void> {
    const { config, address, acme, backend, certificates, server, log } = this.parts;
    const { url, webAddresses, serverAddresses, mail, paging } = config;
    this.isPrivate = isPrivateServer({
      host: config.host,
      listening: [address, backend.raftHost ?? address],
      announced: [url, ...webAddresses, ...serverAddresses, mail?.page, paging?.callbackUrl].filter(
        (one) => one !== undefined,
      ),
      trustedProxies: config.trustedProxies,
    });
    const port = await listening('port', config.port, () => this.grpc.listen(address, config.port));
    const webPort = await listening('web_port', config.webPort, () =>
      this.web.listen(address, config.webPort),
    );
    const told = acme?.ownHost ?? (isUnspecified(address) ? this.ownName : config.host);
    const host = told.includes(':') ? `[${told}]` : told;
    this.listening = {
      server: `${host}:${port}`,
      web: `${(config.tls ?? config.acme) ? 'https' : 'http'}://${host}:${webPort}`,
    };
    const peerPort = await this.listenToPeers(address, port);
    const raftTls = certificates.raft !== undefined;
    const own = {
      ...this.listening,
      ...(peerPort !== undefined && { peer: { port: peerPort, raftTls } }),
    };
    await this.announcer.start(address, backend.raftHost ?? address);
    if (acme) acme.announce(own, (trusted) => this.announcer.announce(trusted));
    else this.announcer.announce(own);
    await this.serveZone();
    await acme?.listen(address, admitConnections(server.limits, this.clients, log));
    await this.cutOffMonitor.start(address);
    await this.listenToOperators();
  }

  /** Refuses new requests, and waits for running ones. */
  async close(): Promise<void> {
    void this.delegation?.close();
    const ports = [
      this.announcer,
      this.zone,
      this.cutOffMonitor,
      this.grpc,
      this.peers,
      this.web,
      this.operators,
    ];
    await Promise.all(ports.map(async (port) => port?.close(grace)));
  }

  /** Runs before the store starts, so that the nodes' own names resolve without a majority. */
  private async serveZone(): Promise<void> {
    const { config, logger, folder, backend, acme, jobMetrics: observer } = this.parts;
    const { dns: settings, url } = config;
    const { forZone: cluster } = backend;
    if (!settings || url === undefined || !cluster) return;
    const { ClusterZone } = await import('../node/dns/cluster-zone.js');
    this.zone = new ClusterZone({
      settings,
      cluster,
      logger,
      folder,
      observer,
      readiness: () => backend.cluster.readiness ?? 'waiting',
      challenges: async () => acme?.challenges() ?? [],
    });
    await this.zone.start();
    const { watchZone } = await import('../node/delegation/watch-zone.js');
    this.delegation = watchZone(this.zone, backend.cluster.conditions, {
      nodeId: cluster.own().id,
      settings,
      observer,
    });
  }

  /** Returns the port for other nodes; undefined if the gRPC port, at `address` and `port`, serves them. */
  private async listenToPeers(address: string, port: number): Promise<number | undefined> {
    const { raftHost } = this.parts.backend;
    const { peerPort, serverAddresses } = this.parts.config;
    if (raftHost === undefined) return undefined;
    if (peerPort !== undefined && peerPort !== port)
      return listening('peer_port', peerPort, async () => this.peers.open(raftHost, peerPort));
    // Clients can reach a server on a loopback address only through a proxy, which may start later.
    const isProxyPort =
      peerPort === undefined &&
      isLoopback(address) &&
      serverAddresses.some((one) => one.endsWith(`:${port}`));
    return this.peers.supplement({ host: address, port, raftHost, isProxyPort });
  }

  /** The server goes on without the socket if the file system does not support it. */
  private async listenToOperators(): Promise<void> {
    const { logger, folder, server, log } = this.parts;
    try {
      this.operators = await OperatorSocket.listen(folder, operatorRoutes, server, log);
    } catch (error) {
      logger.warn(
        { err: error },
        'holdfast admin cannot be used on this machine because the data folder does not support sockets',
      );
    }
  }

  /** The name for clients. With TLS, it has to be in the certificate. */
  private get ownName(): string {
    const { grpc: certificates } = this.parts.certificates;
    const { config } = this.parts;
    // Without a public URL, single sign-on and passkeys are tied to the announced names, which therefore must not change.
    const host = config.url === undefined ? undefined : nodeHost(config);
    // Unlike the machine's name, the node's address is known to work on other machines.
    const address = host === undefined || host === 'localhost' || isLoopback(host) ? undefined : host;
    return certificates
      ? advertisedName(certificates.current, hostname(), config.url, address)
      : (address ?? hostname());
  }
}

async function listening(key: string, port: number, listen: () => Promise<number>): Promise<number> {
  try {
    return await listen();
  } catch (cause) {
    const text = errorMessage(cause);
    if (text.includes('EADDRNOTAVAIL')) {
      throw new StartError('host is not an address of this machine. Choose another address.', { cause });
    }
    const reason = text.includes('EADDRINUSE')
      ? 'is in use by another program. Stop that program, or choose another port.'
      : `cannot be used: ${text}`;
    throw new StartError(`${key} ${port} ${reason}`, { cause });
  }
}
