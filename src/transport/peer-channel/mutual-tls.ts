import { X509Certificate } from 'node:crypto';
import type { Http2Session } from 'node:http2';
import { createServer, type Server, type TLSSocket } from 'node:tls';
import { credentials, type ChannelCredentials } from '@grpc/grpc-js';
import { keyFingerprint } from '../../cluster/certs/node-certificate.js';
import type { TlsMaterial } from '../network/tls-files.js';
import { handshakeTimeout, type ServerCertificates } from '../network/tls-server.js';

export type NodeCertificate = Pick<TlsMaterial, 'cert' | 'key' | 'ca'>;

/** The peer port of a managed node. Callers without a certificate get through the handshake, because they may want to join. */
export function createMutualTlsServer(
  certificates: ServerCertificates,
  take: (socket: TLSSocket) => void,
): Server {
  const options = {
    requestCert: true,
    rejectUnauthorized: false,
    ALPNProtocols: ['h2'],
    handshakeTimeout,
    noDelay: true,
  };
  const server = createServer({ ...options, ...contextOf(certificates.current) }, take);
  certificates.onChange((material) => server.setSecureContext(contextOf(material)));
  return server.on('tlsClientError', (_, socket) => socket.destroy());
}

/** `expectedKey`: the fingerprint that the other node has announced. */
export function mutualTlsCredentials(
  own: NodeCertificate,
  expectedKey: string | undefined,
): ChannelCredentials {
  const { ca, key, cert } = contextOf(own);
  return credentials.createSsl(ca, key, cert, {
    // Overrides NODE_TLS_REJECT_UNAUTHORIZED.
    rejectUnauthorized: true,
    checkServerIdentity: (_, { raw }) =>
      keyFingerprint(new X509Certificate(raw).publicKey) === expectedKey
        ? undefined
        : new Error('the certificate belongs to another node'),
  });
}

const peerKeys = new WeakMap<Http2Session, string | undefined>();

/** The fingerprint of the caller's key, if the port's authority has signed its certificate. */
export function peerKeyOf(session: Http2Session | undefined): string | undefined {
  if (!session || session.destroyed) return undefined;
  if (!peerKeys.has(session)) {
    const socket = session.socket as TLSSocket;
    const certificate = socket.authorized ? socket.getPeerX509Certificate() : undefined;
    peerKeys.set(session, certificate && keyFingerprint(certificate.publicKey));
  }
  return peerKeys.get(session);
}

/** Without `ca`, Node.js would trust the public authorities and NODE_EXTRA_CA_CERTS. */
function contextOf({ cert, key, ca }: NodeCertificate): Record<keyof NodeCertificate, Buffer> {
  if (!ca) throw new Error("mutual TLS needs the cluster's CA certificate");
  return { cert, key, ca };
}
