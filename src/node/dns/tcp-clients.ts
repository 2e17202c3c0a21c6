import type { Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { sourceNetwork } from '../../rpc/limits/client-address.js';
import { maxQueryBytes } from './query.js';
import type { Responder } from './responder.js';

export type TcpLimits = {
  readonly connections: number;
  readonly perNetwork: number;
  /** Milliseconds in which a client must send a whole query and accept the response. Single bytes don't extend it. */
  readonly idleTimeout: number;
};

export const tcpLimits: TcpLimits = { connections: 512, perNetwork: 64, idleTimeout: 10_000 };

/**
 * The TCP connections of all addresses (RFC 7766). At a limit, the connection that has been idle the longest makes room,
 * so holding connections open keeps nobody out.
 */
export class TcpClients {
  /** Each connection with its network, the longest idle first. */
  private readonly connections = new Map<Socket, string>();

  constructor(
    private readonly responder: Responder,
    private readonly limits = tcpLimits,
  ) {}

  get size(): number {
    return this.connections.size;
  }

  /** The socket must allow half-open connections, because a client may end its side after the last query. */
  accept(socket: Socket): void {
    const network = sourceNetwork(socket.remoteAddress ?? '');
    this.makeRoom(network);
    this.connections.set(socket, network);
    const timer = setTimeout(() => this.drop(socket), this.limits.idleTimeout).unref();
    socket.on('error', () => undefined);
    socket.on('close', () => {
      clearTimeout(timer);
      this.connections.delete(socket);
    });
    const onResponse = (): void => {
      if (!this.connections.delete(socket)) return;
      this.connections.set(socket, network);
      timer.refresh();
    };
    this.serve(socket, onResponse).catch(() => this.drop(socket));
  }

  close(): void {
    for (const socket of this.connections.keys()) this.drop(socket);
  }

  /** One query at a time, so a client that doesn't read its responses is no longer read from. */
  private async serve(socket: Socket, onResponse: () => void): Promise<void> {
    const client = {
      transport: 'tcp',
      address: socket.remoteAddress ?? '',
      port: socket.remotePort ?? 0,
    } as const;
    for await (const packet of packetsOf(socket)) {
      const response = await this.responder.respond(packet, client);
      if (!response || socket.destroyed) break;
      const length = Buffer.alloc(2);
      length.writeUInt16BE(response.length);
      await new Promise((resolve) => {
        socket.write(Buffer.concat([length, response]), resolve);
      });
      onResponse();
      // Thousands of queries can arrive at once, and must not hold up the chat.
      await nextTurn();
    }
    this.drop(socket);
  }

  private makeRoom(network: string): void {
    const { connections, limits } = this;
    const neighbors = [...connections.keys()].filter((socket) => connections.get(socket) === network);
    const full = connections.size >= limits.connections;
    const [idlest] = neighbors.length >= limits.perNetwork ? neighbors : full ? connections.keys() : [];
    if (idlest) this.drop(idlest);
  }

  private drop(socket: Socket): void {
    this.connections.delete(socket);
    socket.destroy();
  }
}

/** Each packet follows its length in two bytes. Ends at a packet that is too long. */
async function* packetsOf(socket: Socket): AsyncGenerator<Buffer> {
  let rest = Buffer.alloc(0);
  for await (const chunk of socket as AsyncIterable<Buffer>) {
    rest = Buffer.concat([rest, chunk]);
    while (rest.length >= 2) {
      const length = rest.readUInt16BE(0);
      if (length > maxQueryBytes) return;
      if (rest.length < 2 + length) break;
      yield rest.subarray(2, 2 + length);
      rest = rest.subarray(2 + length);
    }
  }
}
