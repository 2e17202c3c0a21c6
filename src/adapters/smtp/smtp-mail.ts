import { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Semaphore } from '../../chat/concurrency/semaphore.js';
import { Job } from '../../platform/jobs/job.js';
import { timeoutSignal } from '../../platform/jobs/timeout-signal.js';
import { withJitter } from '../../platform/retry/back-off.js';
import { hour, minute } from '../../platform/time/durations.js';
import type {
  Email,
  MailOutcome,
  MailService,
} from '../../features/messaging/notifications/email/mail-service.js';
import { dial, type Destination } from '../outbound-http/dial.js';
import { sendByBestWay } from '../outbound-http/ways.js';
import { AccessTokens } from './access-tokens.js';
import { mailProbe, rateLimited } from './mail-probe.js';
import type { SmtpSettings } from './smtp-settings.js';

/** Exchange Online takes three for each mailbox. */
const maxConnections = 3;
/** Milliseconds for which an email waits for a connection. */
const queueTimeout = 10_000;
/** Milliseconds. */
const connectTimeout = 10_000;
/** Exchange Online's response to a fourth connection. The other three can be those of other nodes. */
const busy = /^432[ -]4\.3\.2\b/;
/** A refusal by policy, such as "Relay access denied" (RFC 3463). */
const notPermitted = /^5\d\d[ -]5\.7\./;
/** Average milliseconds before each further attempt after that response. */
const busyPauses = [500, 1_000, 2_000];

export type TokenWatcher = { readonly onRenewed: () => void; readonly onError: (error: unknown) => void };

/** Sends letters through a mail server. Each has a connection of its own, because there are few. */
export class SmtpMail implements MailService {
  private readonly connections = new Semaphore(maxConnections);
  private readonly stopping = new AbortController();
  private readonly tokens: AccessTokens | undefined;

  /** `now`: milliseconds since 1970, for the header `Date`. `elapsed`: milliseconds of a monotonic clock. */
  constructor(
    private readonly settings: SmtpSettings,
    private readonly now: () => number = Date.now,
    elapsed: () => number = () => performance.now(),
  ) {
    const { oauth2, detour, savedTokens } = settings;
    this.tokens = oauth2 && new AccessTokens(oauth2, elapsed, this.stopping.signal, detour, savedTokens);
  }

  /** Uses the refresh token once a day until `close`, because it can expire on a node that sends nothing for months. */
  keepTokenAlive({ onRenewed, onError }: TokenWatcher): void {
    const { tokens } = this;
    if (!tokens || this.settings.oauth2?.refreshToken === undefined) return;
    const job = new Job({
      name: 'mail_token',
      observer: undefined,
      firstDelay: 10 * minute,
      interval: (failures) => (failures === 0 ? 24 * hour : hour),
      run: async () => {
        await tokens.get();
        onRenewed();
      },
      onError,
    });
    job.start();
    this.stopping.signal.addEventListener('abort', () => void job.close());
  }

  get digestsPerMinute(): number | undefined {
    return this.settings.digestsPerMinute;
  }

  async send(letter: Email, onReady?: () => Promise<void>): Promise<MailOutcome> {
    let outcome = await this.attempt(letter, onReady);
    // `onReady` must run once at most, so its caller does the repeating.
    for (const pause of onReady ? [] : busyPauses) {
      if (!busy.test(outcome.answer)) break;
      const { signal } = this.stopping;
      await sleep(withJitter(pause), undefined, { signal }).catch(() => undefined);
      outcome = await this.attempt(letter);
    }
    return outcome;
  }

  close(): void {
    this.stopping.abort();
  }

  private async attempt(letter: Email, onReady?: () => Promise<void>): Promise<MailOutcome> {
    const { host, port, tls, from, detour } = this.settings;
    const destination = { host, port, isMail: true, mail: { tls, from } };
    let wasReady = false;
    const onFirstReady = async (): Promise<void> => {
      if (onReady && wasReady) throw new Error('the email may have been sent already');
      wasReady = true;
      await onReady?.();
    };
    const send = async (): Promise<MailOutcome> =>
      sendByBestWay({
        destination,
        detour,
        probe: mailProbe(destination, destination.mail),
        signal: this.stopping.signal,
        send: async (turn, signal) => this.submit(letter, onFirstReady, { ...destination, turn }, signal),
        hasFailed,
        isLimited: ({ result, answer }) => result === 'down' && rateLimited.test(answer),
      });
    const wait = { most: queueTimeout, error: new Error('all connections to the mail server are in use') };
    try {
      return await this.connections.run(send, wait);
    } catch (error) {
      return { result: 'down', answer: (error as Error).message };
    }
  }

  private async submit(
    letter: Email,
    onReady: () => Promise<void>,
    destination: Destination,
    signal: AbortSignal,
  ): Promise<MailOutcome> {
    const { Sending } = await import('./sending.js');
    const { detour, patience = connectTimeout } = this.settings;
    const connecting = timeoutSignal(Math.min(patience, connectTimeout), signal);
    // Without a detour, the library connects.
    const socket =
      detour &&
      (await dial(destination, undefined, detour, connecting).catch(
        (error: unknown) => error as NodeJS.ErrnoException,
      ));
    if (signal.aborted) {
      if (socket instanceof Socket) socket.destroy();
      return { result: 'down', answer: 'this server is stopping' };
    }
    if (socket instanceof Error) return unreachable(socket);
    const sending = new Sending(this.settings, this.tokens, onReady, socket);
    signal.addEventListener('abort', () => sending.stop());
    return sending.run(letter, new Date(this.now()));
  }
}

/** Other delays that the server asks for may be greylisting, which another address would start over. */
function hasFailed({ result, answer }: MailOutcome): boolean {
  if (result === 'down') return !rateLimited.test(answer);
  return notPermitted.test(answer) || (result === 'later' && !/^\d{3}/.test(answer));
}

function unreachable({ name, message, syscall }: NodeJS.ErrnoException): MailOutcome {
  const answer = ['AbortError', 'TimeoutError'].includes(name)
    ? 'Connection timeout'
    : message || 'the connection failed';
  return { result: 'down', answer, problem: syscall === 'getaddrinfo' ? 'host' : 'connection' };
}
