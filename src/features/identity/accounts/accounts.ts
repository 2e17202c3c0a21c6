import { isBot } from '../../../model/bots.js';
import type { AccountDecisions } from '../../workspace/admin/account-decisions.js';
import { noOrder } from '../../workspace/admin/account-orders.js';
import type { ServiceInvitations } from '../../workspace/admin/service-invitations.js';
import { validateNewPassword, validatePassword } from '../../../chat/auth/passwords/password-validation.js';
import type { Core } from '../../../chat/chat-host.js';
import { newAccountId } from '../../../chat/context/ids.js';
import type { Account, Caller, Page, PageRequest } from '../../../chat/context/types.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { namePosition, scanNames } from '../../../chat/pagination/name-scan.js';
import { Pagination } from '../../../chat/pagination/pagination.js';
import { parseWildcard, type Wildcard } from '../../../chat/pagination/wildcard.js';
import {
  accountView,
  callerAccount,
  findAccount,
  seenBy,
  type Reader,
  type AccountRow,
} from '../../../chat/people/account-lookup.js';
import { foldUsername, validateAnyName, validateUsername } from '../../../chat/people/username.js';
import { tables } from '../../../chat/tables/tables.js';
import { LegalHoldList } from '../../../chat/service/legal-hold-list.js';
import type { PasswordRule } from '../single-sign-on/identities/password-rule.js';
import { importedSince, requireWhole, unfinished } from '../../../chat/store-access/import-state.js';
import { read } from '../../../chat/store-access/read-rows.js';
import {
  deleteIfUnchanged,
  deleteRows,
  tryTransact,
  type Transaction,
} from '../../../chat/store-access/transaction.js';
import { taskRecord } from '../../../chat/tasks/unfinished-tasks.js';
import type { Administration } from '../../workspace/admin/administration.js';
import { insertAccount } from '../../workspace/admin/insert-account.js';
import { adminReasons } from '../../workspace/admin/reasons.js';
import { adminTables } from '../../workspace/admin/tables.js';
import { accountReasons } from './reasons.js';
import type { TaskSteps } from './task-steps.js';

type Parts = Pick<Core, 'context' | 'sessions' | 'tasks' | 'guard' | 'scans' | 'settings'> & {
  readonly steps: TaskSteps;
  readonly administration: Administration;
  readonly decisions: AccountDecisions;
  readonly invitations: ServiceInvitations;
  readonly passwordRule: PasswordRule;
};

type SignUp = {
  readonly username: string;
  readonly password: string;
  /** An invitation code, or a link that ends with one. Needed where accounts are not open to everybody. */
  readonly invitation?: string;
  /** IP address of the caller, for the audit log. */
  readonly address?: string;
  /** As in `RequestContext`. Default: true, for a caller within the server's process. */
  readonly isLocal?: boolean;
};

/** What people do with their own accounts, and how they find those of others. */
export class Accounts {
  constructor(private readonly parts: Parts) {}

  async create(request: SignUp): Promise<Account> {
    const { username, password, invitation = '', address = '', isLocal = true } = request;
    validateUsername(username);
    const { store, hasher, now, random } = this.parts.context;
    const folded = foldUsername(username);
    this.parts.passwordRule.requireForNew((await this.parts.invitations.look(invitation))?.role ?? 'member');
    if (invitation !== '') {
      validateNewPassword(password);
      return this.parts.invitations.join(invitation, { username, password, address });
    }
    // Check before the expensive hash. The commit below decides.
    const place = tables.account.at(folded);
    const [registration, [holder, setup]] = await Promise.all([
      this.parts.settings.registrationFor(isLocal),
      read(store, [place, adminTables.setup.at()]),
    ]);
    if (registration === 'invited') throw new ChatError(adminReasons.REGISTRATION_INVITED);
    if (registration === 'closed') throw new ChatError(adminReasons.REGISTRATION_CLOSED);
    if (holder) throw new ChatError(adminReasons.USERNAME_TAKEN);
    // Check the password after the name: people can see for themselves that a password is short, but not that
    // a name is taken.
    validateNewPassword(password);
    const passwordHash = await hasher.hash(password);
    if (setup?.record.defaultGroups.length) return this.createByOrder(username, passwordHash);
    const imported = await requireWhole(store);
    const account = { id: newAccountId(random), username, createTime: now() };
    const created = await insertAccount(store, { ...account, passwordHash });
    const removeProfile = async () => deleteRows(store, [tables.profile.at(account.id)]);
    if (!created.ok) {
      await removeProfile();
      throw new ChatError(adminReasons.USERNAME_TAKEN);
    }
    try {
      // An import writes its marker and then checks that the store is empty. This code writes the account and
      // then checks for the marker. So at least one of them notices the other, without a commit across both
      // partitions.
      if (!(await importedSince(store, imported))) return account;
      await deleteIfUnchanged(store, { key: place.key, revision: created.revision });
      await removeProfile();
    } catch (cause) {
      // The account may still exist.
      throw new ChatError('OUTCOME_UNKNOWN', { cause });
    }
    throw unfinished();
  }

  /** A stored order ensures that the account joins its groups even if this node crashes. */
  private async createByOrder(username: string, passwordHash: string): Promise<Account> {
    const id = newAccountId(this.parts.context.random);
    const createTime = this.parts.context.now();
    await this.parts.decisions.place(username, { adds: true }, (_, account) => {
      if (account) throw new ChatError(adminReasons.USERNAME_TAKEN);
      return {
        ...noOrder,
        kind: 'create',
        accountId: id,
        username,
        createTime,
        passwordHash,
        role: 'member',
      };
    });
    return { id, username, createTime };
  }

  async get(username: string, reader?: Reader): Promise<Account> {
    validateAnyName(username);
    const found = await findAccount(this.parts.context.store, foldUsername(username));
    if (!found) throw new ChatError('ACCOUNT_NOT_FOUND');
    return accountView(seenBy(reader, found.record), this.parts.context.now());
  }

  async list(request: PageRequest & { pattern: string }): Promise<Page<Account>> {
    const wildcard = parseWildcard(request.pattern);
    const pagination = new Pagination(['accounts', request.pattern.toLowerCase()], request, namePosition);
    if (wildcard.nothing) return { items: [], nextPageToken: '' };
    if (wildcard.literal) {
      const found = await findAccount(this.parts.context.store, wildcard.prefix);
      return {
        items:
          found && wildcard.matches(wildcard.prefix)
            ? [accountView(found.record, this.parts.context.now())]
            : [],
        nextPageToken: '',
      };
    }
    if (wildcard.prefixOnly) return this.scan(wildcard, pagination);
    return this.parts.scans.run(async () => this.scan(wildcard, pagination));
  }

  private async scan(
    wildcard: Wildcard,
    pagination: Pagination<typeof namePosition>,
  ): Promise<Page<Account>> {
    const show = async (rows: readonly AccountRow[]) =>
      Promise.resolve(
        rows.map(({ record }) => {
          return record.state === 'active' && !isBot(record.username)
            ? accountView(record, this.parts.context.now())
            : undefined;
        }),
      );
    return scanNames({
      store: this.parts.context.store,
      wildcard,
      pagination,
      at: (name) => tables.account.at(name),
      show,
    });
  }

  async changePassword(caller: Caller, request: { oldPassword: string; newPassword: string }): Promise<void> {
    validatePassword(request.oldPassword);
    validateNewPassword(request.newPassword);
    const { store, hasher } = this.parts.context;
    const { accountId } = caller;
    // Finish a task that failed halfway, because it would block this one.
    await this.parts.tasks.resume(accountId);
    const { folded, account } = await callerAccount(store, accountId);
    await this.requireOwner(caller, folded, account.record.passwordHash, request.oldPassword);
    const passwordHash = await hasher.hash(request.newPassword);
    const keepSession = caller.sessionId;
    const record = taskRecord({ kind: 'endSessions', folded, keepSession, passwordHash });
    const planned = await this.parts.tasks.plan(accountId, record, null);
    // Another task on this account is running: a password change or its deletion.
    if (!planned.ok) throw new ChatError('CONTENDED');
    const changed = await this.parts.tasks.carryOut(accountId, async () => {
      const result = await tryTransact(store, (tx) => {
        putPassword(tx, account, passwordHash);
        tx.useReserve();
      });
      await this.parts.steps.run(accountId, { record, revision: planned.revision });
      return result.ok;
    });
    if (!changed) throw new ChatError('CONTENDED');
  }

  /**
   * For somebody who signs in through a provider. Other sessions stay. Throws PASSWORD_EXISTS, PASSWORDS_OFF or an error about
   * the password.
   */
  async setFirstPassword(caller: Caller, password: string): Promise<void> {
    validateNewPassword(password);
    const { accountId } = caller;
    const { store, hasher } = this.parts.context;
    await this.parts.sessions.secondFactor.requireProof(caller);
    await this.parts.passwordRule.require(accountId);
    const { account } = await callerAccount(store, accountId);
    if (account.record.passwordHash !== '') throw new ChatError(accountReasons.PASSWORD_EXISTS);
    const passwordHash = await hasher.hash(password);
    const result = await tryTransact(store, (tx) => putPassword(tx, account, passwordHash));
    if (!result.ok) throw new ChatError('CONTENDED');
  }

  /** `passkey`: an answer with which the caller could log in. Throws PASSKEY_REFUSED. */
  async removePassword(caller: Caller, passkey: string): Promise<void> {
    const { store } = this.parts.context;
    // A key without a PIN is a second factor only: without a password, its owner would be locked out.
    await this.parts.sessions.secondFactor.provePasskeyAlone(caller, passkey);
    const { account } = await callerAccount(store, caller.accountId);
    const result = await tryTransact(store, (tx) => putPassword(tx, account, ''));
    if (!result.ok) throw new ChatError('CONTENDED');
  }

  async delete(caller: Caller, { password }: { password: string }): Promise<void> {
    const { store } = this.parts.context;
    const { accountId } = caller;
    // An earlier call with the right password was interrupted. The half-deleted account can no longer verify
    // a password.
    if ((await this.parts.tasks.resume(accountId)) === 'delete') return;
    const { folded, account } = await callerAccount(store, accountId);
    const { passwordHash } = account.record;
    // Whoever signs in through a provider or a directory has none to give.
    if (passwordHash === '' && password === '') await this.parts.sessions.secondFactor.requireProof(caller);
    else await this.requireOwner(caller, folded, passwordHash, password);
    await LegalHoldList.requireFree(store, accountId);
    const resigned = await this.parts.administration.resign(accountId);
    const remove = async () => this.parts.tasks.delete(accountId, folded);
    await (resigned ? afterCommit(remove) : remove());
    this.parts.sessions.forget();
    // The account may have received a role in the meantime.
    await afterCommit(async () => this.parts.administration.resign(accountId, { force: true }));
  }

  /** Limits password guessing by people who have a stolen session. With a second factor, the password is not enough. */
  private async requireOwner(
    caller: Caller,
    folded: string,
    passwordHash: string,
    password: string,
  ): Promise<void> {
    validatePassword(password);
    const { accountId, sessionId } = caller;
    const { secondFactor } = this.parts.sessions;
    if (await secondFactor.isOn(accountId)) await secondFactor.requireProof(caller);
    const from = { accountId, folded, origin: `session ${sessionId}`, own: true };
    const right = await this.parts.guard.compare(from, async () =>
      this.parts.context.hasher.verify(passwordHash, password),
    );
    if (!right) throw new ChatError('PASSWORD_WRONG');
  }
}

/** The commit fails if the account has changed since it was read. It erases the old password's hash. */
function putPassword(tx: Transaction, account: AccountRow, passwordHash: string): void {
  const { record } = account;
  tx.replace(account, { ...record, passwordHash }, { erase: record.passwordHash !== '' });
}
