import type {
  DirectoryPerson,
  DirectoryAuthenticator,
} from '../../../../chat/auth/sessions/login-sources.js';
import type { Core } from '../../../../chat/chat-host.js';
import type { Caller } from '../../../../chat/context/types.js';
import { afterCommit } from '../../../../chat/errors/after-commit.js';
import { ChatError, isRefusal } from '../../../../chat/errors/chat-error.js';
import { findProfile } from '../../../../chat/people/account-lookup.js';
import { foldUsername } from '../../../../chat/people/username.js';
import { adminReasons } from '../../../workspace/admin/reasons.js';
import type { AccountProvisioner } from '../identities/account-provisioner.js';
import { DirectoryError, directoryId, type Directory } from '../identities/directory.js';
import type { GroupSync } from '../identities/group-sync.js';
import { logLinkChange, type IdentityLinks } from '../identities/identity-links.js';
import { signOnReasons } from '../reasons.js';
import type { DirectoryAccounts } from './directory-accounts.js';

type Parts = Pick<Core, 'context' | 'service'> & {
  readonly directory: Directory;
  readonly links: IdentityLinks;
  readonly newcomers: AccountProvisioner;
  readonly outsideGroups: GroupSync;
  readonly accounts: DirectoryAccounts;
};

/**
 * Finds the accounts of people who have given the password of their organisation's directory. An account belongs to an entry
 * by the entry's id. The same name alone proves nothing: the directory gives a leaver's name to somebody else one day.
 */
export class DirectoryLogin implements DirectoryAuthenticator {
  constructor(private readonly parts: Parts) {}

  /** Undefined if the name or the password is wrong. Throws DIRECTORY_DOWN. */
  async prove(name: string, password: string): Promise<DirectoryPerson | undefined> {
    const { context, directory } = this.parts;
    try {
      return await directory.prove(name, password);
    } catch (cause) {
      if (!(cause instanceof DirectoryError)) throw cause;
      context.logger.warn({ err: cause }, 'LDAP sign-in is currently unavailable');
      throw new ChatError(signOnReasons.DIRECTORY_DOWN, { cause });
    }
  }

  /**
   * The person's account, with the roles and groups that follow from the directory. Creates one if the person has none.
   * Throws DIRECTORY_NAME_TAKEN, PERSON_UNKNOWN or ACCOUNT_DISABLED.
   */
  async enter(
    person: DirectoryPerson,
    address: string,
  ): Promise<{ readonly accountId: string; readonly folded: string }> {
    const { context, links, accounts } = this.parts;
    const link = await links.find({ issuer: directoryId, subject: person.subject });
    const isComplete = link?.record.username === '';
    const accountId = isComplete ? link.accountId : await this.create(person, address, link?.record.username);
    if (isComplete && !link.record.admitted) await accounts.enable(link);
    const profile = await findProfile(context.store, accountId);
    if (!profile) throw new ChatError('ACCOUNT_DISABLED');
    await this.refresh(accountId, person);
    return { accountId, folded: foldUsername(profile.record.username) };
  }

  /** Links an account whose owner is logged in to a person whose password it knows. Throws LINK_TAKEN. */
  async link({ accountId }: Caller, person: DirectoryPerson): Promise<void> {
    const { directory, links } = this.parts;
    await links.put(accountId, this.linkTo(person));
    await afterCommit(async () => {
      await logLinkChange(this.parts, accountId, { action: 'account.link', after: directory.name });
      await this.refresh(accountId, person);
    });
  }

  /** `begun`: the username of an account whose creation was interrupted. */
  private async create(person: DirectoryPerson, address: string, begun: string | undefined): Promise<string> {
    const { directory, newcomers } = this.parts;
    if (!directory.newAccounts && begun === undefined) throw new ChatError(signOnReasons.PERSON_UNKNOWN);
    const username = begun ?? (await newcomers.freeName([person.name]));
    if (username === undefined) throw new ChatError(signOnReasons.DIRECTORY_NAME_TAKEN);
    const accountId = await newcomers
      .create(this.linkTo(person), username, directory.name, address)
      .catch((error: unknown) => {
        const isTaken = isRefusal(error, adminReasons.USERNAME_TAKEN);
        throw isTaken ? new ChatError(signOnReasons.DIRECTORY_NAME_TAKEN) : error;
      });
    await newcomers.setDisplayName(accountId, person.displayName);
    return accountId;
  }

  private linkTo({ subject, name }: DirectoryPerson) {
    const createTime = this.parts.context.now();
    const id = { provider: directoryId, issuer: directoryId, subject };
    return { ...id, label: name, createTime, username: '', admitted: true };
  }

  private async refresh(accountId: string, { groups }: DirectoryPerson): Promise<void> {
    const { directory, outsideGroups } = this.parts;
    const member = { accountId, source: directoryId, sourceName: directory.name, groups };
    await outsideGroups.refresh(member, directory.rules);
  }
}
