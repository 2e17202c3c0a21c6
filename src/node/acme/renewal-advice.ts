import { createHash } from 'node:crypto';
import type { Logger } from 'pino';
import type { RenewalInfo } from '../../adapters/acme/renewal-info.js';
import type { Time } from '../../chat/context/types.js';
import { backOffDelay } from '../../platform/retry/back-off.js';
import { errorMessage } from '../../platform/text/error-message.js';
import type { PublicCertificate } from './public-certificates.js';
import { latestRenewTime } from './renewal-schedule.js';

/** Milliseconds between requests (RFC 9773, 4.3). */
const pollDelays = { shortest: 60_000, usual: 6 * 3_600_000, longest: 24 * 3_600_000 };

export type RenewalAdviceOptions = {
  readonly name: string;
  /** As `readRenewalInfo`. */
  readonly ask: (chain: string, signal: AbortSignal) => Promise<RenewalInfo | undefined>;
  /** The service's clock, and a monotonic one. */
  readonly now: () => Time;
  readonly elapsed: () => number;
  readonly logger: Logger;
};

export type Advice = {
  readonly time: Time;
  /** Whether the CA has ever asked to wait with this certificate. One that never does would cause orders without end. */
  readonly wasPatient: boolean;
};

/** When the CA would like one name's certificate to be renewed (ARI). Each node asks for itself. */
export class RenewalAdvice {
  private chain = '';
  private advice: Advice | undefined;
  /** By `elapsed`. */
  private nextPoll = 0;
  private failures = 0;

  constructor(private readonly options: RenewalAdviceOptions) {}

  about({ chain }: PublicCertificate): Advice | undefined {
    return chain === this.chain ? this.advice : undefined;
  }

  /** Asks the CA if it is time. Never throws. */
  async poll(certificate: PublicCertificate, signal: AbortSignal): Promise<void> {
    const { name, ask, now, elapsed, logger } = this.options;
    if (certificate.chain !== this.chain) {
      this.chain = certificate.chain;
      this.advice = undefined;
    } else if (elapsed() < this.nextPoll) return;
    if (now() >= certificate.until) return;
    let delay = pollDelays.usual;
    try {
      const info = await ask(certificate.chain, signal);
      const time = info && pickTime(certificate, info);
      if (time !== undefined && time !== this.advice?.time)
        logger.info({ domain: name, time: new Date(time) }, 'the CA suggests when to renew the certificate');
      const wasPatient = this.advice?.wasPatient === true || (time ?? 0) > now();
      this.advice = time === undefined ? undefined : { time, wasPatient };
      if (info?.retryAfter) delay = info.retryAfter;
      this.failures = 0;
    } catch (error) {
      if (this.failures === 0 && !signal.aborted)
        logger.info({ domain: name, reason: errorMessage(error) }, 'could not ask the CA when to renew');
      delay = backOffDelay(this.failures, { first: pollDelays.shortest, longest: pollDelays.usual });
      this.failures += 1;
    }
    this.nextPoll = elapsed() + Math.min(Math.max(delay, pollDelays.shortest), pollDelays.longest);
  }
}

/** Undefined for an absurd window. The certificate is the source of randomness, so that all nodes pick the same time. */
function pickTime(certificate: PublicCertificate, { start, end }: RenewalInfo): Time | undefined {
  if (end <= start || start >= certificate.until) return undefined;
  const fraction = createHash('sha256').update(certificate.chain).digest().readUInt32BE() / 2 ** 32;
  const clamp = (time: Time) => Math.min(Math.max(time, certificate.from), latestRenewTime(certificate));
  return Math.round(clamp(start) + fraction * (clamp(end) - clamp(start)));
}
