import { isWildcard } from '../../adapters/acme/certificate-authority.js';
import type { CertificateStatus } from '../../node/acme/acme.js';
import { awaitsSwitch } from '../../node/acme/delegation-wait.js';
import { nodeName, type Condition } from '../../node/conditions/conditions.js';
import { expiries, isExpiring, type CertificateSources, type Expiry } from './certificate-metrics.js';

/** Milliseconds after which a renewal is late even if no attempt has failed. */
const renewalTimeout = 3_600_000;

/** By the kinds of `expiries`. */
const names: Readonly<Record<string, string>> = {
  acme: 'the public (ACME) certificate',
  tls: 'the TLS certificate',
  tls_ca: 'the CA certificate for TLS',
  node: 'the node certificate',
  node_ca: "the cluster's CA certificate",
};

/** The conditions of every certificate that this node uses. */
export function certificateConditions(nodeId: string, sources: CertificateSources): Condition[] {
  const now = sources.now();
  const kinds = Object.entries(expiries(sources));
  const describe = (matches: (expiry: Expiry) => boolean, verb: string): string =>
    kinds
      .flatMap(([kind, all]) => {
        const until = Math.min(...all.filter(matches).map((one) => one.until));
        if (until === Infinity) return [];
        const date = new Date(until).toISOString().slice(0, 10);
        return [`On ${nodeName(nodeId)}, ${names[kind] ?? kind} ${verb} on ${date}.`];
      })
      .join(' ');
  const expired = describe(({ until }) => until <= now, 'expired');
  const expiring = describe((expiry) => isExpiring(expiry, now), 'expires');
  const conditions = acmeConditions(nodeId, sources.acme?.status().certificates ?? [], now);
  if (expired !== '')
    conditions.push({
      id: 'CERTIFICATE_EXPIRED',
      severity: 'critical',
      nodeId,
      message: expired,
      remedy:
        'Renew it now, because new connections fail (docs/admin/troubleshooting.md#a-certificate-has-expired).',
    });
  if (expiring !== '')
    conditions.push({
      id: 'CERTIFICATE_EXPIRING',
      severity: 'warning',
      nodeId,
      message: expiring,
      remedy: 'Run "holdfast doctor" on that machine to see how to renew it.',
    });
  return conditions;
}

export function acmeConditions(nodeId: string, all: readonly CertificateStatus[], now: number): Condition[] {
  const remedy = 'Run "holdfast certs status" to see why (docs/admin/tls.md#public-certificates).';
  return all.flatMap(({ name, shared, expireTime, renewTime, requested, failures }): Condition[] => {
    const about = { nodeId: shared || isWildcard(name) ? '' : nodeId, remedy };
    if (expireTime === 0) {
      const message = `The public certificate for ${name} could not be issued.`;
      const expected = awaitsSwitch({ name, shared, failures }) && { isExpected: true };
      // A certificate for a node's own name is optional.
      return (shared || isWildcard(name)) && failures > 0
        ? [
            {
              ...about,
              ...expected,
              id: 'ACME_NOT_ISSUED',
              severity: shared ? 'critical' : 'warning',
              message,
            },
          ]
        : [];
    }
    const isLate = failures > 0 ? requested || now >= renewTime : now >= renewTime + renewalTimeout;
    const message = `The public certificate for ${name} is due for renewal, but has not been renewed.`;
    return isLate ? [{ ...about, id: 'ACME_NOT_RENEWED', severity: 'warning', message }] : [];
  });
}
