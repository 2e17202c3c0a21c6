import type { ManagedAccount, Page, PageRequest, Suspension, Time } from '../../../chat/context/types.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { namePosition, scanNames } from '../../../chat/pagination/name-scan.js';
import { Pagination } from '../../../chat/pagination/pagination.js';
import { parseWildcard } from '../../../chat/pagination/wildcard.js';
import { accountView, type AccountRow } from '../../../chat/people/account-lookup.js';
import { requireShortText } from '../../../chat/people/people-search.js';
import { isTeamReservation } from '../../../chat/people/team-reservation.js';
import { foldUsername } from '../../../chat/people/username.js';
import { staffReader, requireAdministrator } from '../../../chat/service/staff-reader.js';
import { Staff, type Actor } from '../../../chat/service/staff.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import { hasFactor, type FactorsRecord } from '../../../chat/tables/factor-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { foldName, nameMatcher } from '../../../model/name-match.js';
import type { Store } from '../../../storage/kv/store.js';

export type AccountQuery = PageRequest & {
  readonly pattern: string;
  /** Each of its words begins a word in the username or the display name, or the username contains all of it. */
  readonly text?: string;
};

/** The account with this username, in any state. */
export async function readAccount(
  store: Pick<Store, 'read'>,
  username: string,
): Promise<AccountRecord | undefined> {
  return (await readRow(store, tables.account.at(foldUsername(username))))?.record;
}

/** For the response to a change that is already committed. Throws ACCOUNT_NOT_FOUND or OUTCOME_UNKNOWN. */
export async function readManagedAccount(store: Store, username: string, now: Time): Promise<ManagedAccount> {
  const [account, staff] = await afterCommit(async () =>
    read(store, [tables.account.at(foldUsername(username)), tables.staff.at()]),
  );
  // The account was deleted in the meantime.
  if (!account) throw new ChatError('ACCOUNT_NOT_FOUND');
  const { id } = account.record;
  return afterCommit(async () => {
    const suspension = await readRow(store, tables.suspension.at(id));
    const factors = await readRow(store, tables.factors.at(id));
    return view(new Staff(staff?.record), account.record, factors?.record, suspension?.record, now);
  });
}

/** Includes disabled and deleted accounts. Throws ADMINISTRATORS_ONLY or SEARCH_TEXT_TOO_LONG. */
export async function listManagedAccounts(
  store: Store,
  actor: Actor,
  { pattern, text = '', ...request }: AccountQuery,
  now: Time,
): Promise<Page<ManagedAccount>> {
  requireShortText(text);
  const wildcard = text === '' ? parseWildcard(pattern) : { ...parseWildcard(pattern), prefixOnly: false };
  const pagination = new Pagination(['managed accounts', pattern.toLowerCase(), text], request, namePosition);
  if (wildcard.nothing) {
    await requireAdministrator(store, actor);
    return { items: [], nextPageToken: '' };
  }
  const matches = nameMatcher(text);
  const part = foldName(text).trim();
  const isFound = (account: AccountRecord) =>
    !isTeamReservation(account) && (matches(account) || foldName(account.username).includes(part));
  const show = async (rows: readonly AccountRow[]) => {
    const accounts = rows.map(({ record }) => record);
    const details = await read(
      store,
      accounts.map((one) =>
        isFound(one) ? ([tables.factors.at(one.id), tables.suspension.at(one.id)] as const) : undefined,
      ),
    );
    // The actor may have lost the role meanwhile.
    const staff = await requireAdministrator(store, actor);
    return accounts.map((account, i) => {
      if (!details[i]) return undefined;
      const [factors, suspension] = details[i];
      return view(staff, account, factors?.record, suspension?.record, now);
    });
  };
  return scanNames({
    store: staffReader(store, actor),
    wildcard,
    pagination,
    at: (name) => tables.account.at(name),
    show,
  });
}

function view(
  staff: Staff,
  account: AccountRecord,
  factors: FactorsRecord | undefined,
  suspension: Suspension | undefined,
  now: Time,
): ManagedAccount {
  const { state, silenced, passwordHash } = account;
  const withoutPassword = passwordHash === '' && (state === 'active' || state === 'disabled');
  const secondFactor = factors !== undefined && hasFactor(factors);
  const standing = { role: staff.roleIn(account), state, silenced, ...(suspension && { suspension }) };
  return { ...accountView(account, now), ...standing, withoutPassword, secondFactor };
}
