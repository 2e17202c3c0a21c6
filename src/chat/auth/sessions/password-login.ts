import type { ChatContext } from '../../context/chat-context.js';
import { ChatError } from '../../errors/chat-error.js';
import { foldUsername, validateUsername } from '../../people/username.js';
import { tables } from '../../tables/tables.js';
import type { SignInLog } from '../../service/sign-in-log.js';
import { requireWhole } from '../../store-access/import-state.js';
import { readRow } from '../../store-access/read-rows.js';
import type { LoginGuard } from '../passwords/login-guard.js';
import { validatePassword } from '../passwords/password-validation.js';
import { normalized } from '../../../platform/text/normalized.js';
import type { DirectoryPerson, DirectoryAuthenticator, LocalLoginRule } from './login-sources.js';
import type { OpenedSession, SessionOpening } from './session-opening.js';
import type { LoginRequest } from './sessions.js';

/** Logs people in by their passwords. */
export class PasswordLogin {
  constructor(
    private readonly context: ChatContext,
    private readonly guard: LoginGuard,
    private readonly log: Pick<SignInLog, 'note'>,
    private readonly opening: SessionOpening,
    private readonly rule: LocalLoginRule,
    /** The directory of an organisation, which also knows passwords; undefined: none. */
    private readonly directory: () => DirectoryAuthenticator | undefined,
  ) {}

  async login(request: LoginRequest): Promise<OpenedSession> {
    const directory = this.directory();
    // Names in a directory can have any characters.
    if (!directory || request.username === '') validateUsername(request.username);
    validatePassword(request.password);
    const { store, hasher } = this.context;
    const typed = normalized(request.username.trim());
    const folded = foldUsername(typed);
    const stored = await readRow(store, tables.account.at(folded));
    const isDisabled = stored?.record.state === 'disabled';
    const found = isDisabled || stored?.record.state === 'active' ? stored : undefined;
    // Check the import marker after reading the account: if the account comes from a running import, this
    // finds the marker.
    await requireWhole(store);
    // Without an id, the guard counts wrong passwords in memory. Nothing is written to the partition of a
    // disabled account.
    const accountId = isDisabled ? undefined : found?.record.id;
    const from = { accountId, folded, origin: request.origin ?? '' };
    // An account that an administrator has created may not have a password yet.
    const hash = found?.record.passwordHash === '' ? undefined : found?.record.passwordHash;
    const outside: { person?: DirectoryPerson | undefined; failure?: ChatError } = {};
    const right = await this.guard.compare(from, async () => {
      // The directory is asked last, so that it does not see passwords of other accounts that are right.
      if (await hasher.verify(hash, request.password)) return true;
      try {
        outside.person = await directory?.prove(typed, request.password);
      } catch (error) {
        if (!(error instanceof ChatError)) throw error;
        // It counts as a wrong password: otherwise those of accounts could be guessed meanwhile.
        outside.failure = error;
      }
      return outside.person !== undefined;
    });
    const { address = '', deviceName, device, second } = request;
    if (directory && outside.person) {
      const owner = await directory.enter(outside.person, address);
      return this.opening.open({
        ...owner,
        deviceName,
        address,
        device,
        origin: from.origin,
        second,
        holds: () => true,
        also: async (tx) => this.guard.success(tx, owner.accountId, { ...from, ...owner }),
      });
    }
    if (!right || isDisabled) {
      const who = { accountId: found?.record.id ?? '', username: found?.record.username ?? '' };
      this.log.note({ outcome: 'wrong', ...who, address });
    }
    if (outside.failure) throw outside.failure;
    if (!found || !right) throw new ChatError('CREDENTIALS_WRONG');
    if (isDisabled) throw new ChatError('ACCOUNT_DISABLED');
    const account = found.record;
    if (!request.alsoProven) await this.rule.require(account.id);
    return this.opening.open({
      accountId: account.id,
      folded,
      deviceName,
      address,
      device,
      origin: from.origin,
      second,
      // The password was checked against an earlier state of the account.
      holds: (current) => current.passwordHash === account.passwordHash,
      also: async (tx) => this.guard.success(tx, account.id, from),
    });
  }
}
