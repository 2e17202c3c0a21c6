import { ownPicture } from '../attachments/attachments.js';
import type { Attachments } from '../attachments/attachments.js';
import type { ChatContext } from '../context/chat-context.js';
import { isId } from '../context/ids.js';
import type { Caller, Page, Profile } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import { maxPageSize } from '../paging/paging.js';
import type { ScanLimiter } from '../paging/scan-limiter.js';
import { requireSchema } from '../store-access/schema.js';
import { transact } from '../store-access/transaction.js';
import { callerAccount, profileView, readAccounts } from './account-lookup.js';
import { PeopleSearch } from './people-search.js';
import { cleanDisplayName, cleanStatus } from './profile-text.js';
import type { PeopleRequest } from './profiles.js';
import { assertNotSilenced } from './restrictions.js';

/** What a person changes of its profile. Missing fields stay. */
export type ProfileChange = {
  readonly displayName?: string | undefined;
  readonly status?: string | undefined;
  /** Id of one of the person's own files; '' removes the picture. */
  readonly picture?: string | undefined;
};

/**
 * Reads and changes display names and statuses. They are stored only in the accounts, so that one commit
 * changes them everywhere.
 */
export class ProfileStore {
  private readonly search: PeopleSearch;

  constructor(
    private readonly context: ChatContext,
    searches: ScanLimiter,
    private readonly attachments: Attachments,
  ) {
    this.search = new PeopleSearch(context.store, searches);
  }

  /**
   * Undefined fields stay as they are; '' removes one. Throws UPGRADE_UNFINISHED, or an error about the text.
   */
  async set(
    caller: Pick<Caller, 'accountId' | 'silenced'>,
    { displayName, status, picture }: ProfileChange,
  ): Promise<Profile> {
    const { store } = this.context;
    const { accountId } = caller;
    // Silenced people can't publish new texts, but can remove their own.
    if (displayName || status || picture) assertNotSilenced(caller);
    const wanted = {
      ...(displayName !== undefined && { displayName: cleanDisplayName(displayName) }),
      ...(status !== undefined && { status: cleanStatus(status) }),
      ...(picture !== undefined && { picture }),
    };
    await requireSchema(store, 3);
    if (picture) await this.attachments.attachPicture({ accountId }, ownPicture(accountId), picture);
    return transact(store, async (tx) => {
      const { account } = await callerAccount(store, accountId);
      const record = { ...account.record, ...wanted };
      const profile = profileView(record);
      const { displayName: name, status: words, picture: shown } = account.record;
      if (record.displayName === name && record.status === words && record.picture === shown) return profile;
      tx.replace(account, record, { erase: true });
      if (!displayName && !status && !picture) tx.useReserve();
      return profile;
    });
  }

  /** One profile for each id, in the same order. Throws PROFILES_TOO_MANY. */
  async get(accountIds: readonly string[]): Promise<readonly Profile[]> {
    if (accountIds.length > maxPageSize) throw new ChatError('PROFILES_TOO_MANY');
    const accounts = await readAccounts(this.context.store, [...new Set(accountIds)].filter(isId));
    const found = new Map(
      accounts
        .filter(({ record }) => record.state !== 'deleting')
        .map(({ record }) => [record.id, profileView(record)]),
    );
    return accountIds.map((accountId) => found.get(accountId) ?? deletedProfile(accountId));
  }

  /** Finds people by the beginnings of words in their names. Throws SEARCH_TEXT_TOO_LONG. */
  async find(request: PeopleRequest): Promise<Page<Profile>> {
    return this.search.find(request);
  }
}

function deletedProfile(accountId: string): Profile {
  return { accountId, username: '', displayName: '', status: '', deleted: true, createTime: 0 };
}
