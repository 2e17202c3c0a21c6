import { randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type LookupFunction, type Socket } from 'node:net';

/** Milliseconds for the handshake, including the connection to the target. */
const handshakeTimeout = 5_000;
/** Milliseconds of silence after which the system checks that the target's machine is still there. */
const keepAlive = 5_000;
const user = 'holdfast';

/** RFC 1928 and RFC 1929. */
const version = 5;
const passwordMethod = 2;
const passwordVersion = 1;
const connectToName = Buffer.from([version, 1, 0, 3]);
const reply = (status: number) => Buffer.from([version, status, 0, 1, 0, 0, 0, 0, 0, 0]);
const succeeded = 0;
const hostUnreachable = 4;

/**
 * A SOCKS5 proxy on the loopback interface that connects to host names through `lookup`. It passes bytes on unchanged, so
 * TLS stays between the two ends. A password keeps out the machine's other users.
 */
export class SocksProxy {
  private readonly password = randomBytes(16).toString('hex');
  private readonly sockets = new Set<Socket>();
  private readonly server = createServer({ noDelay: true }, (socket) => {
    this.serve(this.track(socket)).catch(() => socket.destroy());
  });

  private constructor(private readonly lookup: LookupFunction) {}

  static async open(lookup: LookupFunction): Promise<SocksProxy> {
    const proxy = new SocksProxy(lookup);
    await once(proxy.server.listen(0, '127.0.0.1'), 'listening');
    // A connection that cannot be accepted is tried again by its client.
    proxy.server.on('error', () => undefined);
    return proxy;
  }

  /** Contains the password. */
  get url(): string {
    return `socks5://${user}:${this.password}@127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.server.close();
    for (const socket of this.sockets) socket.destroy();
  }

  private async serve(client: Socket): Promise<void> {
    const closed = new AbortController();
    const { signal } = closed;
    const timer = setTimeout(() => client.destroy(), handshakeTimeout);
    client.once('close', () => {
      clearTimeout(timer);
      closed.abort();
    });
    const address = await this.negotiate(client, signal);
    const options = { lookup: this.lookup, noDelay: true, keepAlive: true, keepAliveInitialDelay: keepAlive };
    const target = this.track(connect({ ...address, ...options }));
    client.once('close', () => (target.connecting ? target.destroy() : target.destroySoon()));
    try {
      await once(target, 'connect', { signal });
    } catch {
      client.end(reply(hostUnreachable));
      return;
    }
    clearTimeout(timer);
    target.once('close', () => client.destroySoon());
    client.write(reply(succeeded));
    client.pipe(target).pipe(client);
  }

  /** Returns the target. Throws for anything but a request with the password to connect to a name. */
  private async negotiate(client: Socket, signal: AbortSignal): Promise<{ host: string; port: number }> {
    // The client waits for each reply, so nothing of the tunnel's content is read here.
    let received = Buffer.alloc(0);
    const read = async (length: number): Promise<Buffer> => {
      while (received.length < length) {
        const chunk = client.read() as Buffer | null;
        if (chunk) received = Buffer.concat([received, chunk]);
        else await once(client, 'readable', { signal });
      }
      const bytes = received.subarray(0, length);
      received = received.subarray(length);
      return bytes;
    };
    const readByte = async () => (await read(1)).readUInt8();
    const readField = async () => read(await readByte());

    if ((await readByte()) !== version || !(await readField()).includes(passwordMethod))
      throw new Error('not SOCKS5 with a password');
    client.write(Buffer.from([version, passwordMethod]));
    if ((await readByte()) !== passwordVersion || String(await readField()) !== user)
      throw new Error('unknown user');
    if (!timingSafeEqual(await readField(), Buffer.from(this.password))) throw new Error('wrong password');
    client.write(Buffer.from([passwordVersion, succeeded]));
    if (!(await read(connectToName.length)).equals(connectToName)) throw new Error('unsupported request');
    return { host: String(await readField()), port: (await read(2)).readUInt16BE() };
  }

  private track(socket: Socket): Socket {
    this.sockets.add(socket);
    return socket.on('error', () => undefined).once('close', () => this.sockets.delete(socket));
  }
}
