import { create, fromBinary, toBinary } from '@bufbuild/protobuf';
import { Code } from '@connectrpc/connect';
import { codeToHttpStatus, codeToString } from '@connectrpc/connect/protocol-connect';
import type { BrowserContext, Route, WebSocketRoute } from 'playwright-core';
import { ErrorInfoSchema } from '../../../src/api/google/rpc/error_details_pb.js';
import { ExchangeRequestSchema, ExchangeResponseSchema } from '../../../src/api/holdfast/v1/stream_pb.js';
import { methodOf } from './page-calls.js';

/** `empty`: a response without fields. Bytes: an encoded response. `lost`: the call fails as if the network had. */
type Outcome =
  | 'empty'
  | Uint8Array
  | 'lost'
  | { readonly code: Code; readonly reason?: string; readonly message?: string };

export type Interception = {
  /** Chooses calls by their encoded request. Default: all. */
  readonly when?: (body: string) => boolean;
  /** Only the first call. */
  readonly once?: boolean;
  /** Lets the request reach the server, and intercepts its response. */
  readonly atResponse?: boolean;
  /** Holds each call until this resolves. */
  readonly until?: () => Promise<unknown>;
  /** Replaces the server's response. Default: the call goes on. */
  readonly outcome?: Outcome;
};

type Rule = Interception & { readonly method: string; used: boolean };

/** Holds and fails the calls of a browser, over HTTP and over WebSockets. */
export class CallInterceptor {
  private routesRequests = false;
  /** The newest first. */
  private active: readonly Rule[] = [];

  private constructor(private readonly context: BrowserContext) {}

  /** Must precede the loading of the page. */
  static async install(context: BrowserContext): Promise<CallInterceptor> {
    const interceptor = new CallInterceptor(context);
    await context.routeWebSocket(/holdfast\.v1\./, (socket) => interceptor.relay(socket));
    return interceptor;
  }

  /** `method`: such as "SendMessage", or "*". Returns a function that lets later calls pass. */
  async add(method: string, interception: Interception): Promise<() => void> {
    // Not earlier, because a route turns the browser's cache off.
    if (!this.routesRequests)
      await this.context.route(/holdfast\.v1\./, async (route) => this.handle(route).catch(ignoreClosed));
    this.routesRequests = true;
    const rule = { ...interception, method, used: false };
    this.active = [rule, ...this.active];
    return () => {
      this.active = this.active.filter((other) => other !== rule);
    };
  }

  private match(path: string, body: string): Rule | undefined {
    const rule = this.active.find(
      ({ method, when, once, used }) =>
        ['*', methodOf(path)].includes(method) && !(once && used) && (when?.(body) ?? true),
    );
    if (rule) rule.used = true;
    return rule;
  }

  private async handle(route: Route): Promise<void> {
    const request = route.request();
    const { atResponse, until, outcome } = this.match(request.url(), request.postData() ?? '') ?? {};
    const response = atResponse ? await route.fetch() : undefined;
    await until?.();
    if (outcome === undefined) return response ? route.fulfill({ response }) : route.fallback();
    if (outcome === 'lost') return route.abort();
    if (outcome === 'empty') return route.fulfill({ contentType: 'application/proto', body: '' });
    if (outcome instanceof Uint8Array)
      return route.fulfill({ contentType: 'application/proto', body: Buffer.from(outcome) });
    const { code, reason = '', message } = outcome;
    const info = toBinary(ErrorInfoSchema, create(ErrorInfoSchema, { domain: 'holdfast', reason }));
    const details =
      reason === '' ? [] : [{ type: ErrorInfoSchema.typeName, value: Buffer.from(info).toString('base64') }];
    return route.fulfill({
      status: codeToHttpStatus(code),
      json: { code: codeToString(code), message, details },
    });
  }

  private relay(page: WebSocketRoute): void {
    const server = page.connectToServer();
    const held = new Set<number>();
    const atResponse = new Map<number, Rule>();
    const apply = async (id: number, { until, outcome }: Rule, pass: () => void) => {
      held.add(id);
      await until?.();
      if (!held.delete(id)) return;
      if (outcome === undefined) pass();
      else page.send(frameOf(id, outcome));
    };
    page.onMessage((frame) => {
      const { id, method, body, cancel } = fromBinary(ExchangeRequestSchema, Buffer.from(frame));
      if (cancel && held.delete(id))
        return page.send(frameOf(id, { code: Code.Canceled, reason: 'REQUEST_CANCELLED' }));
      const rule = method === '' ? undefined : this.match(method, Buffer.from(body).toString());
      if (rule?.atResponse) atResponse.set(id, rule);
      if (!rule || rule.atResponse) server.send(frame);
      else apply(id, rule, () => server.send(frame)).catch(ignoreClosed);
    });
    server.onMessage((frame) => {
      const { id } = fromBinary(ExchangeResponseSchema, Buffer.from(frame));
      const rule = atResponse.get(id);
      atResponse.delete(id);
      if (rule) apply(id, rule, () => page.send(frame)).catch(ignoreClosed);
      else page.send(frame);
    });
  }
}

function frameOf(id: number, outcome: Outcome): Buffer {
  const result = outcome === 'lost' ? { code: Code.Unavailable } : outcome;
  const fields =
    result === 'empty' ? {} : result instanceof Uint8Array ? { body: result } : { error: result };
  const response = create(ExchangeResponseSchema, { id, ...fields });
  return Buffer.from(toBinary(ExchangeResponseSchema, response));
}

function ignoreClosed(): void {
  // A page may close while its call is held.
}
