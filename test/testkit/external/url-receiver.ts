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
  /** Without the probes, which are only counted. */
  readonly requests: UrlCall[] = [];
  probes = 0;
  /** Undefined: it stays silent. `delay`: milliseconds. */
  response: { readonly status: number; readonly body?: string; readonly delay?: number } | undefined = {
    status: 200,
    body: 'OK',
  };
  url = '';
  readonly server = createServer((request, response) => {
    const respond = (body: string): void => {
      const { method = '', url = '' } = request;
      if (method === 'HEAD') this.probes += 1;
      else this.requests.push({ method, url, body, time: performance.now() });
      const planned = this.response;
      if (!planned) return;
      const end = (): void => void response.writeHead(planned.status).end(planned.body);
      if (planned.delay === undefined) end();
      else setTimeout(end, planned.delay);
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
