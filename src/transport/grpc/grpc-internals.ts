// The only file that uses private parts of grpc-js. Its test checks each of them against the installed version, and
// docs/development/design/connections.md#private-apis-of-grpc-js-and-nodejs says why no public interface will do.
import type { IncomingHttpHeaders, ServerHttp2Stream, Settings } from 'node:http2';
import {
  Server,
  status,
  type ChannelOptions,
  type ServerInterceptingCall,
  type ServerInterceptingCallInterface,
  type ServerInterceptor,
  type ServerUnaryCall,
} from '@grpc/grpc-js';

/** What the handlers of all kinds of methods get. */
export type GrpcRequest = Pick<
  ServerUnaryCall<unknown, unknown>,
  'metadata' | 'sendMetadata' | 'getPeer' | 'getHost'
>;
export type GrpcStatus = Parameters<ServerInterceptingCallInterface['sendStatus']>[0];

/** Before each message: the flag for compression, and the length. */
export const prefixBytes = 5;

export type ServerHooks = {
  /** The HTTP/2 receive window of each stream, in bytes. */
  readonly initialWindowSize: number;
  /** Gets every request before grpc-js does, and may change its headers. */
  readonly onStream: (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => void;
  /** Gets every compressed message, whatever its encoding. Rejects with a status. */
  readonly decompress: (bytes: Buffer, encoding: string, stream: ServerHttp2Stream) => Promise<Buffer>;
  /** Gets every status of a known method, also those that grpc-js sends past its interceptors. */
  readonly mapStatus: (status: GrpcStatus) => GrpcStatus;
  readonly unknownMethod: () => GrpcStatus;
};

type PrivateServer = {
  readonly commonServerOptions: { settings?: Settings };
  _streamHandler: (interceptors: unknown, stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => void;
  _respondWithError: (error: GrpcStatus, ...rest: unknown[]) => void;
};

/** The library's `BaseServerInterceptingCall`. */
type BaseCall = {
  readonly stream: ServerHttp2Stream;
  sendStatus: (this: BaseCall, status: GrpcStatus) => void;
  decompressMessage: (this: BaseCall, frame: Buffer, encoding: string) => Buffer | Promise<Buffer>;
  serializeMessage: (this: BaseCall, message: Buffer) => Buffer;
};

/** Other servers of the process are not affected. */
export function createHookedServer(options: ChannelOptions, hooks: ServerHooks): Server {
  // With channelz, requests would not pass `_streamHandler`.
  const server = new Server({ ...options, 'grpc.enable_channelz': 0, interceptors: [interceptorFor(hooks)] });
  const internals = server as unknown as PrivateServer;
  const { commonServerOptions: http2 } = internals;
  http2.settings = { ...http2.settings, initialWindowSize: hooks.initialWindowSize };
  const handle = internals._streamHandler.bind(server);
  internals._streamHandler = (interceptors, stream, headers) => {
    hooks.onStream(stream, headers);
    handle(interceptors, stream, headers);
  };
  const respond = internals._respondWithError.bind(server);
  internals._respondWithError = (error, ...rest) =>
    respond(error.code === status.UNIMPLEMENTED ? hooks.unknownMethod() : error, ...rest);
  return server;
}

export function streamOf(request: GrpcRequest): ServerHttp2Stream {
  return baseCallOf(request).stream;
}

/** Returns the message with its prefix; undefined leaves that to grpc-js. */
export type Framer = (message: Buffer) => Buffer | undefined;

/**
 * Gives the responses of a request a framer, unless they have one. It may return the same buffer each time, because
 * grpc-js frames a message only after the previous one was sent.
 */
export function installFramer(request: GrpcRequest, create: () => Framer): void {
  const call = baseCallOf(request);
  if (Object.hasOwn(call, 'serializeMessage')) return;
  const serialize = call.serializeMessage.bind(call);
  const frame = create();
  call.serializeMessage = (message) => frame(message) ?? serialize(message);
}

/** Changes the library's object instead of wrapping it, with shared functions: most streams are idle and only take memory. */
function interceptorFor({ mapStatus, decompress }: ServerHooks): ServerInterceptor {
  const sendStatus: BaseCall['sendStatus'] = function (original) {
    (Object.getPrototypeOf(this) as BaseCall).sendStatus.call(this, mapStatus(original));
  };
  const decompressMessage: BaseCall['decompressMessage'] = function (frame, encoding) {
    const bytes = frame.subarray(prefixBytes);
    return encoding === 'identity' ? bytes : decompress(bytes, encoding, this.stream);
  };
  return (_, call) => {
    const base = call as unknown as BaseCall;
    base.sendStatus = sendStatus;
    base.decompressMessage = decompressMessage;
    return call as ServerInterceptingCall;
  };
}

function baseCallOf(request: GrpcRequest): BaseCall {
  return (request as unknown as { readonly call: BaseCall }).call;
}
