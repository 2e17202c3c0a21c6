import { randomUUID } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Core } from '../../../chat/chat-host.js';
import { RateLimit } from '../../../chat/concurrency/rate-limit.js';
import type { Rate } from '../../../chat/concurrency/rate-limit.js';
import { Semaphore } from '../../../chat/concurrency/semaphore.js';
import type { Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { Actor } from '../../../chat/service/staff.js';
import { readRow, readRowPages } from '../../../chat/store-access/read-rows.js';
import { hasSchema } from '../../../chat/store-access/schema.js';
import type { Background } from '../../../chat/tasks/background.js';
import { DurableTimers } from '../../../chat/tasks/durable-timers.js';
import { withJitter } from '../../../platform/retry/back-off.js';
import { networkOf } from '../../../rpc/limits/client-address.js';
import { outsideRequest } from '../../../storage/kv/read-barrier.js';
import { readAccount } from '../../workspace/admin/managed-accounts.js';
import { mailAddress } from '../../messaging/notifications/email/mail-address.js';
import { mailTables } from '../../messaging/notifications/email/mail-tables.js';
import type { Mailer } from '../../messaging/notifications/email/mailer.js';
import type { EmailedLinks } from './emailed-links.js';
import { passwordResetReasons } from './reasons.js';
import type { ResetEmails } from './reset-emails.js';
import { passwordResetTables } from './tables.js';
import type { PendingEmail } from './tables.js';

const { setting, pendingEmail } = passwordResetTables;

/** On each node. A whole office can share an address. */
const perNetwork: Rate = { burst: 30, perMinute: 2 };
/** Requests on this node whose account has not been looked up yet. */
const maxWaiting = 1_000;
/** The text has to fit into a key. */
const maxTypedBytes = 640;
/** Average milliseconds before the work begins, so that it can't slow down the response. */
const workDelay = 100;
const pageSize = 500;
/** Milliseconds after which another node repeats unfinished work. If both send a link, both links work. */
const takeoverDelay = 60_000;

type Timer = [time: Time, ticket: string, ...PendingEmail];

type Dependencies = Pick<Core, 'context' | 'service' | 'isMyTurn'> & {
  readonly mailer: Mailer;
  readonly links: EmailedLinks;
  readonly emails: ResetEmails;
};

/**
 * Handles "Forgot your password?". Nothing before the response depends on the account, so neither the response nor its
 * time shows whether the account exists. Every request is stored first, so that it outlives its node.
 */
export class ResetRequests implements Background {
  readonly timers: DurableTimers<Timer>;
  private readonly networks: RateLimit;
  /** Finding an address reads all addresses, so a flood of requests must not do that in parallel. */
  private readonly lookups = new Semaphore(1);
  private waiting = 0;
  /** By ticket. */
  private readonly running = new Map<string, Promise<void>>();
  private readonly stopping = new AbortController();

  constructor(private readonly dependencies: Dependencies) {
    this.networks = new RateLimit(perNetwork, dependencies.context.now);
    setMaxListeners(0, this.stopping.signal);
    this.timers = new DurableTimers({
      ...{ context: dependencies.context, isMyTurn: dependencies.isMyTurn },
      ...{ name: 'reset_emails', table: pendingEmail },
      // Sending can take minutes, and deletes the timer itself.
      fire: (...timer) => {
        this.inBackground(timer);
        return Promise.resolve('later');
      },
    });
  }

  /** Whether this node has failed to send a reset email. */
  get isFailing(): boolean {
    return this.dependencies.emails.isFailing;
  }

  /** For everybody. */
  async state(): Promise<{ readonly enabled: boolean; readonly available: boolean }> {
    const { context, mailer } = this.dependencies;
    const enabled = (await readRow(context.store, setting.at()))?.record.enabled ?? true;
    const available =
      enabled && (await mailer.check()) && (await hasSchema(context.store, setting.sinceSchema));
    return { enabled, available };
  }

  /** Throws ADMINISTRATORS_ONLY or UPGRADE_UNFINISHED. */
  async setEnabled(actor: Actor, enabled: boolean): Promise<void> {
    await this.dependencies.service.change({
      reads: [setting.at()],
      apply: (tx, [row]) => {
        tx.staff.requireAdministrator(actor);
        if ((row?.record.enabled ?? true) === enabled) return;
        tx.put(setting.at(), { enabled });
        tx.log(actor, { action: enabled ? 'password-reset.on' : 'password-reset.off' });
      },
    });
  }

  /**
   * `typed`: a username or an email address. `address`: the client's. Throws RESET_ACCOUNT_INVALID, RESET_BY_EMAIL_OFF or
   * RESET_REQUESTS_TOO_MANY.
   */
  async request(typed: string, address: string): Promise<void> {
    const text = typed.trim().replace(/^@/, '').normalize();
    if (text === '' || Buffer.byteLength(text) > maxTypedBytes || /\p{Cc}/u.test(text))
      throw new ChatError(passwordResetReasons.RESET_ACCOUNT_INVALID);
    if (!(await this.state()).available) throw new ChatError(passwordResetReasons.RESET_BY_EMAIL_OFF);
    const network = networkOf(address);
    const retryDelay = this.waiting >= maxWaiting ? 60_000 : Math.ceil(this.networks.delay(network));
    if (retryDelay > 0) throw new ChatError(passwordResetReasons.RESET_REQUESTS_TOO_MANY, { retryDelay });
    this.networks.take(network);
    const timer = this.timerFor('link', text, address);
    await this.timers.set(...timer);
    this.inBackground(timer);
  }

  /** Tells the person that a link has changed their password. Returns at once. */
  announce(accountId: string, username: string): void {
    const timer = this.timerFor('notice', accountId, username);
    // The notice goes out even if it can't be stored, as during an upgrade.
    this.inBackground(timer, async () => this.timers.set(...timer).catch(() => undefined));
  }

  /** Resolves when the work that has begun is done. */
  async settled(): Promise<void> {
    await Promise.all(this.running.values());
  }

  async close(): Promise<void> {
    this.stopping.abort();
    await this.settled();
  }

  private async serve(text: string, address: string, signal: AbortSignal): Promise<void> {
    const { links, emails } = this.dependencies;
    let accountIds: readonly string[];
    this.waiting += 1;
    try {
      await sleep(withJitter(workDelay), undefined, { signal });
      accountIds = await this.lookups.run(async () => (signal.aborted ? [] : this.accountsOf(text)));
    } finally {
      this.waiting -= 1;
    }
    for (const accountId of accountIds) {
      const link = await links.create(accountId, address);
      if (link && !(await emails.sendLink(link, signal))) await links.withdraw(link);
    }
  }

  /** Several accounts can have the same address. */
  private async accountsOf(text: string): Promise<readonly string[]> {
    const { store } = this.dependencies.context;
    const wanted = mailAddress(text)?.toLowerCase();
    if (wanted === undefined) {
      const account = await readAccount(store, text);
      return account ? [account.id] : [];
    }
    const found: string[] = [];
    for await (const boxes of readRowPages(store, mailTables.box.range(), pageSize))
      for (const { parts, record } of boxes)
        if (record.address.toLowerCase() === wanted) found.push(parts[0]);
    return found;
  }

  private timerFor(...email: PendingEmail): Timer {
    return [Math.round(this.dependencies.context.now()) + takeoverDelay, randomUUID(), ...email];
  }

  /** After an error, the timer stays, and repeats the work. */
  private inBackground(timer: Timer, prepare?: () => Promise<void>): void {
    const { emails } = this.dependencies;
    const { signal } = this.stopping;
    const [, ticket, kind, subject, detail] = timer;
    if (this.running.has(ticket)) return;
    const done = outsideRequest(async () => {
      await prepare?.();
      await (kind === 'link'
        ? this.serve(subject, detail, signal)
        : emails.sendNotice(subject, detail, signal));
      if (!signal.aborted) await this.timers.cancel(...timer);
    }).catch((error: unknown) => {
      if (!signal.aborted) emails.noteFailure(String(error));
    });
    this.running.set(ticket, done);
    void done.then(() => this.running.delete(ticket));
  }
}
