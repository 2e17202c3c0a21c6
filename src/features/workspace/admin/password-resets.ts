import { validateNewPassword } from '../../../chat/auth/passwords/password-validation.js';
import { idOfCode, newSecretCode, parseSecretCode } from '../../../chat/auth/secrets/secret-code.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { tables } from '../../../chat/tables/tables.js';
import { resetLife, type ResetRecord } from '../../../chat/tables/service-tables.js';
import { resetMakers } from '../../../chat/service/orphaned-links.js';
import type { RowRefs } from '../../../chat/service/service-store.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import type { Actor } from '../../../chat/service/staff.js';
import { isSuspended } from '../../../chat/service/suspension.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { isBot } from '../../../model/bots.js';
import type { AccountDecisions } from './account-decisions.js';
import { orderFor } from './account-orders.js';
import { readAccount } from './managed-accounts.js';
import { adminReasons } from './reasons.js';

/** A link for choosing a new password. */
export type ResetLink = { readonly username: string; readonly code: string; readonly expireTime: Time };

/** A link that works now. Using it deletes the row at `place`. */
export type FoundLink = {
  readonly username: string;
  /** In the service's partition. */
  readonly place: RowRefs[number];
  /** Asked again in the commit that uses the link. `record`: the one at `place`. */
  readonly works: (record: unknown, account: AccountRecord, now: Time) => boolean;
};

/** Keeps links that no administrator has created. */
export interface ResetLinkSource {
  /** `id`: the hash of the link's code. */
  find(accountId: string, id: string): Promise<FoundLink | undefined>;
}

type ResetListener = (accountId: string, username: string) => Promise<void>;

/** Lets people choose a new password through a link, from an administrator or from another source. */
export class PasswordResets {
  private readonly sources: ResetLinkSource[] = [
    { find: async (accountId, id) => this.findOwn(accountId, id) },
  ];
  private readonly listeners: ResetListener[] = [];

  constructor(
    private readonly context: ChatContext,
    private readonly decisions: AccountDecisions,
  ) {}

  addSource(source: ResetLinkSource): void {
    this.sources.push(source);
  }

  /** `listener`: called when a link has replaced a password. Must not throw. */
  onReset(listener: ResetListener): void {
    this.listeners.push(listener);
  }

  /**
   * Creates a link, which replaces an earlier one for the account. Throws the errors of `AccountDecisions.about`,
   * ACCOUNT_DISABLED or BOT_HAS_NO_PASSWORD.
   */
  async create(actor: Actor, username: string): Promise<ResetLink> {
    const { code, id } = newSecretCode(this.context.random);
    let link: ResetLink | undefined;
    await this.decisions.about(actor, username, (tx, account) => {
      const { id: accountId, username: name, state, passwordHash } = account;
      if (state !== 'active')
        throw new ChatError(state === 'disabled' ? 'ACCOUNT_DISABLED' : 'ACCOUNT_NOT_FOUND');
      // A session from a password would have none of a token's limits.
      if (isBot(name)) throw new ChatError('BOT_HAS_NO_PASSWORD');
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
    const { accountId, username } = await this.find(text);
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
    await this.find(text);
    const passwordHash = await this.context.hasher.hash(newPassword);
    const { accountId, username, place, works } = await this.find(text);
    const reads = [place, tables.reset.at(accountId)] as const;
    const old = { passwordHash: '' };
    await this.decisions.place(username, { reads }, (tx, account, [link, fromAdmin]) => {
      const isThere = account?.id === accountId && account.state === 'active';
      if (!isThere || !link || !works(link.record, account, tx.now))
        throw new ChatError(adminReasons.RESET_ENDED);
      tx.delete(place);
      if (fromAdmin && place.table !== tables.reset) tx.delete(fromAdmin);
      old.passwordHash = account.passwordHash;
      const who = { actorId: accountId, actor: username, subjectId: accountId, subject: username };
      tx.log(undefined, { action: 'account.reset', ...who, address });
      return orderFor(account, { passwordHash, endSessions: true });
    });
    if (old.passwordHash !== '') for (const listener of this.listeners) await listener(accountId, username);
    return username;
  }

  private async find(text: string) {
    const [, accountId = '', secret = ''] =
      /([A-Za-z0-9_-]{22})\.([A-Za-z0-9_-]{22})$/.exec(text.trim()) ?? [];
    const id = idOfCode(parseSecretCode(secret) ?? '');
    for (const source of accountId === '' ? [] : this.sources) {
      const found = await source.find(accountId, id);
      if (found) return { accountId, ...found };
    }
    throw new ChatError(adminReasons.RESET_ENDED);
  }

  private async findOwn(accountId: string, id: string): Promise<FoundLink | undefined> {
    const { store, now } = this.context;
    const place = tables.reset.at(accountId);
    const found = await readRow(store, place);
    if (!found || !isValid(found.record, id, now())) return undefined;
    const maker = (await resetMakers(store, now() - resetLife.first)).get(accountId) ?? '';
    if (maker !== '' && (await isSuspended(store, maker))) return undefined;
    const { username } = found.record;
    return { username, place, works: (record, _, time) => isValid(record as ResetRecord, id, time) };
  }
}

function isValid(record: ResetRecord, id: string, time: Time): boolean {
  return record.secret === id && record.expireTime > time;
}
