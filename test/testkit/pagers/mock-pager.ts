import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { MockResponse } from '../external/mock-service.js';

export type PagerRequest = {
  readonly method: string;
  readonly path: string;
  readonly query: URLSearchParams;
  readonly headers: IncomingHttpHeaders;
};

/** Another pager's REST API on a loopback port. The benchmark uses it too, so its owner closes it. */
export abstract class MockPager {
  url = '';
  readonly key = 'k3y-f0r-reading';
  readonly requests: PagerRequest[] = [];
  /** The most items on a page, whatever a request asks for. */
  pageSize = 100;
  /** Requests per second, after which the status is 429. */
  rateLimit = Infinity;
  throttled = 0;
  /** Replaces responses. `hang`: there is none. */
  intercept: (request: PagerRequest) => MockResponse | 'hang' | undefined = () => undefined;
  /** Changes the JSON of each response. */
  alter: (json: unknown, url: string) => unknown = (json) => json;
  private window = { start: -Infinity, count: 0 };
  private readonly server = createServer(({ method = '', url = '', headers }, response) => {
    const { pathname: path, searchParams: query } = new URL(url, this.url);
    const request = { method, path, query, headers };
    this.requests.push(request);
    const reply = this.intercept(request) ?? this.serve(request);
    if (reply === 'hang') return;
    response
      .writeHead(reply.status, { 'content-type': 'application/json', ...reply.headers })
      .end(JSON.stringify(this.alter(reply.json, url)));
  });

  async start(): Promise<this> {
    await once(this.server.listen(0, '127.0.0.1'), 'listening');
    this.url = `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
    return this;
  }

  close(): void {
    this.server.close();
    this.server.closeAllConnections();
  }

  abstract refusal(status: number, message: string): MockResponse;
  protected abstract isAuthorized(headers: IncomingHttpHeaders): boolean;
  /** Undefined for an unknown path. */
  protected abstract get(request: PagerRequest): MockResponse | undefined;

  private serve(request: PagerRequest): MockResponse {
    if (!this.isAuthorized(request.headers)) return this.refusal(401, 'The key is unknown.');
    if (performance.now() >= this.window.start + 1_000) this.window = { start: performance.now(), count: 0 };
    if ((this.window.count += 1) > this.rateLimit) {
      this.throttled += 1;
      return this.refusal(429, 'Too many requests.');
    }
    if (request.method !== 'GET') return this.refusal(403, 'The key is read-only.');
    return this.get(request) ?? this.refusal(404, 'Not found.');
  }
}
