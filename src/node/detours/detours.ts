// The adapters ask this node's loopback port for a connection, as they would ask an HTTP proxy. That gives them a real
// socket, also in the thread that sends push notifications.
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { dialDetour, headStart, type Destination, type Detour } from '../../adapters/outbound-http/dial.js';
import { firstConnection } from '../../adapters/outbound-http/first-connection.js';
import { findBetter, httpProbe } from '../../adapters/outbound-http/probes.js';
import { serviceOf } from '../../adapters/outbound-http/ways.js';
import { mailProbe } from '../../adapters/smtp/mail-probe.js';
import { timeoutSignal } from '../../platform/jobs/timeout-signal.js';
import { isSameBytes } from '../../platform/text/same-bytes.js';
import { hour, second } from '../../platform/time/durations.js';
import type { Condition } from '../conditions/conditions.js';
import { Tunnel, type TunnelStream } from './tunnel.js';
import { TunnelRelay, type RelayConfig } from './tunnel-relay.js';

const maxTunnels = 512;
/** Destinations that this node tests by itself, and the milliseconds for and between two tests. */
const maxWatched = 20;
const probeTimeout = 8 * second;
const probeInterval = 30 * second;
/** While no fault is known. One test can miss it: the other nodes may be slow just then, or the fault may begin a moment later. */
const doubt = { interval: 10 * second, afterUse: 30 * second };

const guardedNames = { push: 'a push service', bots: "an outgoing webhook's receiver" };
const faultWords = { connection: "can't connect to", response: 'gets errors or no response from' };

export type DetourDependencies = {
  readonly nodeId: string;
  readonly config: RelayConfig;
  /** By node ID, the most promising first: starts a call of `Tunnel` to that node. */
  readonly relays: () => ReadonlyMap<string, () => TunnelStream>;
};

type Fault = keyof typeof faultWords;
type Watched = { readonly name: string; useTime: number; fault: Fault | undefined };

/** Passes connections to the other nodes, and reports the services that fail only for this node (G19). */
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
    const parts = Object.entries(faultWords).flatMap(([kind, words]) => {
      const names = new Set(
        [...this.watched.values()].flatMap(({ name, fault }) => (fault === kind ? name : [])),
      );
      return names.size > 0 ? `${words} ${[...names].join(', ')}` : [];
    });
    if (parts.length === 0) return [];
    const message = `${nodeId} ${parts.join(' and ')}, so its notifications go through other nodes.`;
    const remedy =
      'Check that machine\'s gateway, firewall, proxy and DNS resolver, and whether the service blocks its address. Run "holdfast doctor" on it for details.';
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
      if (!destination.isProbe) void this.watch(destination);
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

  /** A detour may have won by chance. So this node tests the destination, until it works or hasn't been needed for an hour. */
  private async watch(destination: Destination): Promise<void> {
    const { host, port } = destination;
    const key = `${host}:${port}`;
    const known = this.watched.get(key);
    if (known) known.useTime = performance.now();
    const { detour } = this;
    if (known || !detour || this.watched.size >= maxWatched) return;
    const one: Watched = { name: this.nameOf(destination), useTime: performance.now(), fault: undefined };
    const { signal } = this.closing;
    this.watched.set(key, one);
    while (!signal.aborted && performance.now() - one.useTime < (one.fault ? hour : doubt.afterUse)) {
      one.fault = await this.faultOf(destination, detour, one.fault);
      const interval = one.fault ? probeInterval : doubt.interval;
      await sleep(interval, undefined, { signal, ref: false }).catch(() => undefined);
    }
    this.watched.delete(key);
  }

  /** If the service fails for the other nodes too, that neither begins a fault nor ends the `known` one. */
  private async faultOf(
    destination: Destination,
    detour: Detour,
    known: Fault | undefined,
  ): Promise<Fault | undefined> {
    const socket = await this.relay.connect(destination, timeoutSignal(probeTimeout)).catch(() => undefined);
    if (!socket) return 'connection';
    const probe = destination.mail ? mailProbe(destination, destination.mail) : httpProbe(destination);
    const through = (turn: number) => async (signal: AbortSignal) =>
      probe(await dialDetour({ ...destination, turn, isProbe: true }, detour, signal), signal);
    const own = probe(socket, timeoutSignal(probeTimeout)).catch(() => 'failed' as const);
    if ((await findBetter(async () => own, [through(0), through(1)])) !== undefined) return 'response';
    return known === 'response' && (await own) === 'failed' ? known : undefined;
  }

  /** The URLs of the heartbeat and the webhook are secrets. */
  private nameOf({ host, port, guard }: Destination): string {
    if (guard) return guardedNames[guard.name];
    const { heartbeatUrl, alertWebhook } = this.dependencies.config;
    const isAt = (url: string | undefined): boolean =>
      url !== undefined && serviceOf(url).host === host && serviceOf(url).port === port;
    if (isAt(heartbeatUrl)) return 'the heartbeat service';
    return isAt(alertWebhook) ? "the alert webhook's receiver" : `${host}:${port}`;
  }
}
