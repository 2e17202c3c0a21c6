import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Core } from '../../../chat/chat-host.js';
import { RateLimit, type Rate } from '../../../chat/concurrency/rate-limit.js';
import { Semaphore } from '../../../chat/concurrency/semaphore.js';
import type { Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { Actor } from '../../../chat/service/staff.js';
import { readRow, readRowPages } from '../../../chat/store-access/read-rows.js';
import { DurableTimers } from '../../../chat/tasks/durable-timers.js';
import { withJitter } from '../../../platform/retry/back-off.js';
import { networkOf } from '../../../rpc/limits/client-address.js';
import type { Outbox } from '../../messaging/notifications/outbox/outbox.js';
import { readAccount } from '../../workspace/admin/managed-accounts.js';
import { mailAddress } from '../../messaging/notifications/email/mail-address.js';
import { mailTables } from '../../messaging/notifications/email/mail-tables.js';
import type { Mailer } from '../../messaging/notifications/email/mailer.js';
import { normalized } from '../../../platform/text/normalized.js';
import { passwordResetReasons } from './reasons.js';
import type { ResetEmails } from './reset-emails.js';
import { passwordResetTables, type PendingEmail } from './tables.js';

const { setting, pendingEmail } = passwordResetTables;

/** On each node. A whole office can share an address. */
const perNetwork: Rate = { burst: 30, perMinute: 2 };
/** On each node, because each request is stored and looked up. */
const overall: Rate = { burst: 1_000, perMinute: 120 };
/** The text has to fit into a key. */
const maxTypedBytes = 640;
/** Average milliseconds before the work begins, so that it can't slow down the response. */
const workDelay = 100;
const pageSize = 500;

type Timer = [time: Time, ticket: string, ...PendingEmail];

type Dependencies = Pick<Core, 'context' | 'service' | 'isMyTurn'> & {
  readonly mailer: Mailer;
  readonly outbox: Outbox;
  readonly emails: ResetEmails;
};

/**
 * Handles "Forgot your password?". Nothing before the response depends on the account, so neither the response nor its
 * time shows whether the account exists. Every request is stored first, so that it outlives its node.
 */
export class ResetRequests {
  readonly timers: DurableTimers<Timer>;
  private readonly networks: RateLimit;
  private readonly all: RateLimit;
  /** Finding an address reads all addresses, so a flood of requests must not do that in parallel. */
  private readonly lookups = new Semaphore(1);

  constructor(private readonly dependencies: Dependencies) {
    const { context, isMyTurn } = dependencies;
    this.networks = new RateLimit(perNetwork, context.now);
    this.all = new RateLimit(overall, context.now);
    this.timers = new DurableTimers({
      context,
      isMyTurn,
      name: 'reset_emails',
      table: pendingEmail,
      isPrompt: true,
      fire: (...timer) => Promise.resolve(async (end) => this.send(timer, end)),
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
    const available = enabled && (await mailer.check());
    return { enabled, available };
  }

  /** Throws ADMINISTRATORS_ONLY. */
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
    const text = normalized(typed.trim().replace(/^@/, ''));
    if (text === '' || Buffer.byteLength(text) > maxTypedBytes || /\p{Cc}/u.test(text))
      throw new ChatError(passwordResetReasons.RESET_ACCOUNT_INVALID);
    if (!(await this.state()).available) throw new ChatError(passwordResetReasons.RESET_BY_EMAIL_OFF);
    const network = networkOf(address);
    const retryDelay = Math.ceil(Math.max(this.all.delay(''), this.networks.delay(network)));
    if (retryDelay > 0) throw new ChatError(passwordResetReasons.RESET_REQUESTS_TOO_MANY, { retryDelay });
    this.networks.take(network);
    this.all.take('');
    await this.timers.set(...this.timerFor('link', text, address));
  }

  /** Tells the person that a link has changed their password. Never throws. */
  async announce(accountId: string, username: string): Promise<void> {
    const timer = this.timerFor('notice', accountId, username);
    // The notice goes out even if it can't be stored.
    await this.timers.set(...timer).catch(() => void this.send(timer));
  }

  /** `end`: deletes the timer. Undefined: there is none. */
  private async send([time, ticket, kind, subject, detail]: Timer, end?: () => Promise<void>): Promise<void> {
    const { outbox, emails } = this.dependencies;
    const findAccounts = async (): Promise<readonly string[]> => {
      await sleep(withJitter(workDelay));
      return this.lookups.run(async () => this.accountsOf(subject));
    };
    const email = kind === 'link' ? emails.link(findAccounts, detail) : emails.notice(subject, detail);
    const onEnd = async (): Promise<void> => {
      await email.onEnd?.();
      await end?.();
    };
    await outbox.add({ ...email, id: `reset ${ticket}`, time, isUnstored: !end, onEnd });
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
    return [Math.floor(this.dependencies.context.now()), randomUUID(), ...email];
  }
}
