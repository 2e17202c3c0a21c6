import type { ClientHttp2Stream, Http2Session, SecureClientSessionOptions } from 'node:http2';
import { connect, isIP, type Socket } from 'node:net';
import { connect as connectSecurely } from 'node:tls';
import type { Http2SessionManager } from '@connectrpc/connect-node';
import { afterReceiving } from '../platform/http2/after-receiving.js';
import { DeferringSessionManager } from '../platform/http2/deferring-session-manager.js';
import { ConnectionWindow } from '../wire/connection-window.js';

/** Bytes of a response that may arrive unread. */
const streamWindow = 32 * 1_024 * 1_024;

/** Keeps a connection whose receive windows suit long links. */
export class WindowedSessionManager extends DeferringSessionManager {
  private readonly windows = new WeakMap<Http2Session, ConnectionWindow>();
  /** The number of requests that keep the process alive. */
  private readonly running = new WeakMap<Http2Session, number>();
  /** The sockets that have not connected yet. */
  private readonly attempts: ReadonlySet<Socket>;

  constructor(
    url: string,
    timing: ConstructorParameters<typeof Http2SessionManager>[1],
    options?: SecureClientSessionOptions,
  ) {
    const attempts = new Set<Socket>();
    const createConnection = (target: URL) => openSocket(target, options, attempts);
    super(url, timing, { createConnection, ...options, settings: { initialWindowSize: streamWindow } });
    this.attempts = attempts;
  }

  /** Node.js ends a session's socket only once it has connected, which keeps the process alive for minutes if the machine is silent. */
  override abort(reason?: Error): void {
    super.abort(reason);
    afterReceiving(() => {
      for (const socket of this.attempts) socket.destroy();
    });
  }

  override async request(...request: Parameters<Http2SessionManager['request']>): Promise<ClientHttp2Stream> {
    const stream = await super.request(...request);
    const { session } = stream;
    if (!session) return stream;
    this.count(session, 1);
    stream.once('close', () => this.count(session, -1));
    const unreadLengths: number[] = [];
    // A listener for `data` would start the flow, and see data only when it is read.
    const push = stream.push.bind(stream);
    stream.push = (chunk: Buffer | null): boolean => {
      if (chunk) this.widen(session, chunk.length);
      if (chunk?.length) unreadLengths.push(chunk.length);
      return push(chunk);
    };
    // Connect reads without a size, for which Node.js would copy the whole backlog into one new buffer.
    const read = stream.read.bind(stream);
    stream.read = (size = unreadLengths.shift()): unknown => read(size);
    return stream;
  }

  /** A request that keeps no process alive. Its response flows at once. */
  async requestInBackground(
    ...request: Parameters<Http2SessionManager['request']>
  ): Promise<ClientHttp2Stream> {
    const stream = await super.request(...request);
    const { session } = stream;
    if (!session) return stream;
    this.count(session, 0);
    return stream.on('data', (chunk: Buffer) => this.widen(session, chunk.length));
  }

  private count(session: Http2Session, change: number): void {
    const running = (this.running.get(session) ?? 0) + change;
    this.running.set(session, running);
    if (running > 0) session.ref();
    else session.unref();
  }

  private widen(session: Http2Session, received: number): void {
    const window = this.windows.get(session) ?? new ConnectionWindow();
    this.windows.set(session, window);
    if (window.add(received, performance.now()) && !session.destroyed)
      session.setLocalWindowSize(window.size);
  }
}

/** As `http2.connect` does. The socket is in `attempts` until it is ready or closed. */
function openSocket(
  url: URL,
  options: SecureClientSessionOptions | undefined,
  attempts: Set<Socket>,
): Socket {
  const isSecure = url.protocol === 'https:';
  const host = url.hostname.replace(/^\[|\]$/g, '');
  const target = {
    host,
    port: Number(url.port || (isSecure ? 443 : 80)),
    ...(options?.lookup && { lookup: options.lookup }),
  };
  const socket = isSecure
    ? connectSecurely({
        ...options,
        ...target,
        ALPNProtocols: ['h2'],
        ...(!isIP(host) && { servername: host }),
      })
    : connect(target);
  const forget = () => attempts.delete(socket);
  attempts.add(socket.once(isSecure ? 'secureConnect' : 'connect', forget).once('close', forget));
  return socket;
}
