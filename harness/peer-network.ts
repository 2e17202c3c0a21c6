import { connect, createServer, type Server, type Socket } from 'node:net';
import { waysOf, type Network, type Way } from './network.js';
import type { NodeNetwork } from './node-network.js';
import { Pipe } from './pipe.js';

/** A connection to a node. `from`: the node that opened it; undefined until it is known. */
type Link = {
  from: number | undefined;
  readonly to: number;
  readonly isRaft: boolean;
  readonly requests: Pipe;
  readonly answers: Pipe;
  readonly close: () => void;
};

/**
 * Connects the nodes through proxies: one for each node's Raft port, and one for its client port, which the
 * other nodes call too. Each direction between two nodes can be slowed down, or blocked as if a cable were
 * broken: connections stay open and carry nothing.
 */
export class PeerNetwork implements Network {
  /** Address at which the nodes reach each other. The ports are their own. */
  static readonly host = '127.0.0.2';

  private readonly links = new Set<Link>();
  private readonly servers: Server[] = [];
  /** How often each direction is blocked, because several faults can block the same one. */
  private readonly blocked = new Map<string, number>();
  private readonly holds = new Set<string>();
  private readonly delays = new Map<string, number>();
  /** Number of chunks that faults have held back or delayed, by direction. */
  private readonly touched = new Map<string, number>();

  /** `ports`: the nodes' Raft ports, on 127.0.0.1. `clientPorts`: the ports for clients and other nodes. */
  constructor(
    private readonly ports: readonly number[],
    private readonly clientPorts: readonly number[] = [],
  ) {}

  /** Setting for node-network.js, which makes the node call other nodes through this network. */
  settingOf(node: number): NodeNetwork {
    return { own: callerAddress(node), host: PeerNetwork.host, ports: this.clientPorts };
  }

  async open(): Promise<void> {
    const places = [this.ports, this.clientPorts].flatMap((ports) => [...ports.entries()]);
    for (const [node, port] of places) {
      const server = createServer({ allowHalfOpen: true, noDelay: true }, (socket) =>
        this.accept(socket, node, port),
      );
      this.servers.push(server);
      await new Promise<void>((resolve, reject) => {
        server.once('error', reject);
        server.listen(port, PeerNetwork.host, resolve);
      });
    }
  }

  /**
   * Blocks everything between the node and the others. Clients still reach it. Does not work for nodes with
   * TLS.
   */
  isolate(node: number): void {
    for (const [from, to] of this.waysOf(node)) this.block(from, to);
  }

  heal(node: number): void {
    for (const [from, to] of this.waysOf(node)) this.unblock(from, to);
  }

  /**
   * Number of chunks from one node to the other that faults have held back or delayed. Excludes connections
   * from unknown nodes.
   */
  held(from: number, to: number): number {
    return this.touched.get(way(from, to)) ?? 0;
  }

  block(from: number, to: number): void {
    this.mustExist();
    this.blocked.set(way(from, to), this.blocks(from, to) + 1);
    this.applyToAll();
  }

  /**
   * Call this once for each `block`. The last call closes the blocked connections, so the bytes that were
   * held back are lost, like most of them in a real network.
   */
  unblock(from: number, to: number): void {
    const left = this.blocks(from, to) - 1;
    if (left > 0) this.blocked.set(way(from, to), left);
    if (left !== 0) return;
    this.blocked.delete(way(from, to));
    for (const link of this.links) if (joins(link, from, to)) link.close();
  }

  hold(from: number, to: number): void {
    this.mustExist();
    this.holds.add(way(from, to));
    this.applyToAll();
  }

  release(from: number, to: number): void {
    this.holds.delete(way(from, to));
    this.applyToAll();
  }

  /** `delay`: milliseconds by which all bytes are delayed; 0: none. */
  slow(from: number, to: number, delay: number): void {
    this.mustExist();
    if (delay === 0) this.delays.delete(way(from, to));
    else this.delays.set(way(from, to), delay);
    this.applyToAll();
  }

  close(): void {
    for (const server of this.servers) server.close();
    for (const link of this.links) link.close();
  }

  private waysOf(node: number): Way[] {
    this.mustExist();
    return waysOf(node, this.ports.length);
  }

  private mustExist(): void {
    if (this.ports.length === 0) throw new Error('these nodes are connected directly');
  }

  private blocks(from: number, to: number): number {
    return this.blocked.get(way(from, to)) ?? 0;
  }

  private accept(incoming: Socket, to: number, port: number): void {
    const outgoing = connect({ host: '127.0.0.1', port, allowHalfOpen: true, noDelay: true });
    const touch = (from: number | undefined, end: number | undefined) => {
      if (from === undefined || end === undefined) return;
      this.touched.set(way(from, end), this.held(from, end) + 1);
    };
    const close = () => {
      incoming.destroy();
      outgoing.destroy();
      link.requests.close();
      link.answers.close();
      this.links.delete(link);
    };
    // Runs before the pipe takes the first bytes, so that none of them escape a fault.
    incoming.once('data', (bytes: Buffer) => {
      link.from ??= this.callerIn(bytes);
      this.apply(link);
    });
    const known = this.ports.findIndex((_, node) => callerAddress(node) === incoming.remoteAddress);
    const link: Link = {
      from: known < 0 ? undefined : known,
      to,
      isRaft: this.ports.includes(port),
      requests: new Pipe(incoming, outgoing, () => touch(link.from, to)),
      answers: new Pipe(outgoing, incoming, () => touch(to, link.from)),
      close,
    };
    this.links.add(link);
    for (const end of [incoming, outgoing]) end.on('error', close).on('close', close);
  }

  /**
   * Returns the node that has sent the request. Members name their own address in the header of each Raft
   * request. Other requests, for example checks whether a member is running, have no known sender. They are
   * blocked only while their target is cut off from all other nodes.
   */
  private callerIn(bytes: Buffer): number | undefined {
    const [, port] = /^x-peerurls: *http:\/\/[^:\s]+:(\d+)/im.exec(bytes.toString('latin1')) ?? [];
    const node = this.ports.indexOf(Number(port));
    return node < 0 ? undefined : node;
  }

  private applyToAll(): void {
    for (const link of this.links) this.apply(link);
  }

  private apply({ from, to, isRaft, requests, answers }: Link): void {
    const others = this.ports.map((_, node) => node).filter((node) => node !== to);
    const callers = from === undefined ? others : [from];
    const blocked = (ways: readonly string[]) =>
      ways.length > 0 && ways.every((one) => this.blocked.has(one) || (!isRaft && this.holds.has(one)));
    const delay = (ways: readonly string[]) => Math.max(0, ...ways.map((one) => this.delays.get(one) ?? 0));
    for (const [pipe, ways] of [
      [requests, callers.map((caller) => way(caller, to))],
      [answers, callers.map((caller) => way(to, caller))],
    ] as const)
      pipe.set(blocked(ways), delay(ways));
  }
}

function callerAddress(node: number): string {
  return `127.0.1.${node + 1}`;
}

function way(from: number, to: number): string {
  return `${from} to ${to}`;
}

function joins({ from, to }: Link, a: number, b: number): boolean {
  if (from === undefined) return to === a || to === b;
  return (from === a && to === b) || (from === b && to === a);
}
