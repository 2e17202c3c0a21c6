import { isTimeZone } from '../../platform/time/time-zone.js';
import { ownPicture, type Attachments } from '../attachments/attachments.js';
import type { ChatContext } from '../context/chat-context.js';
import { isId } from '../context/ids.js';
import type { Caller, Page, Profile, Time } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import { maxPageSize } from '../pagination/pagination.js';
import type { ScanLimiter } from '../pagination/scan-limiter.js';
import { transact } from '../store-access/transaction.js';
import type { AccountRecord } from '../tables/account-tables.js';
import { callerAccount, profileView, readAccounts, seenBy, type Reader } from './account-lookup.js';
import { PeopleSearch } from './people-search.js';
import { cleanDisplayName, cleanJobTitle, cleanStatus } from './profile-text.js';
import type { PeopleRequest } from './profiles.js';
import { assertNotSilenced } from './restrictions.js';

/** Ten years, in milliseconds. */
const longestStatus = 3_653 * 86_400_000;

/** What a person changes of its profile. Missing fields stay. */
export type ProfileChange = {
  readonly displayName?: string | undefined;
  readonly status?: string | undefined;
  /** Id of one of the person's own files; '' removes the picture. */
  readonly picture?: string | undefined;
  readonly title?: string | undefined;
  /** '' hides the time zone. */
  readonly timeZone?: string | undefined;
  /** Belongs to the `status` of the same change. Missing: that status never expires. */
  readonly statusExpireTime?: Time | undefined;
  /** A device's time zone, for a person who has neither set nor hidden one. Never a reason to refuse the change. */
  readonly defaultTimeZone?: string | undefined;
};

/**
 * Reads and changes profiles. They are stored only in the accounts, so that one commit
 * changes them everywhere.
 */
export class ProfileStore {
  private readonly search: PeopleSearch;

  constructor(
    private readonly context: ChatContext,
    searches: ScanLimiter,
    private readonly attachments: Attachments,
  ) {
    this.search = new PeopleSearch(context.store, searches, context.now);
  }

  /**
   * Undefined fields stay as they are; '' removes one. Throws an error about the text.
   */
  async set(caller: Pick<Caller, 'accountId' | 'silenced'>, change: ProfileChange): Promise<Profile> {
    const { store, now } = this.context;
    const { accountId } = caller;
    const { displayName, status, picture, title, timeZone, defaultTimeZone = '' } = change;
    const publishes = [displayName, status, picture, title].some(Boolean);
    // Silenced people can't publish new texts, but can remove their own.
    if (publishes) assertNotSilenced(caller);
    const wanted = fieldsOf(change, now());
    const mayFill = isTimeZone(defaultTimeZone);
    if (picture) await this.attachments.attachPicture({ accountId }, ownPicture(accountId), picture);
    return transact(store, async (tx) => {
      const { account } = await callerAccount(store, accountId);
      const changed = { ...account.record, ...wanted };
      const fills = mayFill && changed.timeZone === '' && !changed.hidesTimeZone;
      const record = fills ? { ...changed, timeZone: defaultTimeZone } : changed;
      const fields = Object.keys(wanted) as (keyof AccountRecord)[];
      const replaces = fields.some((field) => record[field] !== account.record[field]);
      if (replaces || fills) tx.replace(account, record, { erase: replaces });
      if (replaces && !publishes && !timeZone) tx.useReserve();
      return profileView(record, now());
    });
  }

  /** One profile for each id, in the same order. Throws PROFILES_TOO_MANY. */
  async get(accountIds: readonly string[], reader?: Reader): Promise<readonly Profile[]> {
    if (accountIds.length > maxPageSize) throw new ChatError('PROFILES_TOO_MANY');
    const accounts = await readAccounts(this.context.store, [...new Set(accountIds)].filter(isId));
    const now = this.context.now();
    const found = new Map(
      accounts
        .filter(({ record }) => record.state !== 'deleting')
        .map(({ record }) => [record.id, profileView(seenBy(reader, record), now)]),
    );
    return accountIds.map((accountId) => found.get(accountId) ?? deletedProfile(accountId));
  }

  /** Finds people by the beginnings of words in their names. Throws SEARCH_TEXT_TOO_LONG. */
  async find(request: PeopleRequest): Promise<Page<Profile>> {
    return this.search.find(request);
  }
}

/** The fields of the account that a change sets. Throws an error about a text, the time zone or the expiry. */
function fieldsOf(change: ProfileChange, now: Time): Partial<AccountRecord> {
  const { displayName, status, picture, title, timeZone, statusExpireTime: end } = change;
  const words = status === undefined ? undefined : cleanStatus(status);
  if (end !== undefined && (!words || end <= now || end > now + longestStatus))
    throw new ChatError('STATUS_EXPIRY_INVALID');
  if (timeZone && !isTimeZone(timeZone)) throw new ChatError('TIME_ZONE_UNKNOWN');
  return {
    ...(displayName !== undefined && { displayName: cleanDisplayName(displayName) }),
    ...(words !== undefined && { status: words, statusExpireTime: end ?? 0 }),
    ...(picture !== undefined && { picture }),
    ...(title !== undefined && { title: cleanJobTitle(title) }),
    ...(timeZone !== undefined && { timeZone, hidesTimeZone: timeZone === '' }),
  };
}

function deletedProfile(accountId: string): Profile {
  return { accountId, username: '', displayName: '', status: '', deleted: true, createTime: 0 };
}
