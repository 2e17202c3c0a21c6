import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';

/** `time`: milliseconds of the monotonic clock. */
export type UrlCall = {
  readonly method: string;
  readonly url: string;
  readonly body: string;
  readonly time: number;
};

/** Stands in for a heartbeat service or a Slack webhook. It ends with its test. */
export class UrlReceiver {
  readonly requests: UrlCall[] = [];
  /** Undefined: it stays silent. */
  response: { readonly status: number; readonly body?: string } | undefined = { status: 200, body: 'OK' };
  url = '';
  readonly server = createServer((request, response) => {
    const respond = (body: string): void => {
      this.requests.push({
        method: request.method ?? '',
        url: request.url ?? '',
        body,
        time: performance.now(),
      });
      if (this.response) response.writeHead(this.response.status).end(this.response.body);
    };
    text(request).then(respond, () => undefined);
  });

  static async start(): Promise<UrlReceiver> {
    const receiver = new UrlReceiver();
    const { server } = receiver;
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => {
      server.close();
      server.closeAllConnections();
    });
    receiver.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/secret-token?status=up`;
    return receiver;
  }

  /** The field `text` of each request. */
  get texts(): string[] {
    return this.requests.map(({ body }) => (JSON.parse(body) as { text: string }).text);
  }
}
