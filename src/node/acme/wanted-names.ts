import { isWildcard } from '../../adapters/acme/certificate-authority.js';
import type { Time } from '../../chat/context/types.js';
import type { PublicCertificates } from './public-certificates.js';
import { latestRenewTime } from './renewal-schedule.js';

/**
 * Which certificates a node with `dns` keeps current. It orders no first certificate by HTTP-01, because the CA would count
 * the failures against the wildcard's names too, and clients get the names in the zone.
 */
export function isWanted(
  name: string,
  zone: string,
  certificates: Pick<PublicCertificates, 'get'>,
  now: Time,
): boolean {
  if (isWildcard(name)) return true;
  const wildcard = certificates.get(`*.${zone}`);
  // Clients may remember a node's former name, so its certificate goes on.
  if (!wildcard || name !== zone) return certificates.get(name) !== undefined;
  // HTTP-01 stands in if DNS-01 has stopped working.
  return now > latestRenewTime(wildcard) + (wildcard.until - latestRenewTime(wildcard)) / 2;
}
