import type { X509Certificate } from 'node:crypto';
import { failure, ok, warning, type Finding } from '../finding.js';

const maxNotice = 14 * 86_400_000;

/** Judges the dates of a certificate. `what`: the subject of a sentence. `advice`: how to renew it. */
export function judgeExpiry(
  what: string,
  { validFrom, validTo }: X509Certificate,
  now: number,
  advice: string,
): Finding {
  const [from, until] = [Date.parse(validFrom), Date.parse(validTo)];
  if (now < from)
    return failure(
      'CERTIFICATE_NOT_YET_VALID',
      `${what} is not valid before ${dateOf(from)}.`,
      "Check this machine's clock.",
    );
  if (now > until) return failure('CERTIFICATE_EXPIRED', `${what} expired on ${dateOf(until)}.`, advice);
  // A short-lived certificate is renewed with a third of its time left.
  return until - now < Math.min(maxNotice, (until - from) / 4)
    ? warning('CERTIFICATE_EXPIRING', `${what} expires on ${dateOf(until)}.`, advice)
    : ok(`${what} is valid until ${dateOf(until)}.`);
}

export function dateOf(time: number): string {
  return new Date(time).toISOString().slice(0, 10);
}
