import { randomUUID } from 'node:crypto';
import type { Socket } from 'node:net';
import { hostname } from 'node:os';
import { Readable } from 'node:stream';
import { domainToASCII } from 'node:url';
import MailComposer from 'nodemailer/lib/mail-composer';
import { dnsCache } from 'nodemailer/lib/shared';
import SMTPConnection from 'nodemailer/lib/smtp-connection';
import XOAuth2 from 'nodemailer/lib/xoauth2';
import type {
  Email,
  MailOutcome,
  MailResult,
} from '../../features/messaging/notifications/email/mail-service.js';
import type { MailProblem } from '../../model/content/mail-server.js';
import type { AccessTokens } from './access-tokens.js';
import type { SmtpSettings } from './smtp-settings.js';

type Failure = Error & {
  readonly code?: string;
  readonly responseCode?: number;
  readonly response?: string;
  readonly command?: string;
  /** Of the error below. */
  readonly originalCode?: string;
};

/** Milliseconds that a server has to greet. People wait for it. */
const connecting = 10_000;
/** Milliseconds that a server has for its last answer when this node stops. */
const grace = 3_000;
/**
 * Answers that say that the recipient's mailbox does not exist (RFC 3463, RFC 7505). Servers also answer RCPT with what they
 * have against the sender or this machine, and that must not cost everybody their address.
 */
const noMailbox = /^5\d\d[ -]5\.(1\.(1|2|3|6|10)|2\.1)\b/;

// The library asks DNS even for this name, which must never lead to another machine: it may get a password without TLS.
dnsCache.set('localhost', { value: { addresses: ['127.0.0.1', '::1'] } });

/** One letter on its way to the mail server. Loads the library, which most servers never need. */
export class Sending {
  private readonly connection: SMTPConnection;
  private isReady = false;
  private onStop: (error: Error) => void = () => undefined;

  constructor(
    private readonly settings: SmtpSettings,
    private readonly tokens: AccessTokens | undefined,
    private readonly onReady: () => Promise<void>,
    /** Default: the library connects. */
    socket?: Socket,
  ) {
    const { host, port, tls, from, patience = 60_000 } = settings;
    const quick = Math.min(patience, connecting);
    this.connection = new SMTPConnection({
      name: ownName(senderOf(from).domain),
      host,
      port,
      secure: tls === 'tls',
      requireTLS: tls === 'starttls',
      ignoreTLS: tls === 'none',
      connectionTimeout: quick,
      greetingTimeout: quick,
      dnsTimeout: quick,
      socketTimeout: patience,
      socketCloseTimeout: 0,
      ...(socket && { connection: socket }),
    });
  }

  async run(letter: Email, date: Date): Promise<MailOutcome> {
    return this.session(async () => {
      const { envelope, message } = await this.compose(letter, date);
      return this.talk(envelope, message);
    });
  }

  /** Connects and logs in, but names no sender or recipient. */
  async verify(): Promise<MailOutcome> {
    return this.session(async () => {
      await this.open();
      return { result: 'accepted', answer: '' };
    });
  }

  private async session(work: () => Promise<MailOutcome>): Promise<MailOutcome> {
    const { connection } = this;
    const failed = new Promise<never>((_, reject) => {
      this.onStop = reject;
      connection.on('error', reject);
      connection.on('end', () => reject(new Error('the mail server closed the connection')));
    });
    failed.catch(() => undefined);
    try {
      return await Promise.race([work(), failed]);
    } catch (error) {
      return outcomeOf(error as Failure, this.isReady);
    } finally {
      connection.close();
    }
  }

  stop(): void {
    const end = () => this.onStop(new Error('this server is stopping'));
    if (this.isReady) setTimeout(end, grace).unref();
    else end();
  }

  private async compose({ to, subject, text, id = randomUUID(), stopLink }: Email, date: Date) {
    const { domain, ...from } = senderOf(this.settings.from);
    const node = new MailComposer({
      from,
      to: { name: '', address: to },
      subject,
      text,
      date,
      messageId: `<${id}@${domain}>`,
      // Answering machines do not answer it (RFC 3834).
      headers: {
        'Auto-Submitted': 'auto-generated',
        ...(stopLink !== undefined && {
          // On one line: a break after the colon makes the signatures of some relays invalid.
          'List-Unsubscribe': { prepared: true, value: `<${stopLink}>` },
          'List-Unsubscribe-Post': 'List-Unsubscribe=One-Click',
        }),
      },
      disableFileAccess: true,
      disableUrlAccess: true,
    }).compile();
    return { envelope: node.getEnvelope(), message: await node.build() };
  }

  private async talk(envelope: { from?: string | false; to?: string[] }, message: Buffer) {
    const { connection } = this;
    await this.open();
    return new Promise<MailOutcome>((resolve, reject) => {
      connection.send({ ...envelope, size: message.length }, this.body(message), (error, info) => {
        if (error) reject(error);
        else resolve({ result: 'accepted', answer: info.response });
      });
    });
  }

  private async open(): Promise<void> {
    const { connection, settings } = this;
    await step((done) => connection.connect(done));
    if (settings.user !== undefined) await this.logIn(settings.user);
  }

  private async logIn(user: string): Promise<void> {
    const { connection, settings, tokens } = this;
    if (!tokens) return step((done) => connection.login({ user, pass: settings.password ?? '' }, done));
    const present = async (accessToken: string): Promise<void> =>
      step((done) => connection.login({ user, oauth2: new XOAuth2({ user, accessToken }) }, done));
    const token = await tokens.get();
    return present(token).catch(async (error: unknown) => {
      if ((error as Failure).responseCode !== 535) throw error;
      // A token can be revoked before it expires.
      await present(await tokens.get(token));
    });
  }

  /** It is read once the server waits for the text. */
  private body(message: Buffer): Readable {
    const { onReady } = this;
    const begin = () => {
      this.isReady = true;
    };
    const parts = async function* () {
      begin();
      await onReady();
      yield message;
    };
    return Readable.from(parts(), { objectMode: false });
  }
}

async function step(act: (done: (error?: Error | null) => void) => void): Promise<void> {
  return new Promise((resolve, reject) => {
    act((error) => (error ? reject(error) : resolve()));
  });
}

/** The library would read a text as a list, and take a comma or a colon in the name for the end of an entry. */
function senderOf(from: string) {
  const [, name = '', address = from] = /^([^<>]*)<([^<>]+)>$/.exec(from) ?? [];
  const domain = domainToASCII(address.slice(address.lastIndexOf('@') + 1).trim());
  return { name: name.trim(), address: address.trim(), domain };
}

/**
 * The name for EHLO. On machines without a full name, such as containers, the library says [127.0.0.1], which Google's
 * relay and strict servers refuse.
 */
function ownName(domain: string): string {
  const name = hostname();
  return name.includes('.') && !name.startsWith('localhost.') ? name : domain;
}

/** `isReady`: the server had accepted sender and recipient. */
function outcomeOf(error: Failure, isReady: boolean): MailOutcome {
  const { responseCode = 0, response, message, command, originalCode } = error;
  // Owners choose the address, and must not read what other services on this network say.
  if (response !== undefined && !/^[2-5]\d\d([ -]|$)/.test(response) && command === 'CONN' && !isReady)
    return { result: 'down', answer: 'the server on this port is not a mail server', problem: 'connection' };
  const why =
    originalCode === 'ERR_SSL_WRONG_VERSION_NUMBER'
      ? 'the mail server does not use TLS on this port; check tls and port'
      : message;
  const result = resultOf(responseCode, response ?? '', command, isReady);
  const problem = isReady ? undefined : problemOf(error);
  return { result, answer: response ?? why, ...(problem && { problem }) };
}

function problemOf({ code, command, responseCode, originalCode = '' }: Failure): MailProblem | undefined {
  if (/CERT|UNABLE_TO_VERIFY/.test(originalCode)) return 'certificate';
  if (code === 'ETLS' || originalCode.startsWith('ERR_SSL_')) return 'tls';
  if (code === 'EDNS') return 'host';
  if (code === 'EAUTH' || responseCode === 530) return 'login';
  if (command === 'MAIL FROM') return 'sender';
  if (command === 'RCPT TO') return 'recipient';
  return command === 'CONN' && responseCode === undefined ? 'connection' : undefined;
}

function resultOf(code: number, response: string, command: string | undefined, isReady: boolean): MailResult {
  // The server is closing or busy, whatever the email is. Exchange Online can say so after the text.
  if (code === 421 || code === 432) return 'down';
  if (isReady || command === 'DATA') return 'later';
  if (command !== 'RCPT TO') return 'down';
  return noMailbox.test(response) ? 'refused' : 'later';
}
