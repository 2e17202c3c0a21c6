import { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Semaphore } from '../../chat/concurrency/semaphore.js';
import { Job } from '../../platform/jobs/job.js';
import { withJitter } from '../../platform/retry/back-off.js';
import { hour, minute } from '../../platform/time/durations.js';
import type {
  Email,
  MailOutcome,
  MailService,
} from '../../features/messaging/notifications/email/mail-service.js';
import { dial } from '../outbound-http/dial.js';
import { noteFailure } from '../outbound-http/ways.js';
import { AccessTokens } from './access-tokens.js';
import type { Sending } from './sending.js';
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
  private readonly running = new Set<Pick<Sending, 'stop'>>();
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
    const beginTime = performance.now();
    let outcome = await this.attempt(letter, onReady);
    // `onReady` must run once at most, so its caller does the repeating.
    for (const pause of onReady ? [] : busyPauses) {
      if (!busy.test(outcome.answer)) break;
      const { signal } = this.stopping;
      await sleep(withJitter(pause), undefined, { signal }).catch(() => undefined);
      outcome = await this.attempt(letter);
    }
    // Other delays may be greylisting, which another address would start over.
    if (outcome.result === 'down' || notPermitted.test(outcome.answer)) noteFailure(this.settings, beginTime);
    return outcome;
  }

  close(): void {
    this.stopping.abort();
    for (const one of this.running) one.stop();
  }

  /** Undefined without a detour. */
  private async connect(): Promise<Socket | undefined> {
    const { host, port, detour, patience = connectTimeout } = this.settings;
    if (!detour) return undefined;
    const ending = new AbortController();
    const end = (): void => ending.abort();
    const timer = setTimeout(end, Math.min(patience, connectTimeout));
    const pending = { stop: end };
    this.running.add(pending);
    try {
      this.stopping.signal.throwIfAborted();
      return await dial({ host, port, isMail: true }, undefined, detour, ending.signal);
    } finally {
      clearTimeout(timer);
      this.running.delete(pending);
    }
  }

  private async attempt(
    letter: Email,
    onReady: () => Promise<void> = async () => Promise.resolve(),
  ): Promise<MailOutcome> {
    const { Sending: LetterOnItsWay } = await import('./sending.js');
    const submit = async (): Promise<MailOutcome> => {
      const socket = await this.connect().catch((error: unknown) => error as NodeJS.ErrnoException);
      if (this.stopping.signal.aborted) {
        if (socket instanceof Socket) socket.destroy();
        return { result: 'down', answer: 'this server is stopping' };
      }
      if (socket instanceof Error) return unreachable(socket);
      const sending = new LetterOnItsWay(this.settings, this.tokens, onReady, socket);
      this.running.add(sending);
      return sending.run(letter, new Date(this.now())).finally(() => this.running.delete(sending));
    };
    const wait = { most: queueTimeout, error: new Error('all connections to the mail server are in use') };
    try {
      return await this.connections.run(submit, wait);
    } catch (error) {
      return { result: 'down', answer: (error as Error).message };
    }
  }
}

function unreachable({ name, message, syscall }: NodeJS.ErrnoException): MailOutcome {
  const answer = name === 'AbortError' ? 'Connection timeout' : message || 'the connection failed';
  return { result: 'down', answer, problem: syscall === 'getaddrinfo' ? 'host' : 'connection' };
}
