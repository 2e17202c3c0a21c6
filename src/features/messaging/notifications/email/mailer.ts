import type { ChatContext } from '../../../../chat/context/chat-context.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { readSnapshot } from '../../../../chat/store-access/read-rows.js';
import { RowFollower } from '../../../../chat/tasks/row-follower.js';
import type { Background } from '../../../../chat/tasks/background.js';
import { loginOf, type MailServer } from '../../../../model/content/mail-server.js';
import { minute } from '../../../../platform/time/durations.js';
import type { Email, MailLogin, MailOptions, MailOutcome, MailService } from './mail-service.js';
import { mailTables, type MailSecretRecord } from './mail-tables.js';
import { mailReasons } from './reasons.js';

const places = [mailTables.server.at(), mailTables.serverPassword.at()] as const;
/** Exchange Online takes 30 emails a minute. The rest is the reserve. */
const defaultPerMinute = 25;

export type MailerOptions = {
  /** The mail server of the configuration file, which wins over the stored one. Default: none. */
  readonly mail?: MailOptions | undefined;
  /** Does no I/O. Default: the stored mail server is not used. */
  readonly openMailServer?: (login: MailLogin) => MailService;
  /** Called whenever the stored mail server turns out to have no refresh token, or not to exist. Never throws. */
  readonly forgetMailToken?: () => void;
  /** The addresses of the page, for links. Default: none. */
  readonly pages?: () => readonly string[];
};

type Rows = {
  readonly server: MailServer | undefined;
  readonly secret: MailSecretRecord | undefined;
};

/** `service`: undefined while the password is missing. */
type Stored = {
  readonly server: MailServer;
  readonly login: MailLogin;
  readonly service: MailService | undefined;
};

/** Sends email for every feature. Owners can change the mail server while the node runs, so callers ask each time. */
export class Mailer implements MailService, Background {
  readonly ignoresMessages = true;
  private stored: Stored | undefined;
  private readonly follower: RowFollower<Rows>;
  /** Of the last minute's emails, by the monotonic clock. */
  private sendTimes: number[] = [];

  constructor(
    private readonly context: Pick<ChatContext, 'store' | 'logger' | 'jobObserver' | 'elapsed'>,
    private readonly options: MailerOptions,
  ) {
    const read = async () => {
      const { rows, revision } = await readSnapshot(context.store, places);
      return { rows: { server: rows[0]?.record, secret: rows[1]?.record }, revision };
    };
    this.follower = new RowFollower<Rows>(context, {
      name: 'mail_server',
      subject: "the workspace's mail server",
      table: mailTables.server,
      read: options.openMailServer && !this.isInFile ? read : undefined,
      use: (rows) => this.use(rows),
    });
  }

  /** Whether a mail server is set up, as far as this node has heard. Requests use `check` or `require`. */
  get isAvailable(): boolean {
    return this.isInFile || this.stored !== undefined;
  }

  get isInFile(): boolean {
    return this.options.mail !== undefined;
  }

  get isPasswordMissing(): boolean {
    return this.stored !== undefined && this.stored.service === undefined;
  }

  /** The stored mail server, if it is in use, for alerts that are sent without the store. */
  get storedLogin(): MailLogin | undefined {
    return this.stored?.service && this.stored.login;
  }

  /** Invitations and emails about unread messages wait while this is true. All other emails count too, but never wait. */
  get isReserveOnly(): boolean {
    return this.recentSends().length >= (this.options.mail?.service.digestsPerMinute ?? defaultPerMinute);
  }

  async start(): Promise<void> {
    await this.follower.start();
  }

  readonly take: NonNullable<Background['take']> = (batch) => this.follower.take(batch);

  /** Like `isAvailable`, but also knows of a change that was just made through another node. */
  async check(): Promise<boolean> {
    await this.follower.refresh();
    return this.isAvailable;
  }

  /** Throws MAIL_OFF. */
  async require(): Promise<void> {
    if (!(await this.check())) throw new ChatError(mailReasons.MAIL_OFF);
  }

  /** URLs of the page on several servers, the best first; none: unknown. They never come from a request. */
  readonly pages = (): readonly string[] => {
    const own = (this.options.mail?.pages ?? this.options.pages)?.() ?? [];
    const page = this.stored?.server.page;
    if (page === undefined) return own;
    // If the owner has chosen one node, the others are its fallbacks. Behind a proxy, people can't reach them.
    const others = own.filter((one) => one.replace(/\/$/, '') !== page);
    return others.length < own.length ? [page, ...others] : [page];
  };

  /** The link to a route of the web app, such as `reset/CODE`. Undefined if the page's address is unknown. */
  link(route: string): string | undefined {
    const [page] = this.pages();
    return page === undefined ? undefined : `${page.replace(/\/$/, '')}/#/${route}`;
  }

  /** Never throws. Without a mail server, the result is 'down'. */
  async send(email: Email, onReady?: () => Promise<void>): Promise<MailOutcome> {
    const service = this.options.mail?.service ?? this.stored?.service;
    this.recentSends().push(this.context.elapsed());
    if (service) return service.send(email, onReady);
    return this.stored
      ? { result: 'down', answer: "the mail server's password is missing", problem: 'login' }
      : { result: 'down', answer: 'no mail server is set up' };
  }

  close(): void {
    this.follower.close();
    this.options.mail?.service.close();
    this.stored?.service?.close();
  }

  private recentSends(): number[] {
    const now = this.context.elapsed();
    this.sendTimes = this.sendTimes.filter((time) => now - time < minute);
    return this.sendTimes;
  }

  private use({ server, secret }: Rows): void {
    const before = this.stored;
    if (server) {
      const own = secret?.login === loginOf(server) ? secret : undefined;
      const login = loginWith(server, own);
      const isSame = JSON.stringify(login) === JSON.stringify(before?.login);
      const isComplete = server.user === '' || own !== undefined;
      const service = isSame
        ? before?.service
        : isComplete
          ? this.options.openMailServer?.(login)
          : undefined;
      this.stored = { server, login, service };
    } else this.stored = undefined;
    if (before?.service !== this.stored?.service) before?.service?.close();
    if (this.stored?.login.oauth2?.refreshToken === undefined) this.options.forgetMailToken?.();
  }
}

function loginWith(server: MailServer, secret: MailSecretRecord | undefined): MailLogin {
  const { host, port, tls, from, tokenUrl, clientId = '', scope } = server;
  const login = { host, port, tls, from, user: server.user || undefined };
  if (tokenUrl === undefined || !secret) return { ...login, password: secret?.password };
  const { password, refreshToken } = secret;
  const oauth2 = {
    tokenUrl,
    clientId,
    clientSecret: password || undefined,
    refreshToken,
    scope: scope === '' ? undefined : scope,
  };
  return { ...login, oauth2 };
}
