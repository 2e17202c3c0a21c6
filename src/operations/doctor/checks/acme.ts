import { isWildcard } from '../../../adapters/acme/certificate-authority.js';
import type { PublicCertificate } from '../../../api/holdfast/internal/v1/certificate_pb.js';
import type { CheckContext } from '../check-context.js';
import { failure, ok, skipped, warning, type Finding } from '../finding.js';
import { Unavailable } from '../probes/attempt.js';
import { dateOf } from './expiry.js';

/** What the server says of its certificates from ACME. Does not contact the authority. */
export async function checkAcme({ acme, now }: CheckContext): Promise<Finding[]> {
  const state = await acme;
  if (!state) return [];
  if (state instanceof Unavailable) return [skipped('ACME certificates', state.reason)];
  const findings = state.certificates.map((certificate) => judge(certificate, now));
  if (state.httpError !== '')
    findings.push(
      warning(
        'ACME_PORT_CLOSED',
        `The ACME challenge port is not open (${state.httpError}).`,
        'Free up the port, or forward port 80 to acme.http_port (docs/admin/tls.md).',
      ),
    );
  return findings;
}

function judge(certificate: PublicCertificate, now: number): Finding {
  const { name, shared, expireTime, renewTime, failures, error } = certificate;
  const what = `The ACME certificate for ${name}`;
  const why = error === '' ? '' : ` (${error})`;
  // An error without a failed order comes from the database, in which the nodes share their certificates.
  const isStoreError = error !== '' && failures === 0;
  const target = isWildcard(name)
    ? `port 53 of the nodes through the NS records of ${name.slice(2)}`
    : `port 80 at every address of ${name}`;
  const command = isWildcard(name) && !shared ? `holdfast certs renew '${name}'` : 'holdfast certs renew';
  const advice = isStoreError
    ? 'The server needs its database to get a certificate. Fix that first, then run "holdfast certs renew".'
    : `Make sure the certificate authority (CA) can reach ${target}. Then run "${command}".`;
  if (expireTime === 0 && !shared && isWildcard(name))
    return warning('ACME_NOT_ISSUED', `${what} has not been issued${why}.`, advice);
  if (expireTime === 0)
    return shared
      ? failure('ACME_NOT_ISSUED', `${what} has not been issued${why}.`, advice)
      : skipped(what, `optional for a node's own name, and not issued${why}`);
  if (now > expireTime)
    return failure('CERTIFICATE_EXPIRED', `${what} expired on ${dateOf(expireTime)}${why}.`, advice);
  const isOverdue = now > (renewTime + expireTime) / 2;
  return (isStoreError ? now > renewTime : error !== '') || isOverdue
    ? warning(
        'ACME_NOT_RENEWED',
        `${what} expires on ${dateOf(expireTime)} and has not been renewed${why}.`,
        advice,
      )
    : ok(`${what} is valid until ${dateOf(expireTime)}.`);
}
