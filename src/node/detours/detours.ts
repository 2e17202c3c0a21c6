// The adapters ask this node's loopback port for a connection, as they would ask an HTTP proxy. That gives them a real
// socket, also in the thread that sends push notifications.
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { headStart } from '../../adapters/outbound-http/dial.js';
import type { Destination, Detour } from '../../adapters/outbound-http/dial.js';
import { firstConnection } from '../../adapters/outbound-http/first-connection.js';
import { timeoutSignal } from '../../platform/jobs/timeout-signal.js';
import { isSameBytes } from '../../platform/text/same-bytes.js';
import { hour, second } from '../../platform/time/durations.js';
import type { Condition } from '../conditions/conditions.js';
import { Tunnel } from './tunnel.js';
import { TunnelRelay } from './tunnel-relay.js';
import type { RelayConfig } from './tunnel-relay.js';
import type { TunnelStream } from './tunnel.js';

const maxTunnels = 512;
/** Destinations that this node tests by itself, and the milliseconds for and between two tests. */
const maxWatched = 20;
const probeTimeout = 8 * second;
const probeInterval = 30 * second;

const guardedNames = { push: 'a push service', bots: "an outgoing webhook's receiver" };

export type DetourDependencies = {
  readonly nodeId: string;
  readonly config: RelayConfig;
  /** By node ID, the most promising first: starts a call of `Tunnel` to that node. */
  readonly relays: () => ReadonlyMap<string, () => TunnelStream>;
};

type Watched = { readonly name: string; useTime: number; isBlocked: boolean };

/** Passes the connections that this node can't open to the other nodes, and reports that (G19). */
export class Detours {
  readonly relay: TunnelRelay;
  private readonly token = randomBytes(16).toString('hex');
  private readonly server = createServer((_, response) => response.writeHead(404).end());
  private readonly sockets = new Set<Duplex>();
  private readonly watched = new Map<string, Watched>();
  private readonly closing = new AbortController();
  /** The node that has last connected. */
  private favorite = '';

  constructor(private readonly dependencies: DetourDependencies) {
    this.relay = new TunnelRelay(dependencies.config);
    this.server.on('connect', (request, socket) => void this.serve(request, socket));
  }

  /** For the adapters. Undefined until `listen` has succeeded. */
  get detour(): Detour | undefined {
    const address = this.server.address() as AddressInfo | null;
    return address ? { port: address.port, token: this.token } : undefined;
  }

  /** They name no host that a user has chosen. */
  get conditions(): Condition[] {
    const { nodeId } = this.dependencies;
    const names = new Set(
      [...this.watched.values()].flatMap(({ name, isBlocked }) => (isBlocked ? name : [])),
    );
    if (names.size === 0) return [];
    const message = `${nodeId} can't connect to ${[...names].join(', ')}, so its notifications go through other nodes.`;
    const remedy =
      'Check that machine\'s gateway, firewall and DNS resolver. Run "holdfast doctor" on it for details.';
    return [{ id: 'OUTBOUND_BLOCKED', severity: 'warning', nodeId, message, remedy }];
  }

  async listen(): Promise<void> {
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
    // A failed accept, as without file descriptors, costs only that connection.
    this.server.on('error', () => undefined);
  }

  close(): void {
    this.closing.abort();
    this.server.close().closeAllConnections();
    for (const socket of this.sockets) socket.destroy();
  }

  private async serve({ headers }: IncomingMessage, socket: Duplex): Promise<void> {
    const left = new AbortController();
    this.sockets.add(socket);
    socket.on('error', () => undefined);
    socket.once('end', () => left.abort());
    socket.once('close', () => {
      left.abort();
      this.sockets.delete(socket);
    });
    try {
      const [shown, expected] = [Buffer.from(headers.authorization ?? ''), Buffer.from(this.token)];
      if (!isSameBytes(shown, expected) || this.sockets.size > maxTunnels) throw new Error('refused');
      const destination = JSON.parse(decodeURIComponent(String(headers.destination))) as Destination;
      const tunnel = await this.open(destination, left.signal);
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      tunnel.join(socket);
      void this.watch(destination);
    } catch {
      socket.end('HTTP/1.1 502 Bad Gateway\r\n\r\n', () => socket.destroy());
    }
  }

  private async open(destination: Destination, signal: AbortSignal): Promise<Tunnel> {
    const all = [...this.dependencies.relays()];
    const { turn } = destination;
    const first = turn === undefined ? this.favorite : all[turn % all.length]?.[0];
    const relays = all.sort(([a], [b]) => Number(b === first) - Number(a === first));
    const attempts = relays.map(([nodeId, call]) => async (own: AbortSignal) => {
      const tunnel = await Tunnel.open(call(), destination, own);
      this.favorite = nodeId;
      return tunnel;
    });
    return firstConnection(attempts, headStart, signal);
  }

  /** A detour may have won by chance. So this node tries again, until it connects or hasn't needed the destination for an hour. */
  private async watch(destination: Destination): Promise<void> {
    const { host, port, guard } = destination;
    const key = `${host}:${port}`;
    const known = this.watched.get(key);
    if (known) known.useTime = performance.now();
    if (known || this.watched.size >= maxWatched) return;
    const one: Watched = {
      name: guard ? guardedNames[guard.name] : key,
      useTime: performance.now(),
      isBlocked: false,
    };
    const { signal } = this.closing;
    this.watched.set(key, one);
    while (
      !signal.aborted &&
      performance.now() - one.useTime < hour &&
      !(await this.canConnect(destination))
    ) {
      one.isBlocked = true;
      await sleep(probeInterval, undefined, { signal, ref: false }).catch(() => undefined);
    }
    this.watched.delete(key);
  }

  private async canConnect(destination: Destination): Promise<boolean> {
    const socket = await this.relay.connect(destination, timeoutSignal(probeTimeout)).catch(() => undefined);
    socket?.destroy();
    return socket !== undefined;
  }
}
