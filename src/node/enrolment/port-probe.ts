// The cluster connects back to a new machine: it sends a nonce that the machine has chosen, and the machine confirms it.
// An open port alone could belong to another machine or program.
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type Server, type Socket } from 'node:net';
import { addAbortSignal } from 'node:stream';
import { JoinError } from './join-error.js';
import { connectTimeout, describeFailure, dial } from './reachability.js';

export const nonceBytes = 16;
const maxConnections = 64;
const confirmation = 'holdfast probe confirmed\n';

/** Hexadecimal, so that a caller cannot make a node speak another protocol. */
function challenge(nonce: Uint8Array): string {
  return `holdfast probe ${Buffer.from(nonce).toString('hex')}\n`;
}

/** Returns why the machine with this nonce was not found at HOST:PORT; undefined if it was. */
export async function probePort(address: string, nonce: Uint8Array): Promise<string | undefined> {
  const signal = AbortSignal.timeout(connectTimeout);
  let socket: Socket | undefined;
  try {
    socket = addAbortSignal(signal, await dial(address, signal));
    socket.write(challenge(nonce));
    return (await receives(socket, confirmation)) ? undefined : 'a different machine or program responded';
  } catch (error) {
    return describeFailure(error);
  } finally {
    socket?.destroy();
  }
}

/** Holds the ports of a new machine while it enrols. */
export class ProbeListener {
  readonly nonce: Uint8Array = randomBytes(nonceBytes);
  /** The IP address from which the last probe came. */
  source: string | undefined;
  private readonly servers: Server[] = [];
  private readonly sockets = new Set<Socket>();

  /** `host`: undefined for all addresses. Throws JoinError. */
  async listen(host: string | undefined, port: number): Promise<void> {
    const server = createServer((socket) => void this.confirm(socket));
    server.maxConnections = maxConnections;
    try {
      await once(server.listen({ host, port }), 'listening');
    } catch (cause) {
      const problem =
        (cause as NodeJS.ErrnoException).code === 'EADDRINUSE'
          ? 'is in use by another program. Stop that program, or choose another port.'
          : `cannot be opened on this machine (${describeFailure(cause)}). Check the address.`;
      throw new JoinError(`port ${port} ${problem}`, { cause });
    }
    this.servers.push(server);
  }

  async close(): Promise<void> {
    for (const socket of this.sockets) socket.destroy();
    await Promise.all(this.servers.splice(0).map(async (server) => once(server.close(), 'close')));
  }

  private async confirm(socket: Socket): Promise<void> {
    this.sockets.add(socket);
    socket.on('error', () => undefined).once('close', () => this.sockets.delete(socket));
    socket.setTimeout(connectTimeout, () => socket.destroy());
    if (await receives(socket, challenge(this.nonce))) {
      this.source = socket.remoteAddress?.replace(/^::ffff:/, '');
      socket.end(confirmation);
    } else socket.destroy();
  }
}

async function receives(socket: Socket, expected: string): Promise<boolean> {
  return new Promise((resolve) => {
    let text = '';
    const read = (chunk: Buffer): void => {
      text += chunk.toString('latin1');
      if (text.length < expected.length) return;
      socket.off('data', read);
      resolve(text === expected);
    };
    socket.on('data', read).once('close', () => resolve(false));
  });
}
