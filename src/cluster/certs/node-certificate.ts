// The certificates of managed nodes. The library that creates them takes long to load, and most starts do not need it.
import { X509Certificate, createHash, createPublicKey, randomBytes, type KeyObject } from 'node:crypto';
import { isIP } from 'node:net';
import { day } from '../../platform/time/durations.js';
import type { Credentials } from './certificate-maker.js';

/** Certificates are valid from 1970 on, so that neither a fast issuer's clock nor a slow verifier's makes one too new. */
const validFrom = new Date(3_600_000);
/** An authority ends by rotation, not by a date. */
const authorityEnd = Date.UTC(9999, 0);
const nodeLifetime = 730 * day;

export type NodeSubject = {
  readonly nodeId: string;
  /** The host name or IP address of its Raft address, without a port or brackets. */
  readonly host: string;
  /** P-256, as PEM. */
  readonly publicKey: string;
};

/** `predecessor`: the certificate of the authority that it replaces. */
export async function makeClusterAuthority(predecessor?: string): Promise<Credentials> {
  const { makeAuthority } = await import('./certificate-maker.js');
  // Verifiers find an issuer by its name, and trust two during a rotation.
  const name = `Holdfast cluster ${randomBytes(8).toString('hex')}`;
  const generation = predecessor === undefined ? '' : ` generation ${generationOf(predecessor) + 1}`;
  return makeAuthority(name + generation, { from: validFrom, days: authorityEnd / day });
}

/** How many authorities came before this one. Its dates do not tell. */
export function generationOf(authority: string): number {
  return Number(/ generation (\d+)$/.exec(new X509Certificate(authority).subject)?.[1] ?? 0);
}

/** Returns a certificate as PEM, with the node's id as its common name. Throws unless `isNodePublicKey`. */
export async function signNodeKey(
  authority: Credentials,
  { nodeId, host, publicKey }: NodeSubject,
  now: number,
): Promise<string> {
  if (!isNodePublicKey(publicKey)) throw new Error(`the key of ${nodeId} is not a public P-256 key`);
  const { certifyKey, ownMachine } = await import('./certificate-maker.js');
  const subject = {
    commonName: nodeId,
    names: [...new Set([host, ...ownMachine])],
    publicKey: createPublicKey(publicKey),
  };
  return certifyKey(authority, subject, { from: validFrom, days: (now + nodeLifetime) / day });
}

export function isNodePublicKey(pem: string): boolean {
  try {
    return (
      pem.startsWith('-----BEGIN PUBLIC KEY-----') &&
      createPublicKey(pem).asymmetricKeyDetails?.namedCurve === 'prime256v1'
    );
  } catch {
    return false;
  }
}

/** Whether half of a lifetime or less is left. A renewal therefore never shortens a certificate, whatever the clock shows. */
export function isRenewalDue(certificate: string, now: number): boolean {
  return isEndNear(Date.parse(new X509Certificate(certificate).validTo), now);
}

/** The same for a certificate that ends at this time. */
export function isEndNear(end: number, now: number): boolean {
  return end - now <= nodeLifetime / 2;
}

export function namesHost(certificate: string, host: string): boolean {
  const parsed = new X509Certificate(certificate);
  return (
    (isIP(host) === 0 ? parsed.checkHost(host, { subject: 'never' }) : parsed.checkIP(host)) !== undefined
  );
}

/** Ignores the dates. */
export function isIssuedBy(certificate: string, authority: string): boolean {
  return new X509Certificate(certificate).verify(new X509Certificate(authority).publicKey);
}

/** The SHA-256 hash of a public key (RFC 7469, 2.4) in hexadecimal. A string is a key or a certificate as PEM. */
export function keyFingerprint(key: KeyObject | string): string {
  const publicKey = typeof key === 'string' ? createPublicKey(key) : key;
  return createHash('sha256')
    .update(publicKey.export({ type: 'spki', format: 'der' }))
    .digest('hex');
}
