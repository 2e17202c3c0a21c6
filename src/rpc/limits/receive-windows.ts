// HTTP/2 flow control of all ports (docs/development/design/connections.md#flow-control). A connection's window follows its rate. Its streams
// get a small window, and a share of the node's budget during authenticated uploads. Node.js can only set the window of
// all streams of a connection together, so unread data of every stream counts towards the memory of calls.
import type { Http2Session, Http2Stream } from 'node:http2';
import { Readable } from 'node:stream';
import { ConnectionWindow } from '../../wire/connection-window.js';
import type { MemoryHold, RequestMemory } from './request-memory.js';

const mebibyte = 1_024 * 1_024;
/** Bytes that anybody may send on a stream before the server reads them. */
export const baseWindow = mebibyte / 4;
/** The same between nodes. */
export const nodeWindow = 4 * mebibyte;
/** Bytes that the larger windows of all uploads share. */
const uploadBudget = 64 * mebibyte;

type Connection = {
  readonly session: Http2Session;
  readonly window: ConnectionWindow;
  uploads: number;
  /** Its part of the budget. */
  share: number;
  minStreamWindow: number;
  /** As the caller was last told. */
  streamWindow: number;
  /** Whether the caller has yet to acknowledge `streamWindow`. */
  pending: boolean;
};

/** What a stream had buffered when its last chunk arrived. */
type Backlog = { readonly hold: MemoryHold; readonly bytes: number; readonly chunks: number };

export class ReceiveWindows {
  private readonly connections = new WeakMap<Http2Session, Connection>();
  private readonly backlogs = new WeakMap<Http2Stream, Backlog>();
  /** One function for all streams, most of which are idle. */
  private readonly push: (this: Http2Stream, chunk: Buffer | null) => boolean;

  constructor(
    private readonly memory: RequestMemory,
    private free = uploadBudget,
  ) {
    const receive = this.receive.bind(this);
    this.push = function (chunk) {
      const wantsMore = Readable.prototype.push.call(this, chunk);
      if (chunk) receive(this, chunk.length);
      return wantsMore;
    };
  }

  /** Call this with every new stream. No event reports data that arrives while a stream is paused. */
  watch(stream: Http2Stream): void {
    stream.push = this.push;
  }

  /** Widens the windows of a connection on which another node has authenticated. */
  trustNode({ session }: Http2Stream): void {
    if (!session) return;
    const connection = this.connectionOf(session);
    connection.minStreamWindow = nodeWindow;
    this.resize(connection);
  }

  /**
   * Widens the window from the moment that `consume` begins to read, which it does only for an authenticated caller,
   * until it is done. `stream`: undefined for HTTP/1.1.
   */
  async upload<T>(
    stream: Http2Stream | undefined,
    chunks: AsyncIterable<Buffer>,
    consume: (chunks: AsyncIterable<Buffer>) => Promise<T>,
  ): Promise<T> {
    if (!stream?.session) return consume(chunks);
    const connection = this.connectionOf(stream.session);
    let readers = 0;
    const count = (change: number): void => {
      readers += change;
      connection.uploads += change;
      this.resize(connection);
    };
    try {
      return await consume({
        [Symbol.asyncIterator]: () => {
          count(1);
          return chunks[Symbol.asyncIterator]();
        },
      });
    } finally {
      count(-readers);
    }
  }

  private receive(stream: Http2Stream, bytes: number): void {
    const { session } = stream;
    if (!session || session.destroyed) return;
    this.countBacklog(stream, bytes);
    const connection = this.connectionOf(session);
    // Node.js reopens the window below this mark. By default, the server would run dry for a round trip each time.
    if (connection.uploads > 0) setHighWaterMark(stream, Math.floor(connection.streamWindow / 4));
    const hasGrown = connection.window.add(bytes, performance.now());
    if (hasGrown) session.setLocalWindowSize(connection.window.size);
    // Other uploads may have freed their shares.
    if (hasGrown || connection.uploads > 0) this.resize(connection);
  }

  private countBacklog(stream: Http2Stream, added: number): void {
    const last = this.backlogs.get(stream);
    const bytes = stream.readableLength;
    // Most requests are one small chunk, which the overhead of their call covers.
    if (!last && bytes <= Math.min(added, 4_096)) return;
    const hold = last?.hold ?? this.memory.begin(stream.session);
    if (!last) stream.once('close', () => hold.end());
    const unreadPart = last?.bytes ? Math.max(0, bytes - added) / last.bytes : 0;
    const chunks = Math.ceil((last?.chunks ?? 0) * unreadPart) + 1;
    hold.set(bytes, chunks);
    this.backlogs.set(stream, { hold, bytes, chunks });
  }

  private resize(connection: Connection): void {
    const { session, uploads, window, share } = connection;
    this.free += share;
    // Half is left for later uploads, and a slow link takes only what it can fill.
    const offer = Math.min(Math.floor(this.free / 2), window.size);
    connection.share = uploads === 0 ? 0 : Math.max(share, offer);
    this.free -= connection.share;
    const size = Math.max(connection.minStreamWindow, Math.floor(connection.share / Math.max(1, uploads)));
    // Node.js closes a connection with too many unacknowledged settings.
    if (size === connection.streamWindow || connection.pending || session.destroyed) return;
    connection.streamWindow = size;
    connection.pending = true;
    session.settings({ initialWindowSize: size }, () => {
      connection.pending = false;
      this.resize(connection);
    });
  }

  private connectionOf(session: Http2Session): Connection {
    const known = this.connections.get(session);
    if (known) return known;
    const connection: Connection = {
      session,
      window: new ConnectionWindow(),
      uploads: 0,
      share: 0,
      minStreamWindow: baseWindow,
      streamWindow: baseWindow,
      pending: false,
    };
    this.connections.set(session, connection);
    return connection;
  }
}

/** The streams of HTTP/2 and grpc-js have no option for this. `size`: bytes, or messages in object mode. */
export function setHighWaterMark(stream: Readable, size: number): void {
  (stream as unknown as { _readableState: { highWaterMark: number } })._readableState.highWaterMark = size;
}
