import { generationOf, isIssuedBy } from './node-certificate.js';

/** The part of a managed node's files that a rotation changes. Both as PEM. */
export type NodeCredentials = {
  readonly certificate: string;
  /** One or more authorities, the newest last. */
  readonly trusted: string;
};

export function isTrusted(certificate: string, trusted: string): boolean {
  return authoritiesIn(trusted).some((authority) => isIssuedBy(certificate, authority));
}

/** Whether two nodes with these credentials accept each other. */
export function areCompatible(a: NodeCredentials, b: NodeCredentials): boolean {
  return isTrusted(a.certificate, b.trusted) && isTrusted(b.certificate, a.trusted);
}

/** Grows with each step of each rotation. An empty certificate counts as an old one. */
export function rankOf({ certificate, trusted }: NodeCredentials): number {
  const authorities = authoritiesIn(trusted);
  const newest = authorities.at(-1) ?? '';
  const isReissued = certificate !== '' && isIssuedBy(certificate, newest);
  return 3 * generationOf(newest) + (authorities.length === 1 ? 2 : isReissued ? 1 : 0);
}

function authoritiesIn(trusted: string): string[] {
  return trusted.split(/(?=-----BEGIN CERTIFICATE-----)/);
}
