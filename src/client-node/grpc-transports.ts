import { connect } from 'node:net';
import { ConnectError, type Interceptor, type Transport } from '@connectrpc/connect';
import { createGrpcTransport } from '@connectrpc/connect-node';
import { ClientError } from '../client/client-error.js';
import { defaultTiming } from '../client/exchange/exchange-connection.js';
import { ExchangeTransport } from '../client/exchange/exchange-transport.js';
import { serverClock } from '../client/transport/server-clock.js';
import { GrpcFrameSocket } from './grpc-frame-socket.js';
import { rotatingTransport } from './rotating-transport.js';
import { tlsFailure, wantsTls } from './tls-failure.js';
import { WindowedSessionManager } from './windowed-session-manager.js';

/** Authorities in PEM; undefined: those that this machine trusts. */
export type Trust = { readonly ca: Buffer | undefined };

/**
 * Opens gRPC connections to servers named HOST:PORT. Connections with running calls are pinged, which detects a dead
 * machine earlier than the operating system does. A login's calls and events share an exchange where that is possible.
 */
export class GrpcTransports {
  private readonly managers: WindowedSessionManager[] = [];
  private readonly exchanges: ExchangeTransport[] = [];

  constructor(private readonly timing = defaultTiming) {}

  /** In plain text. */
  readonly create = (server: string): Transport => this.open(server, undefined);

  /** Over TLS. */
  secure(trust: Trust): (server: string) => Transport {
    return (server) => this.open(server, trust);
  }

  /** Through a socket on this machine. `headers` go with every call. */
  through(path: string, headers: Readonly<Record<string, string>>): Transport {
    const baseUrl = 'http://localhost';
    const createConnection = () => connect(path);
    const sessionManager = new WindowedSessionManager(baseUrl, this.timing, { createConnection });
    this.managers.push(sessionManager);
    const add: Interceptor = (next) => async (request) => {
      for (const [name, value] of Object.entries(headers)) request.header.set(name, value);
      return next(request);
    };
    return createGrpcTransport({ baseUrl, sessionManager, interceptors: [add, serverClock.learn] });
  }

  /** Closes all connections. */
  close(): void {
    for (const exchange of this.exchanges) exchange.close();
    for (const manager of this.managers) manager.abort();
  }

  private open(server: string, trust: Trust | undefined): Transport {
    const baseUrl = `${trust ? 'https' : 'http'}://${server}`;
    const explain = trust ? explainTls(server) : explainPlain(server);
    return rotatingTransport((lookup) => {
      const options = { lookup, ...(trust?.ca && { ca: trust.ca }) };
      const sessionManager = new WindowedSessionManager(baseUrl, this.timing, options);
      this.managers.push(sessionManager);
      const transport = new ExchangeTransport(
        createGrpcTransport({ baseUrl, sessionManager, interceptors: [explain, serverClock.learn] }),
        (headers, listener) => GrpcFrameSocket.open(sessionManager, headers, listener),
        { timing: this.timing },
      );
      this.exchanges.push(transport);
      return transport;
    });
  }
}

function explainTls(server: string): Interceptor {
  return (next) => async (request) => {
    try {
      return await next(request);
    } catch (cause) {
      throw tlsFailure(server, cause) ?? cause;
    }
  };
}

/** If a server has never answered in plain text, it may expect TLS. */
function explainPlain(server: string): Interceptor {
  let answered = false;
  return (next) => async (request) => {
    try {
      const response = await next(request);
      answered = true;
      return response;
    } catch (cause) {
      answered ||= cause instanceof ConnectError && cause.details.length > 0;
      const silent =
        !answered && !request.signal.aborted && ClientError.from(cause).reason === 'CONNECTION_LOST';
      throw (silent ? await wantsTls(server, cause) : undefined) ?? cause;
    }
  };
}
