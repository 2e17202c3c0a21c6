import { hkdfSync } from 'node:crypto';

/** Returns the current and retired secrets from which keys are derived. Empty until this node has read them. */
export type SecretSource = () => readonly string[];

/** How the name of a pre-shared key begins (RFC 8446, 4.2.11). It is sent in plain text. */
export const pskIdentity = 'holdfast-node-psk-1';

/**
 * In TLS 1.3, OpenSSL adds an ephemeral key exchange to a pre-shared key, which gives forward secrecy. It accepts the
 * keys of `pskCallback` only with SHA-256.
 */
export const pskOptions = {
  minVersion: 'TLSv1.3' as const,
  ciphers: 'TLS_AES_128_GCM_SHA256',
  ALPNProtocols: ['h2'],
};

export function pskIdentityOf(secret: string): string {
  return `${pskIdentity} ${Buffer.from(hkdfSync('sha256', secret, '', `${pskIdentity} name`, 8)).toString('hex')}`;
}

export function derivePsk(secret: string): Buffer {
  return Buffer.from(hkdfSync('sha256', secret, '', pskIdentity, 32));
}
