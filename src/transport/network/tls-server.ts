import { IncomingMessage } from 'node:http';
import {
  createSecureServer,
  type Http2SecureServer,
  type Http2ServerRequest,
  type Http2ServerResponse,
} from 'node:http2';
import type { Socket } from 'node:net';
import { createServer, type SecureContext, type Server, type TLSSocket, type TlsOptions } from 'node:tls';
import { baseWindow } from '../../rpc/limits/receive-windows.js';
import type { TlsMaterial } from './tls-files.js';

export type ServerCertificate = Pick<TlsMaterial, 'cert' | 'key' | 'ca'>;

/** What a port shows in its handshakes. */
export interface ServerCertificates {
  readonly current: ServerCertificate;
  onChange(listener: (certificate: ServerCertificate) => void): void;
  /** For the name that a client asks for (SNI). Undefined: `current`. */
  contextFor?(serverName: string): SecureContext | undefined;
}

/** Milliseconds that a client has for the handshake. */
export const handshakeTimeout = 10_000;
/** Maximum of simultaneous requests on one connection of a browser. The default of Node.js is unlimited. */
const maxConcurrentStreams = 250;

/** For gRPC, which needs HTTP/2. `take`: receives each connection after its handshake. */
export function createTlsServer(certificates: ServerCertificates, take: (socket: TLSSocket) => void): Server {
  const { cert, key } = certificates.current;
  const options = {
    cert,
    key,
    ...byServerName(certificates),
    ALPNProtocols: ['h2'],
    handshakeTimeout,
    noDelay: true,
  };
  const server = createServer(options, take);
  return explaining(renewing(server, certificates), 'this port only accepts gRPC over TLS');
}

/** For browsers: HTTP/2, and HTTP/1.1 for clients without it. */
export function createHttpsServer(
  certificates: ServerCertificates,
  answer: (request: Http2ServerRequest, response: Http2ServerResponse) => void,
  http1Request: typeof IncomingMessage = IncomingMessage,
): Http2SecureServer {
  const { cert, key } = certificates.current;
  const settings = { maxConcurrentStreams, initialWindowSize: baseWindow };
  const options = {
    cert,
    key,
    ...byServerName(certificates),
    allowHTTP1: true,
    Http1IncomingMessage: http1Request,
    handshakeTimeout,
    noDelay: true,
    settings,
  };
  const server = createSecureServer(options, answer);
  return explaining(
    renewing(server, certificates),
    'this port only accepts HTTPS. Use an address that starts with https://',
  );
}

function byServerName(certificates: ServerCertificates): Pick<TlsOptions, 'SNICallback'> {
  if (!certificates.contextFor) return {};
  return { SNICallback: (name, done) => done(null, certificates.contextFor?.(name)) };
}

/** New connections use the new certificate; existing ones continue. */
function renewing<T extends Server | Http2SecureServer>(server: T, certificates: ServerCertificates): T {
  certificates.onChange(({ cert, key }) => server.setSecureContext({ cert, key }));
  return server;
}

/**
 * Answers plain HTTP with a hint, because people forget the `s` of https. Otherwise the connection would just close.
 */
function explaining<T extends Server | Http2SecureServer>(server: T, line: string): T {
  const head = ['HTTP/1.1 400 Bad Request', 'content-type: text/plain', 'connection: close'];
  server.on('tlsClientError', (error: NodeJS.ErrnoException, socket: TLSSocket) => {
    if (error.code !== 'ERR_SSL_HTTP_REQUEST') return;
    const plain = below(socket);
    plain?.write(`${head.join('\r\n')}\r\n\r\n${line}\n`);
    plain?.destroySoon();
  });
  return server;
}

/** The connection below TLS, which is a private property in Node.js. */
function below(socket: TLSSocket): Socket | undefined {
  return (socket as unknown as { readonly _parent?: Socket })._parent;
}
