import { isIPv6 } from 'node:net';
import { networkInterfaces } from 'node:os';
import type { Logger } from 'pino';
import { Job, type JobObserver } from '../../platform/jobs/job.js';
import { isLoopback } from '../network/bind-address.js';
import type { GrpcServer } from './grpc-server.js';

/**
 * The addresses at which other machines reach the Raft port, but not the gRPC port. `host` and `raftHost`: the IP
 * addresses that the two listen on.
 */
export function uncoveredAddresses(
  host: string,
  raftHost: string,
  ownAddresses: () => readonly string[] = interfaceAddresses,
): readonly string[] {
  if (covers(host, raftHost)) return [];
  // A port that is in use on one address can't be opened on all at once.
  if (isUnspecified(raftHost))
    return ownAddresses().filter((address) => covers(raftHost, address) && !covers(host, address));
  return [raftHost];
}

/** Whether the address means all addresses of this machine. Clients cannot connect to it. */
export function isUnspecified(address: string): boolean {
  return address === '0.0.0.0' || address === '::';
}

function covers(listening: string, address: string): boolean {
  return listening === address || listening === '::' || (listening === '0.0.0.0' && !isIPv6(address));
}

export function interfaceAddresses(): readonly string[] {
  const all = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);
  return [...new Set(all.filter((one) => !one.internal && !one.scopeid).map(({ address }) => address))];
}

/** Milliseconds between looks for addresses that the machine has got since, for example from DHCP or a VPN. */
const rescanInterval = 5_000;

type Ports = {
  /** The IP address and the number of the gRPC port. */
  readonly host: string;
  readonly port: number;
  /** The IP address of the Raft port. */
  readonly raftHost: string;
  /** A proxy needs the number of the gRPC port on the machine's other addresses. */
  readonly isProxyPort: boolean;
};

/** Serves other nodes, and no clients, where the gRPC port does not listen: for example behind a reverse proxy. */
export class PeerListener {
  /** By the address that they listen on. */
  private readonly servers = new Map<string, GrpcServer>();
  private rescan: Job | undefined;

  constructor(
    private readonly createServer: () => GrpcServer,
    private readonly logger: Pick<Logger, 'info' | 'warn'>,
    private readonly jobObserver?: JobObserver,
  ) {}

  /** Returns the number of the gRPC port, or of any free one if that is taken. Undefined if the gRPC port is enough. */
  async supplement({ host, port, raftHost, isProxyPort }: Ports): Promise<number | undefined> {
    if (covers(host, raftHost) || isLoopback(raftHost)) return undefined;
    const openAll = async (): Promise<boolean> => {
      const added = uncoveredAddresses(host, raftHost).filter((address) => !this.servers.has(address));
      const results = await Promise.allSettled(added.map(async (address) => this.open(address, port)));
      return results.every(({ status }) => status === 'fulfilled');
    };
    if (!isProxyPort && (await openAll())) {
      if (isUnspecified(raftHost)) {
        this.rescan = new Job({
          name: 'peer_listener_rescan',
          observer: this.jobObserver,
          interval: rescanInterval,
          fixedRate: true,
          run: async () => {
            await openAll();
          },
        });
        this.rescan.start();
      }
      return port;
    }
    await this.close(0);
    const free = await this.open(raftHost, 0);
    this.logger.warn(
      {},
      `port ${port} is in use by a proxy or another program, so the other nodes will use port ${free} until the next restart. ` +
        'If there is a firewall between the nodes, set "peer_port".',
    );
    return free;
  }

  /** Returns the port, which matters if it was 0. Throws errors of the operating system. */
  async open(address: string, wanted: number): Promise<number> {
    const server = this.createServer();
    this.servers.set(address, server);
    const port = await server.listen(address, wanted);
    this.logger.info({ address, port }, 'listening for the other nodes');
    return port;
  }

  async close(grace: number): Promise<void> {
    await this.rescan?.close();
    const servers = [...this.servers.values()];
    this.servers.clear();
    await Promise.all(servers.map(async (server) => server.close(grace)));
  }
}
