// grpc-js decompresses messages as they arrive, before any handler knows who has sent them. These functions leave that
// to `screenRequest`.
import type { ServerHttp2Stream } from 'node:http2';
import { needsScreening, screenRequest, type ScreenedRoute } from '../../rpc/auth/screen-request.js';
import { decompress } from '../../rpc/decompress.js';
import { maxAnonymousBytes } from '../../rpc/parse-request.js';
import { Refusal } from '../../rpc/refusal.js';
import type { RequestContext } from '../../rpc/request-context.js';
import { countDecompressed } from './grpc-memory.js';
import { toStatus } from './grpc-status.js';

type Caller = { readonly call: RequestContext; readonly route: ScreenedRoute };

/** Calls with a single request, which the handler gets as it was sent. `encoding`: set once it arrives compressed. */
const deferred = new WeakMap<ServerHttp2Stream, { encoding?: string }>();
/** Calls with a stream of requests. */
const callers = new WeakMap<ServerHttp2Stream, () => Caller>();

/** For a method with a single request, whose handler calls `screenSingle`. Call it before data arrives. */
export function deferDecompression(stream: ServerHttp2Stream): void {
  deferred.set(stream, {});
}

/** For a method with a stream of requests. Call it before data arrives. */
export function screenMessages(stream: ServerHttp2Stream, caller: () => Caller): void {
  callers.set(stream, caller);
}

/** Takes every compressed message from grpc-js. Rejects with a status. */
export async function takeCompressed(
  message: Buffer,
  encoding: string,
  stream: ServerHttp2Stream,
): Promise<Buffer> {
  const single = deferred.get(stream);
  if (single) {
    single.encoding = encoding;
    return message;
  }
  try {
    return await open(callers.get(stream)?.(), stream, message, encoding);
  } catch (cause) {
    // The form in which grpc-js expects the status.
    throw Object.assign(new Error('a message was refused', { cause }), toStatus(Refusal.from(cause)));
  }
}

/** Returns the bytes of a call's single request, without a promise if they can be decoded at once. */
export function screenSingle(
  caller: Caller,
  stream: ServerHttp2Stream,
  message: Buffer,
): Buffer | Promise<Buffer> {
  const encoding = deferred.get(stream)?.encoding;
  if (encoding !== undefined) return open(caller, stream, message, encoding);
  const { call, route } = caller;
  return needsScreening(call, route, message.length) ? screenRequest(call, route, message) : message;
}

/** `caller`: undefined for health checks and reflection, which anybody may call. */
async function open(
  caller: Caller | undefined,
  stream: ServerHttp2Stream,
  message: Buffer,
  encoding: string,
): Promise<Buffer> {
  const bytes = caller
    ? await screenRequest(caller.call, caller.route, message, encoding)
    : await decompress(message, encoding, maxAnonymousBytes);
  countDecompressed(stream, message, bytes);
  return bytes;
}
