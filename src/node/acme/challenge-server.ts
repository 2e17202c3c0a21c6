import { createServer, type IncomingMessage, type OutgoingHttpHeaders } from 'node:http';
import { RateLimit } from '../../chat/concurrency/rate-limit.js';
import { errorMessage } from '../../platform/text/error-message.js';
import { networkOf } from '../../rpc/limits/client-address.js';
import { TcpPort, type Admit } from '../../transport/network/tcp-port.js';

const challengePath = /^\/\.well-known\/acme-challenge\/([\w-]{1,256})$/;
/** Milliseconds that a connection may last. */
const connectionTimeout = 10_000;
/** Reads of the store for each network. Behind a balancer, the validations of all nodes' names share one. */
const lookupRate = { burst: 100, perMinute: 600 };

export type ChallengeServerOptions = {
  /** The origin that other requests are redirected to. */
  readonly url: string;
  /** Undefined for an unknown token. Throws while the store is unavailable. */
  readonly keyAuthorization: (token: string) => Promise<string | undefined>;
  /** As for TcpPort. */
  readonly admit: Admit;
  readonly elapsed: () => number;
};

type Response = readonly [status: number, body: string, headers?: OutgoingHttpHeaders];

/** Port 80: responds to HTTP-01 challenges, and redirects everything else to HTTPS. */
export function createChallengeServer({
  url,
  keyAuthorization,
  admit,
  elapsed,
}: ChallengeServerOptions): TcpPort {
  const lookups = new RateLimit(lookupRate, elapsed, 10_000);

  async function respond({ url: target = '', socket }: IncomingMessage): Promise<Response> {
    const [, token] = challengePath.exec(target) ?? [];
    if (token === undefined) return [308, '', { location: url + (/^\/[!-~]*$/.test(target) ? target : '/') }];
    const network = networkOf(socket.remoteAddress ?? '');
    if (lookups.delay(network) > 0) return [429, 'too many requests\n'];
    lookups.take(network);
    try {
      const body = await keyAuthorization(token);
      return body === undefined ? [404, 'no such challenge\n'] : [200, body];
    } catch {
      return [503, 'this node cannot reach the database\n'];
    }
  }

  const server = createServer({ maxHeaderSize: 8_192 }, (request, response) => {
    void respond(request).then(([status, body, headers]) =>
      response.writeHead(status, { 'content-type': 'text/plain', connection: 'close', ...headers }).end(body),
    );
  });
  server.on('connection', (socket) => {
    const timer = setTimeout(() => socket.destroy(), connectionTimeout).unref();
    socket.once('close', () => clearTimeout(timer));
  });
  return new TcpPort(server, admit);
}

/** What to do about an error of `listen`. */
export function whyClosed(error: unknown): string {
  const { code } = error as NodeJS.ErrnoException;
  const forward = 'or change "acme.http_port" and forward port 80 to it';
  if (code === 'EADDRINUSE') return `stop the program that is using the port, ${forward}`;
  return code === 'EACCES' ? `give the server CAP_NET_BIND_SERVICE, ${forward}` : errorMessage(error);
}
