import { createServer as createHttpServer, type RequestListener } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { EngineError, portTaken } from './engine-error.js';
import type { PeerTransport } from './peer-client.js';
import { formatAddress, type Address } from './peers.js';

const bodyLimit = 16_384;

/**
 * Responds with JSON at one path of the Raft port, while no member runs. Returns a function that frees the port. Throws
 * EngineError PORT_TAKEN, START_FAILED.
 */
export async function listenOnRaftPort(
  { listen, transport }: { readonly listen: Address; readonly transport: PeerTransport },
  path: string,
  respond: (body: string) => object,
): Promise<() => Promise<void>> {
  const handle: RequestListener = (request, response) => {
    // Does not answer other requests, so that members consider this one down.
    if (request.url !== path || Number(request.headers['content-length'] ?? 0) > bodyLimit) {
      request.socket.destroy();
      return;
    }
    let body = '';
    request.setEncoding('utf8').on('error', () => undefined);
    request.on('data', (chunk: string) => (body = (body + chunk).slice(0, bodyLimit)));
    request.on('end', () => response.end(JSON.stringify(respond(body))));
  };
  const tls = await transport.tls?.();
  const server = tls
    ? createHttpsServer({ ...tls, requestCert: true, rejectUnauthorized: true }, handle)
    : createHttpServer(handle);
  await new Promise<void>((resolve, reject) => {
    server.once('error', (cause: NodeJS.ErrnoException) => {
      const where = formatAddress(listen);
      if (cause.code === 'EADDRINUSE') reject(portTaken(where, cause));
      else {
        const message = `cannot listen on the Raft port ${where}: ${cause.message}`;
        reject(new EngineError('START_FAILED', message, { cause }));
      }
    });
    server.listen(listen.port, listen.host, resolve);
  });
  return async () =>
    new Promise((resolve) => {
      server.close(() => resolve());
      server.closeAllConnections();
    });
}
