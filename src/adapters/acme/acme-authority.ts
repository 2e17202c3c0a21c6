import { setTimeout as sleep } from 'node:timers/promises';
import acme, { type Client, type Order } from 'acme-client';
import { proxyAgent } from '../../platform/proxy/proxy-agent.js';
import { backOffDelay } from '../../platform/retry/back-off.js';
import { retry } from '../../platform/retry/retry.js';
import { acmeSessions, detailOf, type AcmeSession } from './acme-http.js';
import {
  AcmeError,
  isWildcard,
  namesOf,
  newPrivateKey,
  type AcmeSettings,
  type CertificateAuthority,
  type CertificateOrder,
  type IssuedCertificate,
} from './certificate-authority.js';
import { replacedId } from './renewal-info.js';

/** All in milliseconds. */
const pollDelays = { first: 250, longest: 3_000 };
const retryDelays = { first: 250, longest: Infinity };
const pollTimeout = 180_000;

/** Orders certificates by ACME (RFC 8555). */
export class AcmeAuthority implements CertificateAuthority {
  constructor(private readonly settings: AcmeSettings) {}

  async order(wanted: CertificateOrder): Promise<IssuedCertificate> {
    const { name, replaces, accountKey, signal } = wanted;
    const id = replaces === undefined ? undefined : await replacedId(this.settings, replaces, signal);
    return this.withAccount(accountKey, signal, async (client, session) => {
      const order = await createOrder(client, name, id);
      if (order.status === 'pending') await validate(client, session, order, wanted);
      const key = newPrivateKey();
      const [, request] = await acme.crypto.createCsr({ altNames: namesOf(name) }, key);
      await withRetries(session, async (isRetry) => {
        // A request without a response may have had its effect.
        if (!isRetry || (await client.getOrder(order)).status === 'ready')
          await client.finalizeOrder(order, request);
      });
      const finished = await poll(client, session, order, ['pending', 'ready', 'processing']);
      if (finished.status !== 'valid')
        throw new AcmeError(
          'REFUSED',
          `the CA rejected the order: ${detailOf(finished.error, 'the order is invalid')}`,
        );
      return { chain: await withRetries(session, async () => client.getCertificate(finished)), key };
    });
  }

  async deactivate(accountKey: string, signal: AbortSignal): Promise<void> {
    try {
      await this.withAccount(accountKey, signal, async (client) =>
        client.updateAccount({ status: 'deactivated' }),
      );
    } catch (error) {
      if (!(error instanceof AcmeError) || error.code !== 'ACCOUNT') throw error;
    }
  }

  private async withAccount<T>(
    accountKey: string,
    signal: AbortSignal,
    work: (client: Client, session: AcmeSession) => Promise<T>,
  ): Promise<T> {
    const { directory, email, ca, now } = this.settings;
    const session = { agent: proxyAgent('https:', { ca, keepAlive: true }), signal, now, retryAfter: 0 };
    const client = new acme.Client({ directoryUrl: directory, accountKey });
    const contact = email === undefined ? [] : [`mailto:${email}`];
    try {
      return await acmeSessions.run(session, async () => {
        await client.createAccount({ termsOfServiceAgreed: true, contact }).catch((cause: unknown) => {
          if (!(cause instanceof AcmeError) || cause.code !== 'UNAUTHORIZED') throw cause;
          throw new AcmeError('ACCOUNT', cause.message, { cause, retryAfter: cause.retryAfter });
        });
        return work(client, session);
      });
    } finally {
      session.agent.destroy();
    }
  }
}

/** The CA may refuse `replaces`, for example after an order that a dead node began, or from a new account. */
async function createOrder(client: Client, name: string, replaces: string | undefined): Promise<Order> {
  const request = { identifiers: namesOf(name).map((value) => ({ type: 'dns', value })) };
  if (replaces === undefined) return client.createOrder(request);
  const replacement = { ...request, replaces };
  return client.createOrder(replacement).catch(async (error: unknown) => {
    if (!(error instanceof AcmeError) || error.retryAfter > 0) throw error;
    return client.createOrder(request);
  });
}

async function validate(
  client: Client,
  session: AcmeSession,
  order: Order,
  { name, publish }: CertificateOrder,
): Promise<void> {
  const type = isWildcard(name) ? 'dns-01' : 'http-01';
  const readChallenges = async () => {
    const authorizations = await withRetries(session, async () => client.getAuthorizations(order));
    // The CA remembers a validation for a while, even one of another type.
    return authorizations
      .filter(({ status }) => status !== 'valid')
      .map(({ challenges }) => {
        const challenge = challenges.find((one) => one.type === type);
        if (challenge) return challenge;
        throw new AcmeError('REFUSED', `the CA does not offer the ${type.toUpperCase()} challenge`);
      });
  };
  const challenges = await readChallenges();
  const values = await Promise.all(challenges.map(async (one) => client.getChallengeKeyAuthorization(one)));
  await publish({
    token: type === 'http-01' ? (challenges[0]?.token ?? '') : '',
    keyAuthorization: values.join(' '),
  });
  // The CA may have returned the order of a node that died after this step.
  for (const challenge of challenges)
    if (challenge.status === 'pending') await client.completeChallenge(challenge);
  if ((await poll(client, session, order, ['pending'])).status !== 'invalid') return;
  const detail = detailOf((await readChallenges()).find(({ error }) => error)?.error, 'no reason given');
  throw new AcmeError('VALIDATION', `the CA could not validate the name: ${detail}`);
}

/** An order is not given up for a transient error, because a certificate that nobody fetches counts against the CA's limits. */
async function withRetries<T>({ signal }: AcmeSession, send: (isRetry: boolean) => Promise<T>): Promise<T> {
  const deadline = performance.now() + pollTimeout;
  return retry(
    async (failures) => send(failures > 0),
    async (error, failures) => {
      if (!(error instanceof AcmeError) || !error.isTransient) throw error;
      const delay = Math.max(backOffDelay(failures, retryDelays), error.retryAfter);
      if (performance.now() + delay > deadline) throw error;
      await sleep(delay, undefined, { signal });
    },
  );
}

/** Returns the order once its status is none of `waiting`. */
async function poll(
  client: Client,
  session: AcmeSession,
  order: Order,
  waiting: readonly Order['status'][],
): Promise<Order> {
  const deadline = performance.now() + pollTimeout;
  for (let polls = 0; ; polls += 1) {
    const { retryAfter, signal } = session;
    if (performance.now() + retryAfter > deadline)
      throw new AcmeError('REFUSED', 'the CA did not finish the order in time', { retryAfter });
    await sleep(Math.max(backOffDelay(polls, pollDelays), retryAfter), undefined, { signal });
    const current = await withRetries(session, async () => client.getOrder(order));
    if (!waiting.includes(current.status)) return current;
  }
}
