import { isBot } from '../../model/bots.js';
import type { Entry } from '../../storage/kv/store.js';
import type { AccountDecisions } from '../admin/account-decisions.js';
import { noOrder } from '../admin/account-orders.js';
import type { AdminStore } from '../admin/admin-store.js';
import { requireOpen } from '../admin/service-invitations.js';
import type { ServiceInvitations } from '../admin/service-invitations.js';
import type { LoginGuard } from '../../chat/auth/passwords/login-guard.js';
import { validateNewPassword, validatePassword } from '../../chat/auth/passwords/password-validation.js';
import type { SessionStore } from '../../chat/auth/sessions/session-store.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { newAccountId } from '../../chat/context/ids.js';
import type { Account, Caller, Page, PageRequest } from '../../chat/context/types.js';
import { afterCommit } from '../../chat/errors/after-commit.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { namePosition, scanNames } from '../../chat/paging/name-scan.js';
import { Paging } from '../../chat/paging/paging.js';
import type { ScanLimiter } from '../../chat/paging/scan-limiter.js';
import { parseWildcard } from '../../chat/paging/wildcard.js';
import type { Wildcard } from '../../chat/paging/wildcard.js';
import { accountView, callerAccount, encodeAccount, findAccount } from '../../chat/people/account-lookup.js';
import { foldUsername, validateAnyName, validateUsername } from '../../chat/people/username.js';
import { tables } from '../../chat/tables/tables.js';
import { LegalHoldList } from '../../chat/service/legal-hold-list.js';
import type { PasswordRule } from '../single-sign-on/identities/password-rule.js';
import { importedSince, requireWhole, unfinished } from '../../chat/store-access/import-state.js';
import { accountRange } from '../../chat/tables/key-ranges.js';
import type { UnfinishedTasks } from '../../chat/tasks/unfinished-tasks.js';
import { adminReasons } from '../admin/reasons.js';
import { adminTables } from '../admin/tables.js';
import type { Accounts } from './accounts.js';
import { accountReasons } from './reasons.js';
import type { TaskSteps } from './task-steps.js';

export class AccountStore implements Accounts {
  constructor(
    private readonly context: ChatContext,
    private readonly sessions: SessionStore,
    private readonly steps: TaskSteps,
    private readonly tasks: UnfinishedTasks,
    private readonly guard: LoginGuard,
    private readonly searches: ScanLimiter,
    private readonly staff: Pick<AdminStore, 'resign'>,
    private readonly invitations: Pick<ServiceInvitations, 'join' | 'look'>,
    private readonly passwordRule: Pick<PasswordRule, 'require' | 'requireForNew'>,
    private readonly decisions: Pick<AccountDecisions, 'place'>,
  ) {}

  async create(request: Parameters<Accounts['create']>[0]): Promise<Account> {
    const { username, password, invitation = '', address = '' } = request;
    validateUsername(username);
    const { store, hasher, now, random } = this.context;
    const folded = foldUsername(username);
    const key = tables.account.key(folded);
    this.passwordRule.requireForNew((await this.invitations.look(invitation))?.role ?? 'member');
    if (invitation !== '') {
      validateNewPassword(password);
      return this.invitations.join(invitation, { username, password, address });
    }
    // Check before the expensive hash. The commit below decides.
    const reads = [{ key }, { key: tables.settings.key() }, { key: adminTables.setup.key() }];
    const [accounts, settings, setup] = (await store.read(reads)).results;
    requireOpen(settings?.[0]);
    if (accounts?.[0]) throw new ChatError(adminReasons.USERNAME_TAKEN);
    // Check the password after the name: people can see for themselves that a password is short, but not that
    // a name is taken.
    validateNewPassword(password);
    const passwordHash = await hasher.hash(password);
    if (setup?.[0] && adminTables.setup.decode(setup[0].value).defaultGroups.length > 0)
      return this.createByOrder(username, passwordHash);
    const imported = await requireWhole(store);
    const account = {
      id: newAccountId(random),
      username,
      passwordHash,
      createTime: now(),
      state: 'active' as const,
    };
    // Write the profile first, so that every account that can be found has one. A profile that a crash leaves
    // without its account is never found.
    const profileKey = tables.profile.key(account.id);
    const { createTime } = account;
    await store.commit({
      checks: [{ key: profileKey, revision: null }],
      writes: [
        {
          type: 'put',
          key: profileKey,
          value: tables.profile.encode({ username, createTime, state: 'active' }),
        },
      ],
    });
    const created = await store.commit({
      checks: [{ key, revision: null }],
      writes: [{ type: 'put', key, value: encodeAccount(account) }],
    });
    const removeProfile = async () =>
      store.commit({ reserve: true, checks: [], writes: [{ type: 'delete', key: profileKey }] });
    if (!created.ok) {
      await removeProfile();
      throw new ChatError(adminReasons.USERNAME_TAKEN);
    }
    try {
      // An import writes its marker and then checks that the store is empty. This code writes the account and
      // then checks for the marker. So at least one of them notices the other, without a commit across both
      // partitions.
      if (!(await importedSince(store, imported))) return { id: account.id, username, createTime };
      const checks = [{ key, revision: created.revision }];
      await store.commit({ reserve: true, checks, writes: [{ type: 'delete', key }] });
      await removeProfile();
    } catch (cause) {
      // The account may still exist.
      throw new ChatError('OUTCOME_UNKNOWN', { cause });
    }
    throw unfinished();
  }

  /** A stored order ensures that the account joins its groups even if this node crashes. */
  private async createByOrder(username: string, passwordHash: string): Promise<Account> {
    const id = newAccountId(this.context.random);
    const createTime = this.context.now();
    await this.decisions.place(username, { adds: true }, (_, account) => {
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

  async get(username: string): Promise<Account> {
    validateAnyName(username);
    const found = await findAccount(this.context.store, foldUsername(username));
    if (!found) throw new ChatError('ACCOUNT_NOT_FOUND');
    return accountView(found.record);
  }

  async list(request: PageRequest & { pattern: string }): Promise<Page<Account>> {
    const wildcard = parseWildcard(request.pattern);
    const paging = new Paging(['accounts', request.pattern.toLowerCase()], request, namePosition);
    if (wildcard.nothing) return { items: [], nextPageToken: '' };
    if (wildcard.literal) {
      const found = await findAccount(this.context.store, wildcard.prefix);
      return {
        items: found && wildcard.matches(wildcard.prefix) ? [accountView(found.record)] : [],
        nextPageToken: '',
      };
    }
    if (wildcard.prefixOnly) return this.scan(wildcard, paging);
    return this.searches.run(async () => this.scan(wildcard, paging));
  }

  private async scan(wildcard: Wildcard, paging: Paging<typeof namePosition>): Promise<Page<Account>> {
    const show = async (entries: readonly Entry[]) =>
      Promise.resolve(
        entries.map(({ value }) => {
          const record = tables.account.decode(value);
          return record.state === 'active' && !isBot(record.username) ? accountView(record) : undefined;
        }),
      );
    return scanNames({ store: this.context.store, wildcard, paging, range: accountRange, show });
  }

  async changePassword(caller: Caller, request: { oldPassword: string; newPassword: string }): Promise<void> {
    validatePassword(request.oldPassword);
    validateNewPassword(request.newPassword);
    const { store, hasher } = this.context;
    const { accountId } = caller;
    // Finish a task that failed halfway, because it would block this one.
    await this.tasks.resume(accountId);
    const { folded, account } = await callerAccount(store, accountId);
    await this.requireOwner(caller, folded, account.record.passwordHash, request.oldPassword);
    const passwordHash = await hasher.hash(request.newPassword);
    const keepSession = caller.sessionId;
    const nothingElse = { accountId: '', keepName: false, erase: false };
    const record = { kind: 'endSessions' as const, folded, keepSession, passwordHash, ...nothingElse };
    const planned = await this.tasks.plan(accountId, record, null);
    // Another task on this account is running: a password change or its deletion.
    if (!planned.ok) throw new ChatError('CONTENDED');
    const changed = await this.tasks.carryOut(accountId, async () => {
      const key = tables.account.key(folded);
      const value = encodeAccount({ ...account.record, passwordHash });
      const result = await store.commit({
        reserve: true,
        checks: [{ key, revision: account.revision }],
        writes: [{ type: 'put', key, value, erase: true }],
      });
      await this.steps.run(accountId, { record, revision: planned.revision });
      return result.ok;
    });
    if (!changed) throw new ChatError('CONTENDED');
  }

  async setFirstPassword(caller: Caller, password: string): Promise<void> {
    validateNewPassword(password);
    const { accountId } = caller;
    const { store, hasher } = this.context;
    await this.sessions.secondFactor.requireProof(caller);
    await this.passwordRule.require(accountId);
    const before = await callerAccount(store, accountId);
    if (before.account.record.passwordHash !== '') throw new ChatError(accountReasons.PASSWORD_EXISTS);
    const passwordHash = await hasher.hash(password);
    const key = tables.account.key(before.folded);
    const { revision, record } = before.account;
    const value = encodeAccount({ ...record, passwordHash });
    const result = await store.commit({ checks: [{ key, revision }], writes: [{ type: 'put', key, value }] });
    if (!result.ok) throw new ChatError('CONTENDED');
  }

  async removePassword(caller: Caller, passkey: string): Promise<void> {
    const { store } = this.context;
    // A key without a PIN is a second factor only: without a password, its owner would be locked out.
    await this.sessions.secondFactor.provePasskeyAlone(caller, passkey);
    const { folded, account } = await callerAccount(store, caller.accountId);
    const key = tables.account.key(folded);
    const value = encodeAccount({ ...account.record, passwordHash: '' });
    const checks = [{ key, revision: account.revision }];
    const result = await store.commit({ checks, writes: [{ type: 'put', key, value, erase: true }] });
    if (!result.ok) throw new ChatError('CONTENDED');
  }

  async delete(caller: Caller, { password }: { password: string }): Promise<void> {
    const { store } = this.context;
    const { accountId } = caller;
    // An earlier call with the right password was interrupted. The half-deleted account can no longer verify
    // a password.
    if ((await this.tasks.resume(accountId)) === 'delete') return;
    const { folded, account } = await callerAccount(store, accountId);
    const { passwordHash } = account.record;
    // Whoever signs in through a provider or a directory has none to give.
    if (passwordHash === '' && password === '') await this.sessions.secondFactor.requireProof(caller);
    else await this.requireOwner(caller, folded, passwordHash, password);
    await LegalHoldList.requireFree(store, accountId);
    const resigned = await this.staff.resign(accountId);
    const remove = async () => this.tasks.delete(accountId, folded);
    await (resigned ? afterCommit(remove) : remove());
    this.sessions.forget();
    // The account may have received a role in the meantime.
    await afterCommit(async () => this.staff.resign(accountId, { force: true }));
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
    const { secondFactor } = this.sessions;
    if (await secondFactor.isOn(accountId)) await secondFactor.requireProof(caller);
    const from = { accountId, folded, origin: `session ${sessionId}`, own: true };
    const right = await this.guard.compare(from, async () =>
      this.context.hasher.verify(passwordHash, password),
    );
    if (!right) throw new ChatError('PASSWORD_WRONG');
  }
}
