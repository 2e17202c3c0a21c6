import { validateNewPassword } from '../../chat/auth/passwords/password-validation.js';
import { idOfCode, newSecretCode, parseSecretCode } from '../../chat/auth/secrets/secret-code.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import type { Time } from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { tables } from '../../chat/tables/tables.js';
import { resetLife } from '../../chat/tables/service-tables.js';
import type { ResetRecord } from '../../chat/tables/service-tables.js';
import { resetMakers } from '../../chat/service/orphaned-links.js';
import type { Actor } from '../../chat/service/staff.js';
import { isSuspended } from '../../chat/service/suspension.js';
import { readRow } from '../../chat/store-access/read-rows.js';
import type { AccountDecisions } from './account-decisions.js';
import { orderFor } from './account-orders.js';
import { readAccount } from './managed-accounts.js';
import { adminReasons } from './reasons.js';

/** A link for choosing a new password. */
export type ResetLink = { readonly username: string; readonly code: string; readonly expireTime: Time };

/** Lets people choose a new password through a link from an administrator. No e-mail is involved. */
export class PasswordResets {
  constructor(
    private readonly context: ChatContext,
    private readonly decisions: AccountDecisions,
  ) {}

  /**
   * Creates a link, which replaces an earlier one for the account. Throws the errors of `AccountDecisions.about`, or
   * ACCOUNT_DISABLED.
   */
  async create(actor: Actor, username: string): Promise<ResetLink> {
    const { code, id } = newSecretCode(this.context.random);
    let link: ResetLink | undefined;
    await this.decisions.about(actor, username, (tx, account) => {
      const { id: accountId, username: name, state, passwordHash } = account;
      if (state !== 'active')
        throw new ChatError(state === 'disabled' ? 'ACCOUNT_DISABLED' : 'ACCOUNT_NOT_FOUND');
      const expireTime = tx.now + (passwordHash === '' ? resetLife.first : resetLife.usual);
      const record = { secret: id, username: name, expireTime };
      tx.put(tables.reset.at(accountId), record);
      tx.log(actor, { action: 'account.reset-link', subjectId: accountId, subject: name });
      link = { username: name, code: `${accountId}.${code}`, expireTime };
      return undefined;
    });
    if (!link) throw new ChatError('ACCOUNT_NOT_FOUND');
    return link;
  }

  /** Says whose link it is, without using it. Throws RESET_ENDED. */
  async look(text: string): Promise<{ readonly username: string; readonly first: boolean }> {
    const { accountId, record } = await this.find(text);
    const { username } = record;
    const account = await readAccount(this.context.store, username);
    if (account?.id !== accountId || account.state !== 'active')
      throw new ChatError(adminReasons.RESET_ENDED);
    return { username, first: account.passwordHash === '' };
  }

  /**
   * Sets the password and ends all sessions. A link works once. Returns the username for the login. Throws
   * RESET_ENDED if the link was used, replaced or has expired.
   */
  async use(text: string, newPassword: string, address: string): Promise<string> {
    validateNewPassword(newPassword);
    // Check before the expensive hash.
    const { accountId, id, record } = await this.find(text);
    const { username } = record;
    const { hasher } = this.context;
    const passwordHash = await hasher.hash(newPassword);
    const place = tables.reset.at(accountId);
    await this.decisions.place(username, { reads: [place] }, (tx, account, [reset]) => {
      const isThere = account?.id === accountId && account.state === 'active';
      if (!isThere || !works(reset?.record, id, tx.now)) throw new ChatError(adminReasons.RESET_ENDED);
      tx.delete(place);
      const who = { actorId: accountId, actor: username, subjectId: accountId, subject: username };
      tx.log(undefined, { action: 'account.reset', ...who, address });
      return orderFor(account, { passwordHash, endSessions: true });
    });
    return username;
  }

  private async find(text: string) {
    const [, accountId = '', secret = ''] =
      /([A-Za-z0-9_-]{22})\.([A-Za-z0-9_-]{22})$/.exec(text.trim()) ?? [];
    const id = idOfCode(parseSecretCode(secret) ?? '');
    const { store, now } = this.context;
    const found = accountId === '' ? undefined : await readRow(store, tables.reset.at(accountId));
    if (!found || !works(found.record, id, now())) throw new ChatError(adminReasons.RESET_ENDED);
    const maker = (await resetMakers(store, now() - resetLife.first)).get(accountId) ?? '';
    if (maker !== '' && (await isSuspended(store, maker))) throw new ChatError(adminReasons.RESET_ENDED);
    return { accountId, id, record: found.record };
  }
}

function works(record: ResetRecord | undefined, id: string, time: Time): record is ResetRecord {
  return record?.secret === id && record.expireTime > time;
}
