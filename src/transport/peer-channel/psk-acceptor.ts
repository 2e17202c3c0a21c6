import type { Socket } from 'node:net';
import { createServer, type Server, type TLSSocket } from 'node:tls';
import { handshakeTimeout } from '../network/tls-server.js';
import { derivePsk, pskIdentity, pskIdentityOf, pskOptions, type SecretSource } from './psk.js';

/** The type and the header of the TLS record with a ClientHello (RFC 8446, 5.1). */
const handshakeRecord = 22;
const headerBytes = 5;
/** A node's ClientHello is shorter, also with post-quantum key shares. */
const maxHelloBytes = 8_192;
/** Milliseconds between checks whether a starting node has read the secret. */
const secretInterval = 25;

/**
 * Lets a port serve other nodes over TLS with a pre-shared key, beside its own protocol. Only a ClientHello that names
 * this key is taken, so a client that wrongly tries TLS still learns that the port speaks plain text.
 */
export class PskAcceptor {
  private readonly tls: Server;
  /** Connections that have not been passed on yet. */
  private readonly pending = new Set<Socket>();

  constructor(
    private readonly secrets: SecretSource,
    /** Receives a node's connection after its handshake. */
    onNode: (socket: TLSSocket) => void,
    /** Receives every other connection, with all its bytes unread. */
    private readonly onOther: (socket: Socket) => void,
  ) {
    const pskCallback = (_: TLSSocket, identity: string): Buffer | null => {
      const known = secrets().find((secret) => pskIdentityOf(secret) === identity);
      return known === undefined ? null : derivePsk(known);
    };
    this.tls = createServer({ ...pskOptions, handshakeTimeout, pskCallback }, onNode);
    this.tls.on('tlsClientError', (_, socket) => socket.destroy());
  }

  accept(socket: Socket): void {
    if (socket.destroyed) return;
    let head = Buffer.alloc(0);
    let retry: NodeJS.Timeout | undefined;
    const drop = (): void => void socket.destroy();
    const timeout = setTimeout(drop, handshakeTimeout);
    const release = (): void => {
      clearTimeout(timeout);
      clearTimeout(retry);
      this.pending.delete(socket);
      socket.off('error', drop).off('close', release);
    };
    const route = (): void => {
      if (socket.destroyed) return;
      const isNode = head[0] === handshakeRecord && head.includes(pskIdentity);
      // After a refusal the caller would back off, and miss this node's first second of service.
      if (isNode && this.secrets().length === 0) {
        retry = setTimeout(route, secretInterval);
        return;
      }
      release();
      if (isNode) this.tls.emit('connection', socket);
      else this.onOther(socket);
    };
    const read = (): void => {
      const chunk = socket.read() as Buffer | null;
      if (!chunk) return;
      head = Buffer.concat([head, chunk]);
      if (isPartialHello(head)) return;
      socket.off('readable', read).unshift(head);
      route();
    };
    this.pending.add(socket);
    socket.on('error', drop).on('close', release).on('readable', read);
  }

  close(): void {
    for (const socket of this.pending) socket.destroy();
  }
}

function isPartialHello(head: Buffer): boolean {
  if (head[0] !== handshakeRecord || head.length >= maxHelloBytes) return false;
  return head.length < headerBytes || head.length < headerBytes + head.readUInt16BE(3);
}
