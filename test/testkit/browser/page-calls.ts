import { fromBinary } from '@bufbuild/protobuf';
import { codeToHttpStatus } from '@connectrpc/connect/protocol-connect';
import type { BrowserContext, Page, Request, WebSocket } from 'playwright-core';
import { eventually } from '../../../harness/deadline.js';
import { ExchangeRequestSchema, ExchangeResponseSchema } from '../../../src/api/holdfast/v1/stream_pb.js';

export type PageCall = {
  /** Such as "SendMessage". */
  readonly method: string;
  /** The encoded request, in which its strings can be found. */
  readonly body: string;
  /** Undefined for an HTTP request. */
  readonly socket: WebSocket | undefined;
  answered: boolean;
};

export type PageCallsListener = {
  readonly onSocket: (url: string) => void;
  /** A unary call over a WebSocket has failed. Gets the status and the URL that it would have had over HTTP. */
  readonly onRefusal: (status: number, reason: string, url: string) => void;
};

/** `path`: a URL, or the method of a frame. */
export function methodOf(path: string): string {
  return /holdfast\.v1\.\w+\/(\w+)$/.exec(path)?.[1] ?? '';
}

/** The calls of all tabs of a browser, over HTTP and over WebSockets. */
export class PageCalls {
  readonly all: PageCall[] = [];
  readonly sockets: WebSocket[] = [];

  constructor(
    context: BrowserContext,
    private readonly listener: PageCallsListener,
  ) {
    const requests = new WeakMap<Request, PageCall>();
    context.on('request', (request) => {
      if (methodOf(request.url()) !== '')
        requests.set(request, this.add(request.url(), request.postData() ?? ''));
    });
    context.on('response', (response) => {
      const call = requests.get(response.request());
      if (call) call.answered = true;
    });
    const watch = (page: Page) => page.on('websocket', (socket) => this.watch(socket));
    for (const page of context.pages()) watch(page);
    context.on('page', watch);
  }

  /** Returns a function that lists the calls of these methods from now on. */
  record(...methods: readonly string[]): () => PageCall[] {
    const { length } = this.all;
    return () => this.all.slice(length).filter(({ method }) => methods.includes(method));
  }

  /** Waits for the next response to a request with this text in it. */
  async response(method: string, text = ''): Promise<void> {
    const count = () =>
      this.all.filter((call) => call.answered && call.method === method && call.body.includes(text)).length;
    const before = count();
    await eventually(`${method} is answered`, () => count() > before, 50_000);
  }

  /** The WebSocket that has carried the last call of this method, if it is still open. */
  socketOf(method: string): WebSocket | undefined {
    const socket = this.all.findLast((call) => call.method === method)?.socket;
    return socket?.isClosed() ? undefined : socket;
  }

  private add(path: string, body: string, socket?: WebSocket): PageCall {
    const call = { method: methodOf(path), body, socket, answered: false };
    this.all.push(call);
    return call;
  }

  private watch(socket: WebSocket): void {
    this.sockets.push(socket);
    this.listener.onSocket(socket.url());
    const open = new Map<number, { readonly call: PageCall; readonly url: string }>();
    socket.on('framesent', ({ payload }) => {
      const { id, method, body, cancel } = fromBinary(ExchangeRequestSchema, Buffer.from(payload));
      if (cancel) open.delete(id);
      else if (method !== '') {
        const call = this.add(method, Buffer.from(body).toString(), socket);
        open.set(id, { call, url: new URL(`/${method}`, socket.url()).href });
      }
    });
    socket.on('framereceived', ({ payload }) => {
      const { id, error, closing } = fromBinary(ExchangeResponseSchema, Buffer.from(payload));
      const found = open.get(id);
      if (closing || !found) return;
      open.delete(id);
      found.call.answered = true;
      // Over HTTP, a stream has status 200 whatever ends it, and the page aborts a late request by itself.
      if (error && found.call.method !== 'Subscribe' && error.reason !== 'REQUEST_TIMED_OUT')
        this.listener.onRefusal(codeToHttpStatus(error.code), error.reason, found.url);
    });
  }
}
