import type { Socket } from 'node:net';
import { connect, type TLSSocket } from 'node:tls';
import { CallCredentials, ChannelCredentials, type experimental } from '@grpc/grpc-js';
import { handshakeTimeout } from '../network/tls-server.js';
import { derivePsk, pskIdentityOf, pskOptions } from './psk.js';

/** TLS with a key from the nodes' secret. The credentials of grpc-js itself know only certificates. */
export class PskCredentials extends ChannelCredentials {
  constructor(private readonly secret: string) {
    super();
  }

  _isSecure(): boolean {
    return true;
  }

  _equals(other: ChannelCredentials): boolean {
    return other === this;
  }

  _createSecureConnector(): experimental.SecureConnector {
    return {
      connect: async (socket) => ({ socket: await connectWithPsk(socket, this.secret), secure: true }),
      waitForReady: () => Promise.resolve(),
      getCallCredentials: () => CallCredentials.createEmpty(),
      destroy: () => undefined,
    };
  }
}

/** Resolves once the other side has proved that it knows the secret. */
export async function connectWithPsk(socket: Socket, secret: string): Promise<TLSSocket> {
  return new Promise((resolve, reject) => {
    const secure = connect({
      ...pskOptions,
      // grpc-js cannot cancel a handshake, which must not delay the end of the program.
      socket: socket.unref(),
      pskCallback: () => ({ identity: pskIdentityOf(secret), psk: derivePsk(secret) }),
      // A server can ignore the key and show a certificate instead, so no authority is trusted.
      ca: [],
      checkServerIdentity: () => undefined,
    });
    const fail = (reason: string, cause?: Error): void => {
      clearTimeout(timer);
      secure.destroy();
      reject(new Error(reason, { cause }));
    };
    const refuse = (cause?: Error): void => fail("the TLS handshake with the cluster's key failed", cause);
    const timer = setTimeout(() => fail('timed out'), handshakeTimeout).unref();
    secure.on('error', refuse).once('secureConnect', () => {
      clearTimeout(timer);
      // TLS 1.3 reports an accepted key as a resumed session.
      if (secure.isSessionReused()) resolve(secure);
      else refuse();
    });
  });
}
