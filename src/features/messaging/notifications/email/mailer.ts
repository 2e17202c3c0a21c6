import type { ChatContext } from '../../../../chat/context/chat-context.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { readSnapshot } from '../../../../chat/store-access/read-rows.js';
import type { Background } from '../../../../chat/tasks/background.js';
import { loginOf } from '../../../../model/content/mail-server.js';
import type { MailServer } from '../../../../model/content/mail-server.js';
import { Job } from '../../../../platform/jobs/job.js';
import { backOffDelay } from '../../../../platform/retry/back-off.js';
import type { ChangeBatch } from '../../../../storage/kv/store.js';
import type { Email, MailLogin, MailOptions, MailOutcome, MailService } from './mail-service.js';
import { mailTables } from './mail-tables.js';
import { mailReasons } from './reasons.js';

const retryDelays = { first: 500, longest: 30_000 };

export type MailerOptions = {
  /** The mail server of the configuration file, which wins over the stored one. Default: none. */
  readonly mail?: MailOptions | undefined;
  /** Does no I/O. Default: the stored mail server is not used. */
  readonly openMailServer?: (login: MailLogin) => MailService;
  /** The addresses of the page, for links. Default: none. */
  readonly pages?: () => readonly string[];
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
  /** The store's revision that `stored` is from. */
  private revision = 0;
  private readonly job: Job;

  constructor(
    private readonly context: Pick<ChatContext, 'store' | 'logger' | 'jobObserver'>,
    private readonly options: MailerOptions,
  ) {
    this.job = new Job({
      name: 'mail_server',
      observer: context.jobObserver,
      interval: (failures) => (failures === 0 ? Infinity : backOffDelay(failures - 1, retryDelays)),
      run: async () => this.refresh(),
      onError: (err, failures) => {
        // An election makes a few attempts fail.
        if (failures === 5) context.logger.warn({ err }, "could not read the workspace's mail server");
      },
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

  get digestsPerMinute(): number | undefined {
    return this.options.mail?.service.digestsPerMinute;
  }

  /** Waits for the settings, so that the first page after a restart doesn't skip its emails. */
  async start(): Promise<void> {
    this.job.start();
    await this.refresh();
  }

  readonly take = (batch: ChangeBatch | undefined): void => {
    // A store that was restored can have a lower revision.
    if (!batch) this.revision = 0;
    if (!batch || batch.changes.some(({ key }) => mailTables.server.has(key))) this.job.wake();
  };

  /** Like `isAvailable`, but also knows of a change that was just made through another node. */
  async check(): Promise<boolean> {
    await this.refresh();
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
    if (service) return service.send(email, onReady);
    return this.stored
      ? { result: 'down', answer: "the mail server's password is missing", problem: 'login' }
      : { result: 'down', answer: 'no mail server is set up' };
  }

  close(): void {
    void this.job.close();
    this.revision = Infinity;
    this.options.mail?.service.close();
    this.stored?.service?.close();
  }

  private async refresh(): Promise<void> {
    const { openMailServer } = this.options;
    if (this.isInFile || !openMailServer) return;
    const places = [mailTables.server.at(), mailTables.serverPassword.at()] as const;
    const { rows, revision } = await readSnapshot(this.context.store, places);
    if (revision < this.revision) return;
    this.revision = revision;
    const [server, secret] = [rows[0]?.record, rows[1]?.record];
    const before = this.stored;
    if (server) {
      const { host, port, tls, from } = server;
      const user = server.user || undefined;
      const password = secret?.login === loginOf(server) ? secret.password : undefined;
      const login = { host, port, tls, from, user, password };
      const isSame = JSON.stringify(login) === JSON.stringify(before?.login);
      const isComplete = user === undefined || password !== undefined;
      const service = isSame ? before?.service : isComplete ? openMailServer(login) : undefined;
      this.stored = { server, login, service };
    } else this.stored = undefined;
    if (before?.service !== this.stored?.service) before?.service?.close();
  }
}
