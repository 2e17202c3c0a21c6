import { constants, type ClientHttp2Stream, type IncomingHttpHeaders } from 'node:http2';
import { findTrailerError } from '@connectrpc/connect/protocol-grpc';
import {
  exchangePath,
  type ExchangeHeaders,
  type FrameListener,
  type FrameSocket,
} from '../client/exchange/frame-socket.js';
import type { WindowedSessionManager } from './windowed-session-manager.js';

/** Before each gRPC message: a flag for compression, and the length. */
const prefixBytes = 5;

/** An exchange as a gRPC stream, on the same connection as the ordinary requests. */
export class GrpcFrameSocket implements FrameSocket {
  private stream: ClientHttp2Stream | undefined;
  private closed = false;
  private unsent: Uint8Array[] = [];
  private unread: Buffer[] = [];
  /** Bytes that `unread` lacks for a whole prefix or frame. */
  private missing = prefixBytes;

  private constructor(private readonly listener: FrameListener) {}

  static open(
    manager: WindowedSessionManager,
    headers: ExchangeHeaders,
    listener: FrameListener,
  ): FrameSocket {
    const socket = new GrpcFrameSocket(listener);
    manager
      .requestInBackground(
        'POST',
        exchangePath,
        { ...headers, 'content-type': 'application/grpc+proto', te: 'trailers' },
        {},
      )
      .then((stream) => socket.attach(stream, manager))
      .catch((cause: unknown) => listener.onClose(cause));
    return socket;
  }

  /** Frames that are sent together share one write. */
  send(frame: Uint8Array): void {
    if (this.unsent.length === 0) process.nextTick(() => this.flush());
    const prefix = Buffer.allocUnsafe(prefixBytes);
    prefix[0] = 0;
    prefix.writeUInt32BE(frame.length, 1);
    this.unsent.push(prefix, frame);
  }

  close(): void {
    this.closed = true;
    this.stream?.close(constants.NGHTTP2_CANCEL);
  }

  private attach(stream: ClientHttp2Stream, manager: WindowedSessionManager): void {
    const { listener } = this;
    this.stream = stream;
    let status: unknown;
    stream.on('error', (cause) => listener.onClose(status ?? cause));
    stream.on('response', (headers) => {
      const isGrpc = headers[':status'] === 200 && headers['content-type']?.startsWith('application/grpc');
      if (!isGrpc) listener.onClose(new Error('the response is not gRPC'));
    });
    // Trailers can be reported before the last data.
    stream.on('trailers', (trailers: IncomingHttpHeaders) => (status = errorIn(trailers)));
    for (const event of ['end', 'close']) stream.on(event, () => listener.onClose(status));
    stream.on('data', (chunk: Buffer) => {
      manager.notifyResponseByteRead(stream);
      if (!this.closed) this.read(chunk);
    });
    if (this.closed) this.close();
    else listener.onOpen();
  }

  private flush(): void {
    if (this.stream?.writable) this.stream.write(Buffer.concat(this.unsent));
    this.unsent = [];
  }

  private read(chunk: Buffer): void {
    this.unread.push(chunk);
    this.missing -= chunk.length;
    if (this.missing > 0) return;
    const bytes = this.unread.length === 1 ? chunk : Buffer.concat(this.unread);
    for (let at = 0; ;) {
      const start = at + prefixBytes;
      const end = start > bytes.length ? start : start + bytes.readUInt32BE(at + 1);
      if (end > bytes.length) {
        this.unread = at < bytes.length ? [bytes.subarray(at)] : [];
        this.missing = end - bytes.length;
        return;
      }
      this.listener.onFrame(new Uint8Array(bytes.buffer, bytes.byteOffset + start, end - start));
      at = end;
    }
  }
}

function errorIn(trailers: IncomingHttpHeaders): unknown {
  try {
    return findTrailerError(
      new Headers(Object.entries(trailers).map(([name, value]): [string, string] => [name, String(value)])),
    );
  } catch (malformed) {
    return malformed;
  }
}
