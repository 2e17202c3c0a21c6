// The real web server on a stream in memory, for the paths that aren't methods of the API.
import { Duplex } from 'node:stream';
import type { WebFiles } from '../../src/transport/http/web-files.js';
import { WebServer } from '../../src/transport/http/web-server.js';
import { routes } from '../../src/server/routes.js';
import { RequestLog } from '../../src/rpc/request-log.js';
import { world } from '../world/world.js';
import { clientAddress } from './route-channel.js';
import { publicUrl, type SimulatedNode } from './simulated-node.js';

export type WebRequest = {
  /** Default: POST. */
  readonly method?: string;
  /** A path, or a URL of the workspace. */
  readonly url: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** An object is sent as JSON. */
  readonly body?: string | object;
};

/** `status`: 0 if there was no response. `head`: the status line and the headers. */
export type WebResponse = { readonly status: number; readonly head: string; readonly body: string };

/** Milliseconds. */
const timeout = 3_000;
/** Uploads and downloads need their policies. Registering all routes would take longer than a story. */
const fileRoutes = routes.filter(({ method }) => method.parent.name === 'FileService');
const servers = new WeakMap<SimulatedNode, WebServer>();

export async function requestWeb(
  node: SimulatedNode,
  { method = 'POST', url, headers, body = '' }: WebRequest,
): Promise<WebResponse> {
  const { environment } = node;
  const { host, pathname, search } = new URL(url, publicUrl);
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  const fields = Object.entries({
    host,
    'content-type': 'application/json',
    'content-length': Buffer.byteLength(text),
    ...headers,
  });
  const request = [
    `${method} ${pathname}${search} HTTP/1.0`,
    ...fields.map((field) => field.join(': ')),
    '',
    text,
  ];
  const label = `${method} ${pathname} @${node.name}`;
  environment.requestCount += 1;
  environment.trace?.add('step', `> ${label} ${text}`);
  const response = await new Promise<string>((resolve) => {
    const chunks: Buffer[] = [];
    const end = (): void =>
      void world.after(environment.delay(), () => resolve(Buffer.concat(chunks).toString()), world.outside);
    const arrive = (): void => {
      const socket = new Duplex({
        read: () => undefined,
        write(chunk: Buffer, _, done) {
          chunks.push(chunk);
          done();
        },
      });
      socket.on('finish', () => socket.destroy()).on('close', end);
      serverOf(node).port.accept(Object.assign(socket, { remoteAddress: clientAddress }));
      socket.push(request.join('\r\n'));
    };
    world.after(environment.delay(), arrive, node);
    world.after(node.state === 'dead' ? 1 : timeout, () => resolve(''));
  });
  const [head = ''] = response.split('\r\n\r\n', 1);
  const status = Number(head.slice(9, 12));
  environment.trace?.add(status >= 200 && status < 300 ? 'detail' : 'step', `< ${label}: ${status}`);
  if (status === 500) environment.report('G10: a web request fails with status 500', label);
  return { status, head, body: response.slice(head.length + 4) };
}

function serverOf(node: SimulatedNode): WebServer {
  const server =
    servers.get(node) ??
    new WebServer(fileRoutes, {} as WebFiles, node, new RequestLog(node.logger), node.logger);
  servers.set(node, server);
  server.ready = true;
  return server;
}
