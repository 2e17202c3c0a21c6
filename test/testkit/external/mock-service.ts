import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { lifetime } from '../lifetime.js';

export type MockRequest = {
  readonly method: string;
  readonly path: string;
  /** From the query and the form. */
  readonly fields: URLSearchParams;
  readonly authorization: string;
};
export type MockResponse = {
  readonly status: number;
  readonly json?: object;
  readonly headers?: Readonly<Record<string, string>>;
};
export type CallbackResult = { readonly status: number; readonly type: string; readonly body: string };

/** An API that takes forms, returns JSON and calls back. It ends as `lifetime` tells. */
export abstract class MockService {
  url = '';
  readonly requests: MockRequest[] = [];
  /** Replaces every response while it is set. */
  trouble: MockResponse | undefined;
  /** Further requests at the same time get status 429. */
  protected readonly maxConcurrent: number = Infinity;
  private concurrent = 0;
  /** Sends callbacks. A test can replace it, for example to act as a proxy. */
  fetch: (url: string, init: RequestInit) => Promise<Response> = fetch;
  /** For `host.reach` on the test bed. */
  readonly server = createServer((request, response) => {
    this.serve(request).then(
      ({ status, json, headers }) =>
        response
          .writeHead(status, { 'content-type': 'application/json', ...headers })
          .end(JSON.stringify(json)),
      () => response.destroy(),
    );
  });

  protected abstract respond(request: MockRequest): MockResponse;

  protected async listen(host: string): Promise<this> {
    const ends = lifetime();
    await once(this.server.listen(0, host), 'listening');
    ends(() => {
      this.server.close();
      this.server.closeAllConnections();
    });
    this.url = `http://${host}:${(this.server.address() as AddressInfo).port}`;
    return this;
  }

  /** The status is 0 if there is no response. */
  protected async post(url: string, form: Record<string, string>, headers = {}): Promise<CallbackResult> {
    try {
      const signal = AbortSignal.timeout(15_000);
      const response = await this.fetch(url, {
        method: 'POST',
        body: new URLSearchParams(form),
        headers,
        signal,
      });
      const type = response.headers.get('content-type') ?? '';
      return { status: response.status, type, body: await response.text() };
    } catch {
      return { status: 0, type: '', body: '' };
    }
  }

  private async serve(incoming: IncomingMessage): Promise<MockResponse> {
    const { pathname: path, searchParams } = new URL(incoming.url ?? '', this.url);
    // A node compares its ways to the service.
    if (incoming.method === 'HEAD') return this.trouble ?? { status: 404 };
    const isBusy = (this.concurrent += 1) > this.maxConcurrent;
    const body = await text(incoming).finally(() => (this.concurrent -= 1));
    const isForm = incoming.headers['content-type']?.startsWith('application/x-www-form-urlencoded');
    const fields = new URLSearchParams([...searchParams, ...new URLSearchParams(isForm ? body : '')]);
    const request = {
      method: incoming.method ?? '',
      path,
      fields,
      authorization: incoming.headers.authorization ?? '',
    };
    this.requests.push(request);
    return this.trouble ?? (isBusy ? { status: 429 } : this.respond(request));
  }
}
