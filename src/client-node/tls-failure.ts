import { connect } from 'node:tls';
import { Code } from '@connectrpc/connect';
import { ClientError } from '../client/client-error.js';

const unknownAuthority = new Set([
  'DEPTH_ZERO_SELF_SIGNED_CERT',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'UNABLE_TO_GET_ISSUER_CERT',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
  'CERT_UNTRUSTED',
  'CERT_SIGNATURE_FAILURE',
  'INVALID_CA',
]);
/** Errors of OpenSSL if the other side does not speak TLS. */
const noTls = new Set([
  'ERR_SSL_WRONG_VERSION_NUMBER',
  'ERR_SSL_PACKET_LENGTH_TOO_LONG',
  'ERR_SSL_UNSUPPORTED_PROTOCOL',
  'ERR_SSL_UNKNOWN_PROTOCOL',
]);
/** Milliseconds that a server has for the handshake. */
const probeTime = 1_000;

/** Explains to people why TLS to a server (HOST:PORT) failed; undefined if something else went wrong. */
export function tlsFailure(server: string, cause: unknown): ClientError | undefined {
  for (let at = cause, depth = 0; at instanceof Error && depth < 5; at = at.cause, depth += 1) {
    const { code } = at as { code?: unknown };
    // Connect's own codes are numbers.
    const sentence = typeof code === 'string' ? sentenceFor(server, code, at.message) : undefined;
    if (sentence !== undefined) return failure(sentence, cause);
  }
  return undefined;
}

/** Explains a failed plain text connection, if the server expects TLS. */
export async function wantsTls(server: string, cause: unknown): Promise<ClientError | undefined> {
  if (!(await speaksTls(server))) return undefined;
  return failure(`${server} requires TLS. Use https://${server}`, cause);
}

function sentenceFor(server: string, code: string, message: string): string | undefined {
  if (code === 'CERT_HAS_EXPIRED') return `The certificate of ${server} has expired.`;
  if (code === 'CERT_NOT_YET_VALID') {
    return `The certificate of ${server} isn't valid yet. Check the clocks on this machine and the server.`;
  }
  if (unknownAuthority.has(code)) {
    return `The certificate of ${server} is signed by an untrusted certificate authority (CA). To trust the CA, use --ca FILE.`;
  }
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return `The certificate of ${server} was issued for a different host name.`;
  if (noTls.has(code))
    return `${server} doesn't use TLS. To connect without encryption, use http://${server}`;
  const other = code.startsWith('ERR_SSL_') || code.startsWith('ERR_TLS_') || code.startsWith('CERT_');
  return other ? `Can't connect securely to ${server}: ${message.trim()}` : undefined;
}

function failure(sentence: string, cause: unknown): ClientError {
  return new ClientError(Code.Unavailable, 'TLS_FAILED', sentence, { cause });
}

/** Only makes a handshake and sends nothing. */
async function speaksTls(server: string): Promise<boolean> {
  const [, host = '', port] = /^\[?(.+?)\]?:(\d+)$/.exec(server) ?? [];
  return new Promise((resolve) => {
    const options = { host, port: Number(port), rejectUnauthorized: false, ALPNProtocols: ['h2'] };
    const socket = connect({ ...options, timeout: probeTime });
    const answer = (yes: boolean) => () => {
      resolve(yes);
      socket.destroy();
    };
    socket.once('secureConnect', answer(true));
    for (const event of ['timeout', 'close']) socket.once(event, answer(false));
    socket.on('error', answer(false));
  });
}
