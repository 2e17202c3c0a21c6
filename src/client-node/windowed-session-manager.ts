import type { ClientHttp2Stream, Http2Session, SecureClientSessionOptions } from 'node:http2';
import { Http2SessionManager } from '@connectrpc/connect-node';
import { ConnectionWindow } from '../wire/connection-window.js';

/** Bytes of a response that may arrive unread. */
const streamWindow = 32 * 1_024 * 1_024;

/** Keeps a connection whose receive windows suit long links. */
export class WindowedSessionManager extends Http2SessionManager {
  private readonly windows = new WeakMap<Http2Session, ConnectionWindow>();

  constructor(
    url: string,
    timing: ConstructorParameters<typeof Http2SessionManager>[1],
    options?: SecureClientSessionOptions,
  ) {
    super(url, timing, { ...options, settings: { initialWindowSize: streamWindow } });
  }

  override async request(...request: Parameters<Http2SessionManager['request']>): Promise<ClientHttp2Stream> {
    const stream = await super.request(...request);
    const { session } = stream;
    if (!session) return stream;
    const window = this.windows.get(session) ?? new ConnectionWindow();
    this.windows.set(session, window);
    const unreadLengths: number[] = [];
    // A listener for `data` would start the flow, and see data only when it is read.
    const push = stream.push.bind(stream);
    stream.push = (chunk: Buffer | null): boolean => {
      if (chunk && window.add(chunk.length, performance.now()) && !session.destroyed)
        session.setLocalWindowSize(window.size);
      if (chunk?.length) unreadLengths.push(chunk.length);
      return push(chunk);
    };
    // Connect reads without a size, for which Node.js would copy the whole backlog into one new buffer.
    const read = stream.read.bind(stream);
    stream.read = (size = unreadLengths.shift()): unknown => read(size);
    return stream;
  }
}
