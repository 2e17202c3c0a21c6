// Hands queued invitations to the outbox. The invitee's row has the state of the delivery, because admins see it there.
// Before each attempt, one commit stores the hash of a new code and moves the queue's row into the future. So if the node
// dies, another one sends the email again, and the links in both emails work.
import { newSecretCode } from '../../../chat/auth/secrets/secret-code.js';
import type { Core } from '../../../chat/chat-host.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import { readAccounts } from '../../../chat/people/account-lookup.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { read, readRow, readRowPages } from '../../../chat/store-access/read-rows.js';
import { deleteIfUnchanged, transact, tryTransact } from '../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import { day, hour, minute } from '../../../platform/time/durations.js';
import { retryDelay, ruleOf } from '../../messaging/notifications/outbox/kinds.js';
import type { Outbox } from '../../messaging/notifications/outbox/outbox.js';
import type { SetupStore } from '../../workspace/admin/setup-store.js';
import type { MailOutcome } from '../../messaging/notifications/email/mail-service.js';
import type { Mailer } from '../../messaging/notifications/email/mailer.js';
import { unusedAmong } from '../single-sign-on/identities/unused-accounts.js';
import { invitationEmail } from './invitation-email.js';
import {
  addressHash,
  deleteInvitee,
  isTrusted,
  putInvitee,
  readActiveStaff,
  withoutLinks,
  type InviteeRow,
} from './invitee-rows.js';
import { inviteeTables, type InviteeRecord } from './tables.js';
import { verifyAddress } from './verify-address.js';

const { invitee, inviteeQueue } = inviteeTables;

const interval = 5_000;
/** Days for which a link works, unless the workspace's limit is lower. */
const linkDays = 7;
/** Milliseconds after which an attempt without a result is repeated. */
const attemptTimeout = 5 * minute;
const maxSecrets = 10;
const maxFailureLength = 300;
/** Milliseconds for which an accepted invitation is kept, and an unanswered one to someone without an account. */
const keptFor = 30 * day;

type Dependencies = Pick<Core, 'context' | 'isMyTurn' | 'service' | 'settings'> & {
  readonly mailer: Mailer;
  readonly outbox: Outbox;
  readonly setup: SetupStore;
};

export class InvitationSender {
  readonly job: SingletonJob;
  readonly pruning: SingletonJob;
  /** Until when a mail server that is down is left alone, by the monotonic clock. */
  private pauseEnd = -Infinity;

  constructor(private readonly parts: Dependencies) {
    const onError = (err: unknown) =>
      parts.context.logger.warn({ err }, 'could not process invitations; will retry');
    this.job = new SingletonJob(parts, {
      name: 'invitations',
      interval,
      onError,
      run: async () => this.round(),
    });
    const run = async () => this.prune();
    this.pruning = new SingletonJob(parts, { name: 'invitation_pruning', interval: hour, onError, run });
  }

  /** Handles what is due, as far as the pace allows. */
  async round(): Promise<void> {
    const { store, now } = this.parts.context;
    while (!this.job.closed) {
      const [[due]] = await read(store, [inviteeQueue.startingWith().first(1)]);
      if (!due || due.parts[0] > now() || (await importUnfinished(store))) return;
      if (!(await this.handle(due))) return;
    }
  }

  /** Forgets the addresses of people who never answered, and of invitations that were accepted long ago. */
  async prune(): Promise<void> {
    const { context } = this.parts;
    const limit = confirmedTime(context) - keptFor;
    const isOld = ({ state, hasAccount, updateTime, expireTime, dueTime }: InviteeRecord) =>
      dueTime === 0 &&
      (state === 'accepted' ? updateTime < limit : !hasAccount && Math.max(updateTime, expireTime) < limit);
    for await (const page of readRowPages(context.store, invitee.range(), 100)) {
      const old = page.filter(({ record }) => isOld(record));
      if (old.length === 0) continue;
      await transact(context.store, async (tx) => {
        for (const row of await tx.read(old)) if (row && isOld(row.record)) deleteInvitee(tx, row);
        tx.useReserve();
      });
    }
  }

  /** Returns false if nothing more can be sent now. */
  private async handle(due: RowOf<typeof inviteeQueue>): Promise<boolean> {
    const { context, mailer } = this.parts;
    const [dueTime, id] = due.parts;
    const row = await readRow(context.store, invitee.at(id));
    if (row?.record.dueTime !== dueTime) await deleteIfUnchanged(context.store, due);
    else if (row.record.state === 'accepted') await verifyAddress(context, id);
    else if (mailer.isReserveOnly || context.elapsed() < this.pauseEnd) return false;
    else await this.attempt(row);
    return true;
  }

  private async attempt(row: InviteeRow): Promise<void> {
    const { context, mailer, outbox, settings, setup } = this.parts;
    const { store, now, random } = context;
    const [id] = row.parts;
    const { record } = row;
    const account = record.hasAccount ? (await readAccounts(store, [id]))[0]?.record : undefined;
    const isExpected =
      !record.hasAccount || (account !== undefined && (await unusedAmong(store, [account])).has(id));
    if (!isExpected || !isTrusted(await readActiveStaff(store), id, record)) {
      await this.replace(row, withoutLinks(record));
      return;
    }
    const [{ invitationDays }, { name: workspace = '' }] = await Promise.all([
      settings.current(),
      setup.info(),
    ]);
    const days = Math.min(linkDays, invitationDays);
    const { code, id: secret } = newSecretCode(random);
    const hasBegun = await this.replace(row, {
      secrets: [...record.secrets, secret].slice(-maxSecrets),
      attempts: record.attempts + 1,
      expireTime: now() + days * day,
      dueTime: now() + attemptTimeout,
    });
    if (!hasBegun) return;
    const link = mailer.link(`invitation/${addressHash(record.address)}.${code}`);
    const who = { name: account?.displayName ?? record.name, username: account?.username ?? '' };
    const outcome: MailOutcome =
      link === undefined
        ? { result: 'down', answer: 'this server has no web address to put in the link' }
        : await outbox.sendEmail('invitation', invitationEmail(record, { ...who, workspace, link, days }));
    await this.finish(id, secret, outcome);
  }

  private async finish(id: string, secret: string, { result, answer }: MailOutcome): Promise<void> {
    const failure = result === 'accepted' ? '' : answer.slice(0, maxFailureLength) || 'no response';
    const state = await this.parts.service.change({
      reads: [invitee.at(id)],
      apply: (tx, [row]) => {
        // It was accepted, revoked or resent meanwhile.
        if (row?.record.state !== 'queued' || row.record.secrets.at(-1) !== secret) return undefined;
        const { record } = row;
        const age = tx.now - record.updateTime;
        const delay = retryDelay(ruleOf('invitation', 'email'), record.attempts - 1, { age });
        if (result !== 'accepted' && result !== 'refused' && delay !== undefined) {
          putInvitee(tx, id, record, { ...record, failure, dueTime: tx.now + delay });
          return 'queued';
        }
        const next = result === 'accepted' ? 'sent' : 'failed';
        putInvitee(tx, id, record, { ...record, state: next, failure, updateTime: tx.now, dueTime: 0 });
        if (next === 'failed')
          tx.log(undefined, {
            action: 'invitation.fail',
            actor: 'Holdfast',
            subject: record.address,
            after: failure,
          });
        return next;
      },
    });
    // The other emails would fail in the same way.
    if (result === 'down' && state === 'queued') this.pauseEnd = this.parts.context.elapsed() + minute;
  }

  /** Returns false if the row has changed. */
  private async replace(row: InviteeRow, change: Partial<InviteeRecord>): Promise<boolean> {
    const result = await tryTransact(this.parts.context.store, (tx) => {
      tx.check(row, row);
      putInvitee(tx, row.parts[0], row.record, { ...row.record, ...change });
    });
    return result.ok;
  }
}
