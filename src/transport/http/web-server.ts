import { generationIn } from '../../wire/generation.js';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import {
  constants,
  type Http2SecureServer,
  type ServerHttp2Session,
  type ServerHttp2Stream,
} from 'node:http2';
import type { Socket } from 'node:net';
import type { DescMethod, Message } from '@bufbuild/protobuf';
import {
  createConnectRouter,
  createContextKey,
  createContextValues,
  type ConnectRouter,
  type HandlerContext,
} from '@connectrpc/connect';
import { universalRequestFromNodeRequest, universalResponseToNodeResponse } from '@connectrpc/connect-node';
import type { UniversalHandler } from '@connectrpc/connect/protocol';
import { errorToJsonBytes } from '@connectrpc/connect/protocol-connect';
import type { Logger } from 'pino';
import type { CallbackReceiver } from '../../adapters/phones/callback-receiver.js';
import { ChatError, type Reason } from '../../chat/errors/chat-error.js';
import type { Chat } from '../../features/create-chat.js';
import { features } from '../../features/features.js';
import { isSameBytes } from '../../platform/text/same-bytes.js';
import { withReadBarrier } from '../../storage/kv/read-barrier.js';
import { screenRequest, senderOf } from '../../rpc/auth/screen-request.js';
import { ownOrigin } from '../../rpc/auth/service-origin.js';
import { Exchanges } from '../exchange/exchanges.js';
import { ClientAddresses } from '../../rpc/limits/client-address.js';
import type { MemoryHold, Connection } from '../../rpc/limits/request-memory.js';
import type { RequestDeadline } from '../../rpc/limits/request-deadline.js';
import { binarySize, textSize } from '../../rpc/request-size.js';
import { TcpPort } from '../network/tcp-port.js';
import { createHttpsServer, type ServerCertificates } from '../network/tls-server.js';
import { admitConnections } from '../network/admit-connections.js';
import { correctDate } from '../network/correct-date.js';
import { binaryOptions, maxRequestBytes } from '../../rpc/parse-request.js';
import { Refusal } from '../../rpc/refusal.js';
import { RequestContext, type Screening, type ServerContext } from '../../rpc/request-context.js';
import type { RequestLog } from '../../rpc/request-log.js';
import { policyLookup, type PolicyLookup, type Route } from '../../rpc/route.js';
import { acceptSocketMode } from '../slack/socket-mode/open-connection.js';
import { responsePath, socketPath } from '../slack/socket-mode/paths.js';
import { handlePreflight, allowEveryOrigin } from '../../rpc/http/cors.js';
import { isManualPath, sendManualFile } from './manual-requests.js';
import { chunksToEnd, discardUnreadBody, isDisconnected } from '../../rpc/http/request-stream.js';
import { afterReceiving } from '../../platform/http2/after-receiving.js';
import { cutOffSlowReader } from './slow-reader.js';
import { UpgradeRequest } from './upgrade-request.js';
import type { WebFiles } from './web-files.js';
import { WebPage, redirectForGuess } from './web-page.js';
import { explainable, type Screen } from './web-request.js';
import { phoneCallbacks } from './phone-callbacks.js';
import { handleSlackApi, slackApiPath } from '../slack/slack-requests.js';
import { handleSlackResponse } from '../slack/slack-responses.js';
import { WebhookRelay } from '../../rpc/http/webhook-relay.js';
import { endpoint, endpointLookup, type Endpoint, type HttpContext } from '../../rpc/http/endpoint.js';
import { securityHeaders } from '../../rpc/http/security-headers.js';
import { acceptWebSocket } from './websocket-exchange.js';

/**
 * Milliseconds after which an idle connection is closed. Subscribers receive heartbeats more often. Without the limit,
 * connections of vanished clients would stay open for ever.
 */
const longestSilence = 120_000;
/** Matches /PACKAGE.SERVICE/METHOD. */
const methodPath = /^\/\w+(\.\w+)+\/\w+$/;

export type WebContext = ServerContext<Chat> & {
  /** Undefined without `dns` in the configuration. */
  readonly zone?: { zone(): { readonly nodes: readonly ZoneNode[] } } | undefined;
  /** Undefined without `paging` in the configuration. */
  readonly pagingReceiver?: CallbackReceiver | undefined;
  /** Undefined: only local requests get the metrics. */
  readonly metricsToken?: string | undefined;
};

type ZoneNode = { readonly name: string; readonly addresses: readonly string[] };
type CallContext = Pick<HandlerContext, 'requestHeader' | 'signal' | 'values'>;

const callerAddress = createContextKey('');
const callerIsLocal = createContextKey<() => boolean>(() => false);
const screening = createContextKey<Screening | undefined>(undefined);
/** Releases the memory of the parsed request. Only the first call counts. */
const releaseParsed = createContextKey<(deadline?: RequestDeadline) => void>(() => undefined);
/** Aborts when the caller does not read. */
const slowReader = createContextKey(new AbortController().signal);

/** The API over Connect, gRPC-Web and WebSockets, the page, health and metrics. */
const unsupportedPath =
  "this path isn't supported; send alerts to /hooks/TOKEN, /v2/enqueue, /generic/2010-04-15/create_event.json or /v2/alerts";

export class WebServer {
  private readonly server: Server | Http2SecureServer;
  /** The sessions of HTTP/2. Each has to be closed, so that its client sends no more requests. */
  private readonly sessions = new Set<ServerHttp2Session>();
  private readonly pipelines = new WeakSet<Socket>();
  readonly port: TcpPort;
  private readonly methods: ReadonlyMap<string, UniversalHandler>;
  private readonly policyOf: PolicyLookup;
  private readonly page: WebPage;
  private readonly endpointOf: (path: string) => Endpoint | undefined;
  private readonly relay: WebhookRelay;
  private readonly exchanges: Exchanges;
  /** The state that `/readyz` returns. */
  ready = false;

  constructor(
    routes: readonly Route[],
    page: WebFiles,
    private readonly base: WebContext,
    private readonly log: RequestLog,
    private readonly logger: Logger,
    private readonly addresses = new ClientAddresses([]),
    /** Undefined: plain text. */
    certificates?: ServerCertificates,
    silence = longestSilence,
  ) {
    const router = createConnectRouter({ readMaxBytes: maxRequestBytes, binaryOptions, grpc: false });
    this.register(router, routes);
    this.methods = new Map(router.handlers.map((handler) => [handler.requestPath, handler]));
    this.policyOf = policyLookup(routes);
    this.page = new WebPage(page, base);
    this.endpointOf = endpointLookup([
      ...features.flatMap((feature) => feature.endpoints ?? []),
      endpoint(slackApiPath, handleSlackApi),
      endpoint(responsePath, handleSlackResponse),
      ...(base.pagingReceiver ? [phoneCallbacks(base.pagingReceiver)] : []),
    ]);
    this.relay = new WebhookRelay(
      () => (base.cluster.identity ? base.addresses.webServers : []),
      () => certificates?.current.ca,
      (host) => base.zone?.zone().nodes.find(({ name }) => name === host)?.addresses ?? [],
      () => base.cluster.webPorts ?? [],
    );
    this.server = certificates ? this.secure(certificates) : this.plain();
    this.server.setTimeout(silence);
    this.exchanges = new Exchanges(routes, base, log, 'websocket', () => this.shouldLeave);
    this.server.on('upgrade', (request: IncomingMessage, _: unknown, head: Buffer) => {
      const address = this.addressOf(request);
      if (request.url?.startsWith(socketPath)) void acceptSocketMode({ base, log, address }, request, head);
      else acceptWebSocket(this.exchanges, request, head, { address, isLocal: this.isLocal(request) });
    });
    this.port = new TcpPort(this.server, admitConnections(base.limits, addresses, log));
  }

  /** Returns the port, which matters if it was 0. */
  async listen(address: string, port: number): Promise<number> {
    return this.port.listen(address, port);
  }

  /** Refuses new requests. Resolves when running ones are done, or after `grace` milliseconds. */
  async close(grace: number): Promise<void> {
    this.ready = false;
    const closed = this.port.close(grace);
    this.exchanges.close();
    if ('closeIdleConnections' in this.server) this.server.closeIdleConnections();
    for (const session of this.sessions) session.close();
    await closed;
  }

  /** A balancer of TCP chooses another node only for a new connection. */
  private get shouldLeave(): boolean {
    return !this.ready && this.base.addresses.url !== undefined;
  }

  private plain(): Server {
    return createServer(
      { IncomingMessage: UpgradeRequest },
      (request, response) => void this.answer(request, response),
    );
  }

  private secure(certificates: ServerCertificates): Http2SecureServer {
    // For everything that this server uses, Node's HTTP/2 requests and responses are compatible with those of HTTP/1.1.
    const server = createHttpsServer(
      certificates,
      (request: unknown, response: unknown) =>
        void this.answer(request as IncomingMessage, response as ServerResponse),
      UpgradeRequest,
    );
    server.on('stream', (stream) => this.base.limits.windows.watch(stream));
    server.on('session', (session) => {
      this.sessions.add(session);
      session.once('close', () => this.sessions.delete(session));
      // Node.js closes the connection itself.
      session.on('error', () => undefined);
    });
    return server;
  }

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const [path = '/'] = (request.url ?? '/').split('?', 1);
    correctDate(this.base, (name, value) => response.setHeader(name, value));
    const slow = new AbortController();
    const hold = this.base.limits.memory.begin(connectionOf(request));
    response.once('close', () => hold.end());
    if (response.socket === null) this.watchPipeline(request.socket);
    discardUnreadBody(request, response);
    try {
      if (this.shouldLeave) endConnectionAfter(response);
      const served = this.endpointOf(path);
      if (served) {
        // Otherwise the sender posts its next alert to this node without asking DNS, and waits for minutes if it is dead.
        if (served.takesAlerts && this.base.zone) endConnectionAfter(response);
        await withReadBarrier(() => served.handle(this.httpContext(request, hold), request, response));
        return;
      }
      const method = this.methods.get(path);
      if (method === undefined && !methodPath.test(path)) {
        await this.read(request, path, response, hold);
        return;
      }
      allowEveryOrigin(response);
      if (request.method === 'OPTIONS') {
        handlePreflight(response);
        return;
      }
      if (method === undefined) {
        refuseCall(response, 404, 'METHOD_UNKNOWN');
        return;
      }
      if (!isAddressed(request)) {
        refuseCall(response, 400, 'REQUEST_MALFORMED');
        return;
      }
      const values = createContextValues()
        .set(callerAddress, this.addressOf(request))
        .set(callerIsLocal, () => this.isLocal(request))
        .set(slowReader, slow.signal);
      const call = universalRequestFromNodeRequest(request, response, undefined, values);
      const screen = this.screen(
        method.method,
        { requestHeader: call.header, signal: call.signal, values },
        hold,
      );
      const { body, ...answer } = await method(
        explainable({ ...call, body: chunksToEnd(request, response) }, method.method, hold, screen),
      ).finally(() => values.get(releaseParsed)());
      const cutOff = () => {
        slow.abort();
        endResponse(response);
      };
      // A unary answer waits in memory as a whole. A stream waits item by item, and has its own limit.
      const counted = method.method.methodKind === 'unary' ? body && counting(body, hold) : body;
      const taken = counted && cutOffSlowReader(counted, this.base.limits.slowReader, cutOff);
      if (method.method.methodKind !== 'unary') {
        hold.settle();
        // Prevents proxies such as nginx from buffering events, which they do by default.
        response.setHeader('x-accel-buffering', 'no');
      }
      await universalResponseToNodeResponse(taken ? { ...answer, body: taken } : answer, response);
    } catch (error) {
      // It is no failure if the caller has gone or was disconnected.
      if (!isDisconnected(request) && !slow.signal.aborted)
        this.logger.error({ err: error, path }, 'a web request failed');
      if (!response.headersSent) response.writeHead(500);
      response.end();
    }
  }

  private httpContext(request: IncomingMessage, hold: MemoryHold): HttpContext<Chat> {
    const address = (): string => this.addressOf(request);
    return {
      call: new RequestContext<Chat>(this.base, request.headers.authorization, undefined, address),
      log: this.log,
      hold,
      policyOf: this.policyOf,
      relay: this.ready ? undefined : this.relay,
      renewed: () => this.httpContext(request, hold),
    };
  }

  /** Node.js never closes a response that is still waiting behind another one when their connection ends. */
  private watchPipeline(socket: Socket): void {
    if (this.pipelines.has(socket)) return;
    this.pipelines.add(socket);
    socket.once('close', () => this.base.limits.memory.forget(socket));
  }

  private addressOf({ socket, headers }: IncomingMessage): string {
    return this.addresses.of(socket.remoteAddress ?? '', [headers['x-forwarded-for'] ?? []].flat().join(','));
  }

  private isLocal(request: IncomingMessage): boolean {
    const { socket, headers } = request;
    return (
      this.base.isLocal?.({ peer: socket.remoteAddress ?? '', host: hostOf(request) ?? '', headers }) ?? false
    );
  }

  /** Needs no store, because the metrics matter most while the store fails. */
  private mayReadMetrics(request: IncomingMessage): boolean {
    if (this.isLocal(request)) return true;
    const { metricsToken } = this.base;
    const [, given = ''] = /^Bearer +(\S+)$/i.exec(request.headers.authorization ?? '') ?? [];
    return metricsToken !== undefined && isSameBytes(Buffer.from(given), Buffer.from(metricsToken));
  }

  private register(router: ConnectRouter, routes: readonly Route[]): void {
    for (const route of routes) {
      if (route.kind === 'unary') {
        router.rpc(route.method, (request: Message, context) =>
          this.watched(route.method.name, context, () => this.withRequest(context, request, route.handle)),
        );
      } else if (route.kind === 'stream') {
        router.rpc(route.method, (request: Message, context) => this.stream(route, request, context));
      }
    }
  }

  private async *stream(
    route: Extract<Route, { kind: 'stream' }>,
    request: Message,
    context: HandlerContext,
  ) {
    const running = this.log.begin(route.method.name, route.policy);
    let failure: unknown;
    let end: (() => void) | undefined;
    try {
      const { items, onEnd } = await this.withRequest(context, request, route.open);
      end = onEnd;
      for await (const item of items) {
        if (context.signal.aborted) break;
        running.hand();
        yield route.encode(item);
      }
    } catch (error) {
      failure = error;
      throw Refusal.from(error).toConnectError();
    } finally {
      end?.();
      // The stream can also be ended while its caller reads.
      if (context.values.get(slowReader).aborted) failure ??= new ChatError('SUBSCRIBER_SLOW');
      if (failure === undefined) running.succeed();
      else running.fail(failure);
    }
  }

  private async withRequest<T>(
    context: HandlerContext,
    request: Message,
    handle: (call: RequestContext, request: Message) => Promise<T>,
  ): Promise<T> {
    const call = this.call(context);
    try {
      return await handle(call, request);
    } finally {
      context.values.get(releaseParsed)(call.time);
    }
  }

  private async watched<T>(name: string, { values }: HandlerContext, act: () => Promise<T>): Promise<T> {
    const running = this.log.begin(name);
    try {
      const result = await act();
      running.succeed();
      return result;
    } catch (error) {
      throw running.fail(error, () => values.get(callerAddress)).toConnectError();
    }
  }

  /** Connect decodes a request before it calls the route, so this runs while the body is read. */
  private screen(method: DescMethod, context: CallContext, hold: MemoryHold): Screen {
    const policy = this.policyOf(method);
    return async (bytes, encoding, isJson) => {
      const call = this.call(context);
      try {
        const screened = await screenRequest(call, { method, policy }, bytes, encoding);
        context.values.set(screening, call.screening);
        if (screened !== bytes) hold.add(screened.length);
        const size = isJson ? textSize(screened) : binarySize(method.input, screened);
        context.values.set(
          releaseParsed,
          await call.limits.parsed.begin(senderOf(call, { method, policy }), size),
        );
        return screened;
      } catch (error) {
        throw this.log
          .begin(method.name, policy)
          .fail(error, () => call.address)
          .toConnectError();
      }
    };
  }

  private call({ requestHeader, signal, values }: CallContext): RequestContext<Chat> {
    const authorization = requestHeader.get('authorization') ?? undefined;
    const userAgent = requestHeader.get('user-agent') ?? '';
    const address = () => values.get(callerAddress);
    const call = new RequestContext<Chat>(this.base, authorization, signal, address, undefined, userAgent);
    call.generation = generationIn(requestHeader.get('accept'));
    call.screening = values.get(screening);
    call.isLocal = values.get(callerIsLocal);
    return call;
  }

  /** Answers requests that are no calls: page, manual, health, metrics. */
  private async read(
    request: IncomingMessage,
    path: string,
    response: ServerResponse,
    hold: MemoryHold,
  ): Promise<void> {
    const { method } = request;
    if (method !== 'GET' && method !== 'HEAD') {
      response.setHeader('allow', 'GET, HEAD');
      if (/^\/(?:healthz|readyz|metrics|assets\/.*)?$/.test(path)) sendText(response, 405, 'use GET');
      else sendText(response, 404, unsupportedPath);
    } else if (path === '/healthz') sendText(response, 200, 'ok');
    else if (path === '/readyz') {
      // The sign-in page of a node that is cut off looks for one that is ready.
      const origin = request.headers.origin && ownOrigin(this.base.addresses, request.headers.origin);
      if (origin) response.setHeader('access-control-allow-origin', origin);
      sendText(response, this.ready ? 200 : 503, this.ready ? 'ready' : 'not ready');
    } else if (path === '/metrics' && !this.mayReadMetrics(request)) {
      response.setHeader('www-authenticate', 'Bearer');
      sendText(
        response,
        401,
        'Send the server\'s "metrics_token" as a bearer token. See /help/admin/monitoring.',
      );
    } else if (path === '/metrics') {
      const { registry } = this.log;
      const metrics = await registry.metrics();
      hold.add(metrics.length);
      response.writeHead(200, { 'content-type': registry.contentType });
      response.end(metrics);
    } else if (isManualPath(path)) {
      if (!(await sendManualFile(request, path, response, hold)))
        sendText(response, 404, 'The manual has not been built. Run "npm run setup".');
    } else if (!this.page.answer(request, path, response)) {
      const missing = path === '/' ? 'the web app has not been built. Run npm run setup.' : 'not found';
      const place = redirectForGuess(path);
      if (place === undefined) sendText(response, 404, missing);
      else {
        response.setHeader('location', place);
        sendText(response, 302, `see ${place}`);
      }
    }
  }
}

/** Ends the answer of a caller that does not read. The caller gets only what was already sent. */
function endResponse(response: ServerResponse): void {
  if ('stream' in response)
    afterReceiving(() => (response.stream as ServerHttp2Stream).close(constants.NGHTTP2_ENHANCE_YOUR_CALM));
  else response.destroy();
}

function endConnectionAfter(response: ServerResponse): void {
  if ('stream' in response) {
    const { session } = response.stream as ServerHttp2Stream;
    response.once('close', () => setImmediate(() => session?.close()));
  } else response.setHeader('connection', 'close');
}

function sendText(response: ServerResponse, status: number, line: string): void {
  response.writeHead(status, {
    ...securityHeaders,
    'content-type': 'text/plain; charset=utf-8',
    'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
    'cache-control': 'no-store',
  });
  response.end(`${line}\n`);
}

/** `status`: the HTTP status from which clients of all protocols derive the status of the reason. */
function refuseCall(response: ServerResponse, status: number, reason: Reason): void {
  const error = new Refusal(new ChatError(reason)).toConnectError();
  response.writeHead(status, { 'content-type': 'application/json' });
  response.end(errorToJsonBytes(error, undefined));
}

/** Whether host and path form a valid URL, which Connect needs. */
function isAddressed(request: IncomingMessage): boolean {
  const host = hostOf(request);
  return host !== undefined && URL.canParse(request.url ?? '', `http://${host}`);
}

function hostOf(request: IncomingMessage): string | undefined {
  const host = 'authority' in request ? request.authority : request.headers.host;
  return typeof host === 'string' ? host : undefined;
}

/** Returns undefined if the connection has closed. */
function connectionOf(request: IncomingMessage): Connection | undefined {
  return 'stream' in request ? (request.stream as ServerHttp2Stream).session : request.socket;
}

async function* counting(body: AsyncIterable<Uint8Array>, hold: MemoryHold): AsyncGenerator<Uint8Array> {
  for await (const bytes of body) {
    hold.add(bytes.length);
    yield bytes;
  }
}
