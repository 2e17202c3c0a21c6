import type { IncomingMessage, ServerResponse } from 'node:http';
import type { ServerHttp2Stream } from 'node:http2';
import { Socket } from 'node:net';
import { UploadWatchdog } from '../../chat/concurrency/upload-watchdog.js';

/** Milliseconds for which the rest of a refused body is read, like `lingering_time` of nginx. */
const lingerTime = 30_000;

/**
 * Whether no response can reach the client any more. `request.destroyed` does not tell: it is also true once the body was
 * read.
 */
export function isDisconnected(request: IncomingMessage): boolean {
  const stream = http2StreamOf(request);
  if (stream) return stream.closed || stream.destroyed;
  // Node.js detaches the open socket from a request whose reader has stopped early.
  return (request.socket as IncomingMessage['socket'] | null)?.destroyed ?? false;
}

/** The chunks of the body. Leaving the loop early keeps the request intact, so that it can be refused. */
export function chunksOf(request: IncomingMessage): AsyncIterable<Buffer> {
  return request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>;
}

/** Like `chunksOf`, but throws UPLOAD_SLOW. Single bytes would keep the connection from ever counting as silent. */
export async function* timelyChunksOf(
  request: IncomingMessage,
  options: { readonly period?: number } = {},
): AsyncGenerator<Buffer> {
  const chunks = chunksOf(request)[Symbol.asyncIterator]();
  const watchdog = new UploadWatchdog({ ...options, retryDelay: 1_000 });
  try {
    for (;;) {
      const next = await (request.complete ? chunks.next() : watchdog.follow(chunks.next()));
      if (next.done) return;
      watchdog.add(next.value.length);
      yield next.value;
    }
  } finally {
    // Not awaited, because it waits for the chunk that is overdue.
    void chunks.return?.().catch(() => undefined);
  }
}

/**
 * After the response, reads and drops what is left of the body, for a limited time. Many clients read the response only
 * after their last byte, and would take a closed connection for a fault of the network.
 */
export function discardUnreadBody(request: IncomingMessage, response: ServerResponse): void {
  const stream = http2StreamOf(request);
  if (stream ? stream.endAfterHeaders : !announcesBody(request)) return;
  const { socket } = request;
  (stream ?? response).once('finish', () =>
    discardBody(request, (isLate) => isLate && (stream ?? socket).destroy()),
  );
  if (stream) return;
  // Node.js calls this after a response with `connection: close`. A socket that is closed with unread bytes is reset.
  socket.destroySoon = () => {
    const close = () => Socket.prototype.destroySoon.call(socket);
    if (request.complete) close();
    else {
      socket.end();
      request.once('end', close);
    }
  };
}

/** For Connect, which closes the connection soon after its response: leaving the loop early waits for the rest. */
export async function* chunksToEnd(
  request: IncomingMessage,
  response: ServerResponse,
): AsyncGenerator<Buffer> {
  let hasFailed = false;
  try {
    yield* timelyChunksOf(request);
  } catch (error) {
    hasFailed = true;
    // Otherwise, Connect waits for the rest of a body that trickles before it responds.
    response.shouldKeepAlive = false;
    throw error;
  } finally {
    if (!hasFailed) await new Promise((resolve) => discardBody(request, resolve));
  }
}

function discardBody(request: IncomingMessage, done: (isLate: boolean) => unknown): void {
  if (request.readableEnded || request.destroyed || isDisconnected(request)) return void done(false);
  const connection = http2StreamOf(request) ?? request.socket;
  const finish = (isLate: boolean): void => {
    clearTimeout(timer);
    connection.off('close', onEnd);
    done(isLate);
  };
  const onEnd = () => finish(false);
  const timer = setTimeout(finish, lingerTime, true).unref();
  connection.once('close', onEnd);
  // Unlike `resume` alone, a listener also takes over from an iterator that has not ended yet.
  request
    .once('end', onEnd)
    .on('data', () => undefined)
    .resume();
}

function announcesBody({ headers }: IncomingMessage): boolean {
  return headers['transfer-encoding'] !== undefined || Number(headers['content-length']) > 0;
}

/** Undefined for HTTP/1.1. */
export function http2StreamOf(request: IncomingMessage): ServerHttp2Stream | undefined {
  return 'stream' in request ? (request.stream as ServerHttp2Stream) : undefined;
}
