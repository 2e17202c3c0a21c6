import type { ChatContext } from '../../../../chat/context/chat-context.js';
import type { ServiceRole } from '../../../../chat/context/types.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { tables } from '../../../../chat/tables/tables.js';
import { Staff } from '../../../../chat/service/staff.js';
import { isSuspended } from '../../../../chat/service/suspension.js';
import { read } from '../../../../chat/store-access/read-rows.js';
import { signOnReasons } from '../reasons.js';
import { signInTables } from '../tables.js';
import { directoryId } from './directory.js';
import type { Link } from './identity-links.js';
import type { SignInRules } from './sign-in-provider.js';

/**
 * Who can sign in with a password, a passkey or another provider. People of an exclusive provider cannot, because they would stay in after it
 * has disabled them. Owners can unless they are suspended, so that a provider that fails locks nobody out for good.
 */
export class PasswordRule {
  private readonly exclusive: ReadonlySet<string>;

  constructor(
    private readonly context: Pick<ChatContext, 'store'>,
    private readonly rules: SignInRules,
  ) {
    this.exclusive = new Set(rules.providers.filter((one) => one.isExclusive).map(({ id }) => id));
  }

  async permits(accountId: string): Promise<boolean> {
    if (await isSuspended(this.context.store, accountId)) return false;
    const isForAll = this.rules.passwords === 'everybody';
    if (isForAll && this.exclusive.size === 0) return true;
    if (await this.isOwner(accountId)) return true;
    const [links] = await read(this.context.store, [signInTables.link.range(accountId)]);
    return isForAll && links.every(({ record }) => !this.exclusive.has(record.provider));
  }

  /** Whether the link's source decides if the person may be here at all: the directory, or an exclusive provider. */
  binds({ record }: Link): boolean {
    return record.provider === directoryId || this.exclusive.has(record.provider);
  }

  /** For signing in through a provider, or adding it to an account. Throws PROVIDER_EXCLUSIVE. */
  async requireProvider(accountId: string, provider: string): Promise<void> {
    const [links] = await read(this.context.store, [signInTables.link.range(accountId)]);
    const own = links.map(({ record }) => record.provider).filter((id) => this.exclusive.has(id));
    if (own.length > 0 && !own.includes(provider) && !(await this.isOwner(accountId)))
      throw new ChatError(signOnReasons.PROVIDER_EXCLUSIVE);
  }

  /** False for a suspended owner. */
  async isOwner(accountId: string): Promise<boolean> {
    const [staff, suspension] = await read(this.context.store, [
      tables.staff.at(),
      tables.suspension.at(accountId),
    ]);
    return new Staff(staff?.record).roleOf(accountId) === 'owner' && !suspension;
  }

  permitsNew(role: ServiceRole): boolean {
    return this.rules.passwords === 'everybody' || role === 'owner';
  }

  /** For somebody who wants to create an account with a password and this role. Throws PASSWORDS_OFF. */
  requireForNew(role: ServiceRole): void {
    if (!this.permitsNew(role)) throw new ChatError('PASSWORDS_OFF');
  }

  /** Throws PASSWORDS_OFF. */
  async require(accountId: string): Promise<void> {
    if (!(await this.permits(accountId))) throw new ChatError('PASSWORDS_OFF');
  }
}
