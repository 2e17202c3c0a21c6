// Every node reads the name's certificate and order from the store again and again. When the certificate is due, the first
// node to write itself into the order asks the CA. It rewrites the order as a heartbeat; when that stops, another takes over.
import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from 'pino';
import {
  AcmeError,
  type CertificateAuthority,
  type CertificateOrder,
  type Challenge,
} from '../../adapters/acme/certificate-authority.js';
import type { Time } from '../../chat/context/types.js';
import { errorMessage } from '../../platform/text/error-message.js';
import { challengeDelay } from '../dns/answer.js';
import { noFailures, noHolder, noOrder, type OrderRecord } from './acme-tables.js';
import type { AcmeStore, NameState } from './acme-store.js';
import { parseCertificate, type PublicCertificate, type PublicCertificates } from './public-certificates.js';
import { RenewalAdvice, type RenewalAdviceOptions } from './renewal-advice.js';
import {
  failureDelay,
  impatientDelay,
  isBlocked,
  latestRenewTime,
  maxRetryAfter,
  mayAttempt,
  renewTime,
  successDelay,
  type NameKind,
} from './renewal-schedule.js';

/** All in milliseconds. */
const heartbeatInterval = 4_000;
export const holderTimeout = 20_000;
const orderTimeout = 600_000;
const maxErrorLength = 500;

export type RenewalOptions = {
  readonly name: string;
  readonly kind: NameKind;
  readonly nodeId: string;
  readonly directory: string;
  readonly store: AcmeStore;
  readonly authority: () => Promise<CertificateAuthority>;
  readonly renewalInfo: RenewalAdviceOptions['ask'];
  readonly certificates: PublicCertificates;
  /** Is asked before each order, and can put it off. */
  readonly isReady?: (order: OrderRecord, signal: AbortSignal) => Promise<boolean>;
  /** The service's clock, and a monotonic one. */
  readonly now: () => Time;
  readonly elapsed: () => number;
  readonly logger: Logger;
};

type Outcome = { readonly issued: PublicCertificate } | { readonly error: unknown };

/** Keeps the certificate of one name current on this node. */
export class Renewal {
  /** As last read. */
  order: OrderRecord = noOrder;
  private revision = 0;
  /** When this node first saw that revision, by `elapsed`. */
  private seenSince = 0;
  private directoryNoted = false;
  private justStarted = true;
  /** Waits here while the store is unavailable, because the CA limits repeated orders. */
  private unsaved: Outcome | undefined;
  private readonly advice: RenewalAdvice;

  constructor(private readonly options: RenewalOptions) {
    this.advice = new RenewalAdvice({ ...options, ask: options.renewalInfo });
  }

  /** When the certificate is due; 0 if there is none. */
  get renewTime(): Time {
    const certificate = this.options.certificates.get(this.options.name);
    if (!certificate) return 0;
    const advice = this.advice.about(certificate);
    if (!advice) return renewTime(certificate);
    return Math.min(
      Math.max(advice.time, this.advisedRetryTime(this.order) ?? 0),
      latestRenewTime(certificate),
    );
  }

  /** Orders if it is time. Runs must not overlap. Throws the errors of the store; those of the CA go into the order. */
  async run(signal: AbortSignal): Promise<void> {
    const { name, store, nodeId, certificates, isReady } = this.options;
    await this.save();
    await this.noteDirectory();
    const state = await this.refresh();
    const current = this.ownChain(state) === undefined ? undefined : certificates.get(name);
    if (current) await this.advice.poll(current, signal);
    if (!this.isDue(state)) this.justStarted = false;
    else if (this.mayOrder(state) && (await isReady?.(state.order, signal)) !== false) {
      const claim = ({ revision }: NameState) =>
        revision === state.revision ? { holder: nodeId } : undefined;
      if (!(await store.update(name, claim))) return;
      this.justStarted = false;
      this.unsaved = await this.attempt(this.ownChain(state), signal);
      await this.save();
      if (!signal.aborted) await this.refresh();
    }
  }

  /** Makes the certificate due, and ends the back-off unless the CA has asked for it. */
  async request(): Promise<void> {
    const { name, store, directory, now } = this.options;
    await store.update(name, ({ order }) => ({
      directory,
      requested: true,
      ...(!isBlocked(order, now()) && noFailures),
    }));
    this.observe(await store.read(name));
  }

  /** Takes over what other nodes have stored, and orders nothing. */
  async refresh(): Promise<NameState> {
    const { name, store, certificates } = this.options;
    const state = await store.read(name);
    if (state.certificate) await certificates.install(name, state.certificate);
    this.observe(state);
    return state;
  }

  private observe({ order, revision }: NameState): void {
    if (revision === null || revision <= this.revision) return;
    this.order = order;
    this.revision = revision;
    this.seenSince = this.options.elapsed();
  }

  /** Only once, or nodes with different CAs would keep replacing each other's certificates. */
  private async noteDirectory(): Promise<void> {
    if (this.directoryNoted) return;
    const { name, store, directory } = this.options;
    await store.update(name, ({ order, certificate }) => {
      const requested = certificate !== undefined && certificate.directory !== directory;
      return order.directory === directory ? undefined : { ...noFailures, directory, requested };
    });
    this.directoryNoted = true;
  }

  private isDue({ certificate, order }: NameState): boolean {
    const { directory, now } = this.options;
    return !certificate || now() >= this.renewTime || (order.requested && order.directory === directory);
  }

  /** Undefined unless this node's CA has issued the certificate. */
  private ownChain({ certificate }: NameState): string | undefined {
    return certificate?.directory === this.options.directory ? certificate.chain : undefined;
  }

  /** The CA's advice shortens the pause after an issuance, because it may be about to revoke the certificate. */
  private advisedRetryTime({ failures, attemptTime, retryTime }: OrderRecord): Time | undefined {
    const certificate = this.options.certificates.get(this.options.name);
    const advice = certificate && this.advice.about(certificate);
    if (!advice || failures > 0) return undefined;
    return advice.wasPatient ? 0 : Math.min(retryTime, attemptTime + impatientDelay(certificate));
  }

  private mayOrder({ order }: NameState): boolean {
    const { kind, nodeId, now, elapsed } = this.options;
    const retryTime = this.advisedRetryTime(order) ?? order.retryTime;
    // Resolvers skip absent nodes, so the starts of five nodes are not worth five failed validations.
    const justStarted = this.justStarted && (kind !== 'zone' || order.failures < 2);
    if (order.holder === '') return mayAttempt({ ...order, retryTime }, now(), justStarted);
    return order.holder === nodeId || elapsed() - this.seenSince >= holderTimeout;
  }

  /** Undefined if the server stops. */
  private async attempt(replaces: string | undefined, closing: AbortSignal): Promise<Outcome | undefined> {
    const { name, kind, store, nodeId, logger } = this.options;
    const ending = new AbortController();
    const signal = AbortSignal.any([closing, ending.signal]);
    const hold = async (challenge?: Challenge) => {
      if (
        !(await store.update(name, ({ order }) => (order.holder === nodeId ? { ...challenge } : undefined)))
      )
        ending.abort();
    };
    const publish = async (challenge: Challenge) => {
      await hold(challenge);
      if (kind === 'zone') await sleep(challengeDelay, undefined, { signal });
    };
    const heartbeat = setInterval(() => void hold().catch(() => undefined), heartbeatInterval);
    const deadline = setTimeout(() => ending.abort(), orderTimeout);
    logger.info({ domain: name }, 'ordering a public certificate');
    try {
      return { issued: await this.askAuthority({ replaces, publish, signal }) };
    } catch (error) {
      if (closing.aborted) return undefined;
      logger.warn({ domain: name, reason: messageOf(error) }, 'could not get a public certificate');
      return { error };
    } finally {
      clearInterval(heartbeat);
      clearTimeout(deadline);
    }
  }

  private async askAuthority(
    order: Omit<CertificateOrder, 'name' | 'accountKey'>,
  ): Promise<PublicCertificate> {
    const { name, store, directory, authority } = this.options;
    const accountKey = await store.accountKey(directory);
    try {
      return parseCertificate(name, await (await authority()).order({ ...order, name, accountKey }));
    } catch (error) {
      if (error instanceof AcmeError && error.code === 'ACCOUNT')
        await store.deleteAccount(directory, accountKey);
      throw error;
    }
  }

  /** Can be repeated after an unknown outcome, because only the holder writes, and the write ends its turn. */
  private async save(): Promise<void> {
    const { unsaved } = this;
    if (!unsaved) return;
    const { name, store, nodeId, directory } = this.options;
    await store.update(
      name,
      ({ order }) => (order.holder === nodeId ? { ...noHolder, ...this.after(order, unsaved) } : undefined),
      'issued' in unsaved ? { ...unsaved.issued, directory } : undefined,
    );
    this.unsaved = undefined;
  }

  private after(order: OrderRecord, outcome: Outcome): Partial<OrderRecord> {
    const { name, kind, certificates, directory, now } = this.options;
    const attemptTime = Math.round(now());
    if ('issued' in outcome) {
      const retryTime = attemptTime + successDelay(outcome.issued);
      return { ...noFailures, directory, requested: false, attemptTime, retryTime };
    }
    const refusal = outcome.error instanceof AcmeError ? outcome.error : undefined;
    const retryAfter = Math.ceil(Math.min(refusal?.retryAfter ?? 0, maxRetryAfter));
    const failures = order.failures + 1;
    const isValidation = refusal?.code === 'VALIDATION';
    const validity = certificates.get(name);
    const delay = failureDelay({ kind, failures, isValidation, requested: order.requested, validity });
    const timeAfter = (wait: number) => (wait === 0 ? 0 : attemptTime + wait);
    return {
      failures,
      error: messageOf(outcome.error),
      attemptTime,
      retryTime: timeAfter(Math.max(delay, retryAfter)),
      blockedUntil: timeAfter(retryAfter),
    };
  }
}

/** One line of limited length. The CA quotes whatever the name's address has responded. */
export function messageOf(error: unknown): string {
  const text = errorMessage(error);
  return text.replaceAll(/[\p{C}\s]+/gu, ' ').slice(0, maxErrorLength);
}
