import type { LocalLoginRule } from '../../../chat/auth/sessions/login-sources.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { ServiceRole } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { tables } from '../../../chat/tables/tables.js';
import { Staff } from '../../../chat/service/staff.js';
import { isSuspended } from '../../../chat/service/suspension.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { signOnReasons } from '../reasons.js';
import { signInTables } from '../tables.js';
import { directoryId } from './directory.js';
import type { Link } from './identity-links.js';
import type { SignInRules } from './sign-in-provider.js';

/**
 * Who can sign in with a password, a passkey or another provider. People of an exclusive provider cannot, because they would stay in after it
 * has disabled them. Owners can unless they are suspended, so that a provider that fails locks nobody out for good.
 */
export class PasswordRule implements LocalLoginRule {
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
    const [links = []] = (await this.context.store.read([signInTables.link.range(accountId)])).results;
    return (
      isForAll && links.every(({ value }) => !this.exclusive.has(signInTables.link.decode(value).provider))
    );
  }

  async hasProvider(accountId: string): Promise<boolean> {
    const [links] = await read(this.context.store, [signInTables.link.range(accountId)]);
    return links.length > 0;
  }

  /** Whether the link's source decides if the person may be here at all: the directory, or an exclusive provider. */
  binds({ record }: Link): boolean {
    return record.provider === directoryId || this.exclusive.has(record.provider);
  }

  /** For signing in through a provider, or adding it to an account. Throws PROVIDER_EXCLUSIVE. */
  async requireProvider(accountId: string, provider: string): Promise<void> {
    const [links = []] = (await this.context.store.read([signInTables.link.range(accountId)])).results;
    const own = links
      .map(({ value }) => signInTables.link.decode(value).provider)
      .filter((id) => this.exclusive.has(id));
    if (own.length > 0 && !own.includes(provider) && !(await this.isOwner(accountId)))
      throw new ChatError(signOnReasons.PROVIDER_EXCLUSIVE);
  }

  /** False for a suspended owner. */
  async isOwner(accountId: string): Promise<boolean> {
    const requests = [{ key: tables.staff.key() }, { key: tables.suspension.key(accountId) }];
    const [staff, suspension] = (await this.context.store.read(requests)).results;
    return Staff.from(staff?.[0]).roleOf(accountId) === 'owner' && !suspension?.[0];
  }

  /** For somebody who wants to create an account with a password and this role. Throws PASSWORDS_OFF. */
  requireForNew(role: ServiceRole): void {
    if (this.rules.passwords === 'owners' && role !== 'owner') throw new ChatError('PASSWORDS_OFF');
  }

  /** Throws PASSWORDS_OFF. */
  async require(accountId: string): Promise<void> {
    if (!(await this.permits(accountId))) throw new ChatError('PASSWORDS_OFF');
  }
}
