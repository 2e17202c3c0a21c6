import { generationIn } from '../../wire/generation.js';
import { constants } from 'node:http2';
import { createRequire } from 'node:module';
import { createServer, type Socket } from 'node:net';
import { toBinary, type DescFile, type Message } from '@bufbuild/protobuf';
import { FileDescriptorProtoSchema } from '@bufbuild/protobuf/wkt';
import {
  Metadata,
  ServerCredentials,
  logVerbosity,
  setLogVerbosity,
  type ChannelOptions,
  type MethodDefinition,
  type Server,
  type ServerDuplexStream,
  type ServerReadableStream,
  type ServerUnaryCall,
  type ServerWritableStream,
  type UntypedHandleCall,
  type sendUnaryData,
} from '@grpc/grpc-js';
import type * as reflectionLibrary from '@grpc/reflection';
import type * as healthLibrary from 'grpc-health-check';
import { encodeBinary } from '../../platform/protobuf/binary.js';
import { Exchanges } from '../exchange/exchanges.js';
import { ClientAddresses } from '../../rpc/limits/client-address.js';
import { baseWindow, setHighWaterMark } from '../../rpc/limits/receive-windows.js';
import type { PeerGate } from '../../rpc/node-view.js';
import { exceedsMaxTimer } from '../network/timeout-header.js';
import { TcpPort } from '../network/tcp-port.js';
import { createTlsServer, type ServerCertificates } from '../network/tls-server.js';
import { createMutualTlsServer, peerKeyOf } from '../peer-channel/mutual-tls.js';
import { peerHeaders } from '../peer-channel/peer-headers.js';
import { PskAcceptor } from '../peer-channel/psk-acceptor.js';
import { admitConnections } from '../network/admit-connections.js';
import { correctDate } from '../network/correct-date.js';
import { senderOf } from '../../rpc/auth/screen-request.js';
import { binarySize } from '../../rpc/request-size.js';
import { maxRequestBytes, parseBinary } from '../../rpc/parse-request.js';
import { RequestContext, type ServerContext } from '../../rpc/request-context.js';
import type { RequestLog } from '../../rpc/request-log.js';
import type { DuplexRoute, Route, StreamRoute, UnaryRoute, UploadRoute } from '../../rpc/route.js';
import { GrpcDuplex } from './grpc-duplex.js';
import { serveExchange } from './grpc-exchange.js';
import { createHookedServer, streamOf, type GrpcRequest } from './grpc-internals.js';
import { countRequest, holdOf } from './grpc-memory.js';
import { deferDecompression, screenMessages, screenSingle, takeCompressed } from './grpc-requests.js';
import { statusOf, toStatus, withReason } from './grpc-status.js';
import { GrpcStream } from './grpc-stream.js';
import { trackWatches, type HealthWatch } from './health-watches.js';
import { addLazyServices, type ServiceTarget } from './lazy-services.js';

type Bytes = Buffer;

// Turn off the log of grpc-js: this program logs errors itself.
setLogVerbosity(logVerbosity.NONE);

const identity = (bytes: Bytes): Bytes => bytes;
/**
 * Copies a stream's request. grpc-js keeps it until the stream ends, and with it the shared buffer of 8 KiB that it is
 * part of.
 */
const copy = (bytes: Bytes): Bytes => {
  const own = Buffer.alloc(bytes.length);
  bytes.copy(own);
  return own;
};
// For libraries that are loaded with the first call that needs them.
const require = createRequire(import.meta.url);
const loadHealth = () => require('grpc-health-check') as typeof healthLibrary;
const loadReflection = () => require('@grpc/reflection') as typeof reflectionLibrary;
/** Maximum of unread answers on one stream of the reflection service. */
const unreadAnswers = 64;

const serverOptions: ChannelOptions = {
  // Above `maxRequestBytes`, so that larger requests get an error with a reason.
  'grpc.max_receive_message_length': 4 * maxRequestBytes,
  // Per connection. Further calls wait in the client.
  'grpc.max_concurrent_streams': 1_000,
  'grpc.keepalive_time_ms': 30_000,
  'grpc.keepalive_timeout_ms': 10_000,
};

/** The API over gRPC, with the health and reflection services. */
export class GrpcServer {
  private readonly server: Server;
  // grpc-js cannot close a connection that its client keeps open, so the server manages the port itself.
  private readonly port: TcpPort;
  private readonly psk: PskAcceptor | undefined;
  /** Undefined until the first health check. */
  private health: healthLibrary.HealthImplementation | undefined;
  private readonly services: readonly string[];
  private told = false;
  /** Health checks that wait for the next change of the state. */
  private readonly watches = new Set<HealthWatch>();
  private readonly duplexes = new Set<GrpcDuplex>();
  private readonly exchanges: Exchanges;

  constructor(
    routes: readonly Route[],
    private readonly base: ServerContext,
    private readonly log: RequestLog,
    private readonly addresses = new ClientAddresses([]),
    /** Undefined: plain text. */
    certificates?: ServerCertificates,
    /** Asks callers for a certificate, as the peer port of a managed node does. */
    private readonly mutualTls = false,
  ) {
    this.exchanges = new Exchanges(routes, base, log, 'grpc');
    const singles = routes.filter(({ kind }) => kind === 'unary' || kind === 'stream');
    const singlePaths = new Set(singles.map((route) => define(route).path));
    this.server = createHookedServer(serverOptions, {
      initialWindowSize: baseWindow,
      onStream: (stream, headers) => {
        if (exceedsMaxTimer(String(headers['grpc-timeout'] ?? ''))) delete headers['grpc-timeout'];
        base.limits.windows.watch(stream);
        countRequest(stream, base.limits.memory);
        if (headers['grpc-encoding'] && singlePaths.has(headers[':path'] ?? '')) deferDecompression(stream);
      },
      decompress: takeCompressed,
      mapStatus: withReason,
      unknownMethod: () => statusOf('METHOD_UNKNOWN'),
    });
    const services = new Map(routes.map(({ method }) => [method.parent.typeName, method.parent]));
    for (const service of services.values()) {
      const definition: Record<string, MethodDefinition<Bytes, Bytes>> = {};
      const handlers: Record<string, UntypedHandleCall> = {};
      for (const route of routes) {
        if (route.method.parent !== service) continue;
        definition[route.method.name] = define(route);
        handlers[route.method.name] = this.handlerOf(route);
      }
      this.server.addService(definition, handlers);
    }
    this.services = ['', ...services.keys()];
    const health = {
      '/grpc.health.v1.Health/Check': 'none',
      '/grpc.health.v1.Health/Watch': 'answers',
      '/grpc.health.v1.Health/List': 'none',
    } as const;
    addLazyServices(this.server, health, (target) => {
      const status = this.told ? 'SERVING' : 'NOT_SERVING';
      const statuses = Object.fromEntries(this.services.map((name) => [name, status] as const));
      this.health = new (loadHealth().HealthImplementation)(statuses);
      this.health.addToServer(trackWatches(this.watches, this.services, target));
    });
    const files = [...services.values()].map(({ file }) => file).filter(isPublic);
    const reflection = {
      '/grpc.reflection.v1.ServerReflection/ServerReflectionInfo': 'both',
      '/grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo': 'both',
    } as const;
    addLazyServices(this.server, reflection, (target) => {
      new (loadReflection().ReflectionService)(packageOf(files)).addToServer(readersOnly(target));
    });
    const injector = this.server.createConnectionInjector(ServerCredentials.createInsecure());
    const take = (socket: Socket) => {
      if (!socket.destroyed) injector.injectConnection(socket);
    };
    const createSecure = mutualTls ? createMutualTlsServer : createTlsServer;
    const own = certificates ? createSecure(certificates, take) : createServer({ noDelay: true }, take);
    const access = peerAccessOf(base);
    const psk =
      access && !access.managed
        ? new PskAcceptor(
            () => access.pskSecrets,
            take,
            (socket) => own.emit('connection', socket),
          )
        : undefined;
    this.psk = psk;
    this.port = new TcpPort(
      psk ? createServer({ noDelay: true }, (socket) => psk.accept(socket)) : own,
      admitConnections(base.limits, addresses, log),
    );
  }

  /** Returns the port, which matters if it was 0. */
  async listen(address: string, port: number): Promise<number> {
    return this.port.listen(address, port);
  }

  /** The state that health checks return. */
  set serving(serving: boolean) {
    if (serving === this.told) return;
    this.told = serving;
    for (const name of this.services) this.health?.setStatus(name, serving ? 'SERVING' : 'NOT_SERVING');
  }

  /** Refuses new calls. Resolves when running ones are done, or after `grace` milliseconds. */
  async close(grace: number): Promise<void> {
    this.serving = false;
    for (const duplex of this.duplexes) duplex.leave();
    this.exchanges.close();
    // They have been told the last state, and would go on until the connection is cut.
    for (const watch of this.watches) watch.end();
    const closed = this.port.close(grace);
    this.psk?.close();
    // Asks every client to open no more streams, and closes its connection after the last one.
    this.server.tryShutdown(() => undefined);
    await closed;
  }

  private handlerOf(route: Route): UntypedHandleCall {
    if (route.kind === 'unary') return this.unary(route);
    if (route.kind === 'exchange') return this.exchange(route);
    if (route.kind === 'upload') return this.upload(route);
    return route.kind === 'stream' ? this.stream(route) : this.duplex(route);
  }

  private upload(route: UploadRoute) {
    const { method, handle } = route;
    return (call: ServerReadableStream<Bytes, Bytes>, reply: sendUnaryData<Bytes>) => {
      const running = this.log.begin(method.name);
      // Only the unread bytes of an upload count, which `windows` does.
      holdOf(streamOf(call))?.end();
      // grpc-js would keep 16 messages of any size beside the window.
      setHighWaterMark(call, 2);
      this.screenStream(route, call);
      const { windows } = this.base.limits;
      const uploaded = windows.upload(streamOf(call), call, (requests) => handle(this.call(call), requests));
      uploaded.then(
        (answer) => {
          running.succeed();
          reply(null, encodeBinary(method.output, answer));
        },
        (error: unknown) => {
          // Whoever has left can continue later.
          if ((error as NodeJS.ErrnoException).code === 'ERR_STREAM_PREMATURE_CLOSE') running.succeed();
          else reply(toStatus(running.fail(error, () => this.addressOf(call))));
        },
      );
    };
  }

  private exchange(route: Route) {
    return (call: ServerDuplexStream<Bytes, Bytes>) => {
      this.screenStream(route, call);
      const { address, userAgent, generation, isLocal } = this.call(call);
      serveExchange(this.exchanges, call, { address, userAgent, generation, isLocal: isLocal() });
    };
  }

  private duplex(route: DuplexRoute) {
    return (call: ServerDuplexStream<Bytes, Bytes>) => {
      const duplex = new GrpcDuplex(call, this.log.begin(route.method.name, route.policy), () =>
        this.duplexes.delete(duplex),
      );
      this.duplexes.add(duplex);
      this.screenStream(route, call);
      void duplex.begin(async (answer) => {
        const opened = await route.open(this.streamCall(route, call), answer);
        this.base.limits.windows.trustNode(streamOf(call));
        return opened;
      });
    };
  }

  private unary(route: UnaryRoute) {
    const { name, output } = route.method;
    return (call: ServerUnaryCall<Bytes, Bytes>, reply: sendUnaryData<Bytes>) => {
      const running = this.log.begin(name);
      const act = async () =>
        encodeBinary(output, await withRequest(this.call(call), route, call, route.handle));
      act().then(
        (bytes) => {
          running.succeed();
          holdOf(streamOf(call))?.add(bytes.length);
          reply(null, bytes);
        },
        (error: unknown) => {
          reply(toStatus(running.fail(error, () => this.addressOf(call))));
        },
      );
    };
  }

  private stream(route: StreamRoute) {
    const { name } = route.method;
    return (call: ServerWritableStream<Bytes, Bytes>) => {
      const stream = new GrpcStream(
        route,
        call,
        this.log.begin(name, route.policy),
        this.base.limits.slowReader,
      );
      void stream.follow(async () => withRequest(this.streamCall(route, call), route, call, route.open));
    };
  }

  /** The check of compressed messages gets a context of its own, because it runs beside the route. */
  private screenStream(route: Route, call: GrpcRequest): void {
    screenMessages(streamOf(call), () => ({ call: this.call(call), route }));
  }

  /** A node's stream ends with its membership. */
  private streamCall({ kind, method }: Route, call: GrpcRequest): RequestContext {
    const made = this.call(call);
    if (!isPublic(method.parent.file))
      peerAccessOf(this.base)?.track(streamOf(call), made, kind === 'stream');
    return made;
  }

  private call(call: GrpcRequest): RequestContext {
    const [value] = call.metadata.get('authorization');
    const userAgent = call.metadata.get('user-agent').join(' ');
    const made = new RequestContext(
      this.base,
      value?.toString(),
      undefined,
      () => this.addressOf(call),
      undefined,
      userAgent,
    );
    made.generation = generationIn(call.metadata.get('accept').join());
    made.isLocal = () =>
      this.base.isLocal?.({ peer: peerOf(call), host: call.getHost(), headers: call.metadata.getMap() }) ??
      false;
    let headers: Metadata | undefined;
    const set = (name: string, value: string) => (headers ??= new Metadata()).set(name, value);
    correctDate(this.base, set);
    const [recipient] = call.metadata.get(peerHeaders.node);
    if (this.mutualTls) made.peerKey = peerKeyOf(streamOf(call).session);
    if (recipient !== undefined) {
      made.sender = call.metadata.get(peerHeaders.sender)[0]?.toString();
      made.processToken = call.metadata.get(peerHeaders.processToken)[0]?.toString();
      const { identity: own } = this.base.cluster;
      const [clusterId] = call.metadata.get(peerHeaders.cluster);
      if (recipient === own?.nodeId && clusterId === own.clusterId) set(peerHeaders.node, own.nodeId);
      else made.misdirected = true;
    }
    if (headers) call.sendMetadata(headers);
    return made;
  }

  private addressOf(call: GrpcRequest): string {
    return this.addresses.of(peerOf(call), call.metadata.get('x-forwarded-for').join(','));
  }
}

function peerOf(call: GrpcRequest): string {
  // grpc-js appends the port to IPv6 addresses without brackets.
  return call.getPeer().replace(/:\d+$/, '');
}

/** Decodes the single request of a call for its route. */
function withRequest<T>(
  call: RequestContext,
  route: Route,
  given: GrpcRequest & { readonly request: Bytes },
  handle: (call: RequestContext, request: Message) => Promise<T>,
): Promise<T> {
  const { input } = route.method;
  const act = (bytes: Bytes) =>
    call.whileParsed(senderOf(call, route), binarySize(input, bytes), () =>
      handle(call, parseBinary(input, bytes)),
    );
  const screened = screenSingle({ call, route }, streamOf(given), given.request);
  return screened instanceof Promise ? screened.then(act) : act(screened);
}

/** Undefined for a single server. */
function peerAccessOf({ cluster }: Partial<ServerContext>): PeerGate | undefined {
  return cluster?.peerAccess;
}

function define({ kind, method }: Route): MethodDefinition<Bytes, Bytes> {
  return {
    path: `/${method.parent.typeName}/${method.name}`,
    requestStream: kind !== 'unary' && kind !== 'stream',
    responseStream: kind !== 'unary' && kind !== 'upload',
    // The handler parses the request, so that a malformed one gets an error with a reason.
    requestSerialize: identity,
    requestDeserialize: kind === 'stream' ? copy : identity,
    responseSerialize: identity,
    responseDeserialize: identity,
  };
}

/**
 * Adds the reflection service so that a stream ends if its caller sends requests without reading the answers. The
 * service itself answers all of them, and a request of 20 bytes can cause an answer of 20 KB.
 */
function readersOnly(server: ServiceTarget): ServiceTarget {
  type Stream = ServerDuplexStream<unknown, unknown>;
  return {
    addService: (service, handlers) => {
      const ending = Object.entries(handlers).map(([name, handle]) => [
        name,
        (call: Stream) => {
          const write = call.write.bind(call);
          let ending = false;
          call.write = (answer: unknown) => {
            if (!ending && call.writableLength >= unreadAnswers) {
              ending = true;
              // Not in the handler of the connection's data, because this can corrupt the memory of Node 20.
              setImmediate(() => streamOf(call).close(constants.NGHTTP2_ENHANCE_YOUR_CALM));
            }
            return ending || streamOf(call).closed || write(answer);
          };
          (handle as (call: Stream) => void)(call);
        },
      ]);
      server.addService(service, Object.fromEntries(ending) as typeof handlers);
    },
  };
}

function isPublic(file: DescFile): boolean {
  return !file.proto.package.startsWith('holdfast.internal');
}

/**
 * Converts the files of the API, their imports and the health service to the form that the reflection service needs.
 */
function packageOf(
  files: readonly DescFile[],
): ConstructorParameters<typeof reflectionLibrary.ReflectionService>[0] {
  const all = new Set<DescFile>();
  const add = (file: DescFile) => {
    if (all.has(file)) return;
    file.dependencies.forEach(add);
    all.add(file);
  };
  files.forEach(add);
  const own = [...all].map((file) => {
    // The name of a descriptor lacks the extension by which other files import it.
    const proto = { ...file.proto, name: `${file.name}.proto` };
    return Buffer.from(toBinary(FileDescriptorProtoSchema, proto));
  });
  const health = Object.values(loadHealth().service).flatMap(
    ({ requestType }) => requestType.fileDescriptorProtos,
  );
  const fileDescriptorProtos = [...own, ...new Set(health)];
  return { holdfast: { format: 'Protocol Buffer 3 DescriptorProto', type: {}, fileDescriptorProtos } };
}
