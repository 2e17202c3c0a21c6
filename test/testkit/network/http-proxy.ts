import { once } from 'node:events';
import {
  createServer,
  request as httpRequest,
  type IncomingMessage,
  type OutgoingHttpHeaders,
} from 'node:http';
import type { AddressInfo } from 'node:net';
import { pipeline } from 'node:stream';
import { lifetime } from '../lifetime.js';

export type CannedResponse = {
  readonly status: number;
  readonly headers?: OutgoingHttpHeaders;
  readonly body?: string;
};

/** A reverse proxy on the loopback address that can respond in place of its upstream server. */
export class HttpProxy {
  /** Undefined: the request is passed on. */
  intercept: (request: IncomingMessage) => CannedResponse | 'hang' | undefined = () => undefined;
  url = '';

  static async start(upstream: string): Promise<HttpProxy> {
    const proxy = new HttpProxy();
    const server = createServer((request, response) => {
      const canned = proxy.intercept(request);
      if (canned === 'hang') return;
      if (canned) {
        request
          .resume()
          .once('end', () => response.writeHead(canned.status, canned.headers).end(canned.body));
        return;
      }
      const { method, headers, url: path } = request;
      const outgoing = httpRequest(upstream, { method, headers, path }, (incoming) => {
        pipeline(incoming, response.writeHead(incoming.statusCode ?? 502, incoming.headers), () => undefined);
      });
      request.pipe(outgoing).on('error', () => response.destroy());
    }).listen(0, '127.0.0.1');
    lifetime()(() => server.close().closeAllConnections());
    await once(server, 'listening');
    proxy.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    return proxy;
  }

  /** Passes all requests on again. */
  heal(): void {
    this.intercept = () => undefined;
  }
}

/** An error in the format of S3. */
export function s3Refusal(status: number, code: string): CannedResponse {
  return { status, body: `<?xml version="1.0"?>\n<Error><Code>${code}</Code></Error>` };
}
