import { createHash } from 'node:crypto';
import { newSecretCode } from '../../../chat/auth/secrets/secret-code.js';
import type { Core } from '../../../chat/chat-host.js';
import { delayOf, dueAfter, type Rate } from '../../../chat/concurrency/rate-limit.js';
import type { Time } from '../../../chat/context/types.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { deleteRows } from '../../../chat/store-access/transaction.js';
import { resetLife } from '../../../chat/tables/service-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { isBot } from '../../../model/bots.js';
import { readAccount } from '../../workspace/admin/managed-accounts.js';
import type { FoundLink, ResetLinkSource } from '../../workspace/admin/password-resets.js';
import { mailTables, type MailBoxRecord } from '../../messaging/notifications/email/mail-tables.js';
import { findGrant } from '../single-sign-on/break-glass/break-glass-grants.js';
import type { PasswordRule } from '../single-sign-on/identities/password-rule.js';
import { passwordResetTables, type EmailedLinksRecord } from './tables.js';

const { emailedLinks, setting } = passwordResetTables;

/**
 * Three links at once, and then one for each link's lifetime. So if a stranger has used up the limit, the mailbox still
 * holds a link that works.
 */
const perAccount: Rate = { burst: 3, perMinute: 60_000 / resetLife.usual };

export type EmailedLink = {
  readonly accountId: string;
  readonly username: string;
  readonly box: MailBoxRecord;
  readonly code: string;
  /** The hash of the code. */
  readonly id: string;
};

type Dependencies = Pick<Core, 'context' | 'service'> & { readonly passwordRule: PasswordRule };

/** Stores the reset links that people request for themselves. They never replace a link from an admin. */
export class EmailedLinks implements ResetLinkSource {
  constructor(private readonly dependencies: Dependencies) {}

  /** Undefined if the account may not have a link, or has had too many. `address`: the client's, for the audit log. */
  async create(accountId: string, address: string): Promise<EmailedLink | undefined> {
    const { context, service } = this.dependencies;
    const subject = await this.eligible(accountId);
    if (!subject) return undefined;
    const { username, box, binding } = subject;
    const { code, id } = newSecretCode(context.random);
    const place = emailedLinks.at(accountId);
    return service.change({
      reads: [place],
      apply: (tx, [row]) => {
        const old = row?.record.binding === binding ? row.record : undefined;
        if (delayOf(perAccount, old?.due ?? 0, tx.now) > 0) return undefined;
        const links = [...validLinks(old, tx.now), { id, expireTime: tx.now + resetLife.usual }];
        tx.put(place, { binding, ...columnsOf(links), due: dueAfter(perAccount, old?.due ?? 0, tx.now) });
        tx.log(undefined, {
          action: 'account.reset-request',
          subjectId: accountId,
          subject: username,
          address,
        });
        return { accountId, username, box, code: `${accountId}.${code}`, id };
      },
    });
  }

  /** For a link that could not be sent. It no longer counts against the account's limit. */
  async withdraw({ accountId, id }: EmailedLink): Promise<void> {
    await this.dependencies.service.change({
      reads: [emailedLinks.at(accountId)],
      apply: (tx, [row]) => {
        if (!row?.record.secrets.includes(id)) return;
        const links = validLinks(row.record, tx.now).filter((link) => link.id !== id);
        tx.put(row, { ...row.record, ...columnsOf(links), due: row.record.due - resetLife.usual });
      },
    });
  }

  async endAll(accountId: string): Promise<void> {
    const { store } = this.dependencies.context;
    const row = await readRow(store, emailedLinks.at(accountId));
    if (row) await deleteRows(store, [row]);
  }

  async find(accountId: string, id: string): Promise<FoundLink | undefined> {
    const { store, now } = this.dependencies.context;
    const place = emailedLinks.at(accountId);
    const isValid = (record: EmailedLinksRecord | undefined, time: Time): boolean =>
      validLinks(record, time).some((link) => link.id === id);
    const record = (await readRow(store, place))?.record;
    const subject = isValid(record, now()) ? await this.eligible(accountId) : undefined;
    if (!subject || subject.binding !== record?.binding) return undefined;
    return {
      username: subject.username,
      place,
      works: (current, account, time) =>
        account.passwordHash === subject.passwordHash && isValid(current as EmailedLinksRecord, time),
    };
  }

  /** Undefined unless the person signs in with a password of their own, and has a verified address. */
  private async eligible(accountId: string) {
    const { context, passwordRule } = this.dependencies;
    const { store } = context;
    const [profile, box, rule, server] = await read(store, [
      tables.profile.at(accountId),
      mailTables.box.at(accountId),
      setting.at(),
      mailTables.server.at(),
    ]);
    if (rule?.record.enabled === false || !profile || !box?.record.address || box.record.isUnproven)
      return undefined;
    const account = await readAccount(store, profile.record.username);
    if (account?.id !== accountId || account.state !== 'active') return undefined;
    const { username, passwordHash } = account;
    if (passwordHash === '' || isBot(username)) return undefined;
    if (!(await passwordRule.permits(accountId)) || (await findGrant(store, accountId))) return undefined;
    // A box gets a new secret with each address. The operator of a former mail server may have read the links.
    const facts = [passwordHash, box.record.address, box.record.secret, rule?.revision, server?.revision];
    const binding = createHash('sha256').update(JSON.stringify(facts)).digest('base64url');
    return { username, passwordHash, box: box.record, binding };
  }
}

type Link = { readonly id: string; readonly expireTime: Time };

function validLinks(record: EmailedLinksRecord | undefined, now: Time): Link[] {
  const links = record?.secrets.map((id, i) => ({ id, expireTime: record.expireTimes[i] ?? 0 })) ?? [];
  return links.filter(({ expireTime }) => expireTime > now);
}

function columnsOf(links: readonly Link[]) {
  return { secrets: links.map(({ id }) => id), expireTimes: links.map(({ expireTime }) => expireTime) };
}
