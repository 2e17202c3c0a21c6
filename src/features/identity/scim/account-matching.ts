import type { Core, FeatureHooks } from '../../../chat/chat-host.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { validateUsername } from '../../../chat/people/username.js';
import { requireAdministrator } from '../../../chat/service/staff-reader.js';
import type { Actor } from '../../../chat/service/staff.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import { readAccount } from '../../workspace/admin/managed-accounts.js';
import { adminReasons } from '../../workspace/admin/reasons.js';
import { usernamesFrom } from '../single-sign-on/identities/usernames-from.js';
import { signInTables } from '../single-sign-on/tables.js';
import { accountsWithAddress } from './known-addresses.js';
import { scimLimits } from './limits.js';
import { numberedNames } from './numbered-names.js';
import { scimReasons } from './reasons.js';
import type { Lookup, UserAttributes } from './resources.js';
import { ScimError } from './scim-error.js';
import { hashOf, scimTables } from './tables.js';
import { addressOf, attributesOf, findUsers, isLiving } from './user-rows.js';

/** A shorter `externalId`, such as an employee number or a nickname, could equal somebody else's subject by chance. */
const opaqueIdLength = 16;

/** An existing account to adopt, or the username for a new one. */
export type Match = { readonly username: string; readonly accountId?: string };

export function matchRow(userName: string) {
  return scimTables.match.at(hashOf('userName', userName));
}

/**
 * Decides which account belongs to a person of the provider. A username proves nothing, and neither does an address
 * that somebody has only typed: anyone could prepare an account for a future colleague that way.
 */
export class AccountMatching {
  constructor(private readonly parts: Pick<Core, 'context' | 'service'>) {}

  /** Throws ScimError if an owner has to decide. */
  async find(user: UserAttributes): Promise<Match> {
    const { store } = this.parts.context;
    const chosen = (await readRow(store, matchRow(user.userName)))?.record;
    const holder = chosen && (await readAccount(store, chosen.username));
    if (chosen?.accountId === (holder?.id ?? ''))
      return { username: chosen.username, ...(chosen.accountId && { accountId: chosen.accountId }) };

    const address = addressOf(user);
    const [wanted = 'user'] = usernamesFrom([user.userName, address ?? '', user.displayName ?? '']);
    const namesake = await readAccount(store, wanted);
    const proven = new Map<string, AccountRecord>();
    for (const account of address ? await accountsWithAddress(store, address, namesake) : [])
      if (await this.isAvailable(account)) proven.set(account.id, account);
    if (namesake && (await this.hasSubject(namesake, user))) proven.set(namesake.id, namesake);
    const [account, ...others] = proven.values();
    if (account && others.length === 0) return { username: account.username, accountId: account.id };
    if (account) throw undecided(user, [account, ...others]);

    // A second account would be harmful: deactivating it would leave the person's real account open.
    if (namesake?.state === 'active' && (await this.isAvailable(namesake))) throw undecided(user, [namesake]);
    for (const username of numberedNames(wanted.toLowerCase()))
      if (!(await readAccount(store, username))) return { username };
    throw new ChatError('CONTENDED');
  }

  /** An owner's decision, for the provider's next attempt. Returns whether the account exists. */
  async choose(actor: Actor, userName: string, username: string): Promise<boolean> {
    const { context, service } = this.parts;
    (await requireAdministrator(context.store, actor)).requireOwner(actor);
    validateUsername(username);
    if (userName === '' || userName.length > scimLimits.textLength) throw new ChatError('REQUEST_MALFORMED');
    const account = await readAccount(context.store, username);
    if (account && !isLiving(account)) throw new ChatError(adminReasons.USERNAME_TAKEN);
    const accountId = account?.id ?? '';
    await service.change({
      reads: [scimTables.name.at(hashOf('userName', userName)), scimTables.user.at(accountId)],
      adds: true,
      apply: (tx, [name, user]) => {
        tx.staff.requireOwner(actor);
        if (name || user) throw new ChatError(scimReasons.SCIM_ALREADY_PROVISIONED);
        tx.put(matchRow(userName), { username, accountId });
        tx.log(actor, { action: 'scim.match', subjectId: accountId, subject: username });
      },
    });
    return account !== undefined;
  }

  /**
   * The provisioned account of somebody who has signed in at a provider. An id and a name must both match, or else an
   * address that the provider has verified.
   */
  async recognize({
    ids,
    names,
    verifiedAddress,
  }: Parameters<FeatureHooks['provisionedAccount']>[0]): Promise<string | undefined> {
    const opaque = ids.filter((id) => id.length >= opaqueIdLength);
    const claimed = new Set(names.filter(Boolean).map((name) => name.toLowerCase()));
    const address = verifiedAddress.toLowerCase();
    const lookups: Lookup[] = opaque.map((id) => ['externalId', id]);
    if (address !== '') lookups.push(['emails.value', address], ['userName', address]);
    const found = await findUsers(this.parts.context.store, lookups);
    const byId = found.filter(({ record }) => {
      const { externalId = '', userName, emails = [] } = attributesOf(record);
      const known = [userName, ...emails.map(({ value = '' }) => value)];
      return opaque.includes(externalId) && known.some((name) => claimed.has(name.toLowerCase()));
    });
    const byAddress = found.filter(
      ({ record }) => addressOf(attributesOf(record))?.toLowerCase() === address,
    );
    const [user, other] = byId.length > 0 ? byId : byAddress;
    return other ? undefined : user?.account.id;
  }

  /** Not another provisioned person's, and not one that the provider has deleted: addresses get reused. */
  private async isAvailable(account: AccountRecord): Promise<boolean> {
    const [user, disabled] = await read(this.parts.context.store, [
      scimTables.user.at(account.id),
      scimTables.disabled.at(account.id),
    ]);
    return isLiving(account) && !user && !(disabled && account.state === 'disabled');
  }

  /** Whether the account signs in as this very person. Okta's `externalId` is the subject of its ID tokens. */
  private async hasSubject(account: AccountRecord, { externalId = '' }: UserAttributes): Promise<boolean> {
    const [user, links] = await read(this.parts.context.store, [
      scimTables.user.at(account.id),
      signInTables.link.range(account.id),
    ]);
    const isLinked = links.some(({ record }) => record.subject === externalId);
    return isLiving(account) && !user && isLinked && externalId.length >= opaqueIdLength;
  }
}

function undecided({ userName }: UserAttributes, accounts: readonly AccountRecord[]): ScimError {
  const names = accounts
    .slice(0, 5)
    .map(({ username }) => username)
    .join(' or ');
  return new ScimError(
    'uniqueness',
    `Holdfast can't tell whether ${userName} owns the existing account ${names}. As an owner, run "holdfast admin scim-match" with this userName and that username, or with a free username for a new account. Then retry.`,
  );
}
