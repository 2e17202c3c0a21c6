import { once } from 'node:events';
import { createServer, type AddressInfo, type Server, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';

/** Returns the function to call at the end of a connection from this address, or undefined to refuse it. */
export type Admit = (address: string) => (() => void) | undefined;

/** A server's port and its connections, which can be closed from here. */
export class TcpPort {
  /** Each connection with the function to call at its end. */
  private readonly connections = new Map<Socket, () => void>();
  /** While paused: where the port listened, and what listens in its place. */
  private paused: { readonly at: AddressInfo; readonly listeners: readonly Server[] } | undefined;

  constructor(
    private readonly server: Server,
    admit: Admit = () => () => undefined,
  ) {
    const { connections } = this;
    // One function for all connections, to save memory.
    const forget = function (this: Socket) {
      connections.get(this)?.();
      connections.delete(this);
    };
    // Runs before the listeners that handle the protocol.
    server.prependListener('connection', (socket: Socket) => {
      const release = admit(socket.remoteAddress ?? '');
      if (release === undefined) {
        // Close without an answer, because writing one would cost more than it helps.
        socket.destroy();
        return;
      }
      connections.set(socket, release);
      socket.on('close', forget);
    });
  }

  /** Returns the port, which matters if it was 0. Throws errors of the operating system. */
  async listen(address: string, port: number): Promise<number> {
    const { server } = this;
    await new Promise<void>((resolve, reject) => {
      server.once('error', reject);
      server.listen(port, address, () => {
        server.off('error', reject);
        // Ignores errors of single connections, for example if too many are open. Their clients try again.
        server.on('error', () => undefined);
        resolve();
      });
    });
    return (server.address() as AddressInfo).port;
  }

  /** Serves a connection that has arrived in another way. */
  accept(connection: Duplex): void {
    this.server.emit('connection', connection);
  }

  /** Ends all connections, and refuses new ones until `resume`, except at the IP addresses `except`. */
  async pause(except: readonly string[]): Promise<void> {
    const { server } = this;
    if (!server.listening) return;
    const at = server.address() as AddressInfo;
    server.close();
    this.cutOff();
    const listeners = except.map((address) =>
      createServer((socket) => this.accept(socket))
        .on('error', () => undefined)
        .listen(at.port, address),
    );
    this.paused = { at, listeners };
    await Promise.allSettled(listeners.map(async (listener) => once(listener, 'listening')));
  }

  /** Throws errors of the operating system, and can then be repeated. */
  async resume(): Promise<void> {
    if (!this.paused) return;
    const { at, listeners } = this.paused;
    for (const listener of listeners) listener.close();
    await once(this.server.listen(at.port, at.address), 'listening');
    this.paused = undefined;
  }

  /**
   * Refuses new connections. Resolves when all have ended. After `grace` milliseconds it closes the remaining ones,
   * because suspended or silent clients would keep theirs open for ever.
   */
  async close(grace: number): Promise<void> {
    for (const listener of this.paused?.listeners ?? []) listener.close();
    if (this.paused) this.cutOff();
    this.paused = undefined;
    await new Promise<void>((resolve) => {
      const timer = setTimeout(() => this.cutOff(), grace);
      this.server.close(() => {
        clearTimeout(timer);
        resolve();
      });
    });
  }

  private cutOff(): void {
    for (const socket of this.connections.keys()) socket.destroy();
  }
}
