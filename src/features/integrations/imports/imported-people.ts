import type { ImportedPerson, MarkedAccount, PersonOutcome } from '../../../model/imports.js';
import type { AccountDecisions } from '../../workspace/admin/account-decisions.js';
import { noOrder, orderFor } from '../../workspace/admin/account-orders.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { newAccountId } from '../../../chat/context/ids.js';
import { isRefusal } from '../../../chat/errors/chat-error.js';
import type { ProfileStore } from '../../../chat/people/profile-store.js';
import { cleanDisplayName, cleanLabel } from '../../../chat/people/profile-text.js';
import { maxJobTitle } from '../../../model/limits.js';
import { foldUsername, validateUsername } from '../../../chat/people/username.js';
import { tables } from '../../../chat/tables/tables.js';
import type { ServiceStore } from '../../../chat/service/service-store.js';
import type { Actor } from '../../../chat/service/staff.js';
import { optimistically } from '../../../chat/store-access/optimistic.js';
import { readRow, readRows } from '../../../chat/store-access/read-rows.js';
import type { AccountRecord } from '../../../chat/tables/account-tables.js';
import type { RowRef } from '../../../chat/tables/table.js';
import { adminReasons } from '../../workspace/admin/reasons.js';
import { importTables, type ImportedPersonRecord } from './tables.js';
import { hashOfKey } from './import-checks.js';

const { person: importedPerson } = importTables;

/** One person of one call. `row`: what was stored about the person when the call looked. */
type Wanted = {
  readonly actor: Actor;
  readonly source: string;
  readonly person: ImportedPerson;
  readonly place: RowRef<[string], ImportedPersonRecord>;
  readonly mark: string;
  readonly row: ImportedPersonRecord | undefined;
};

/**
 * Says who the people of another chat are here. A name never decides that (G11): a person gets a new account, unless an
 * administrator names an existing one. The answer is stored in one commit with the order for the account and the entry of
 * the audit log, so nobody gets two accounts.
 */
export class ImportedPeople {
  constructor(
    private readonly context: ChatContext,
    private readonly service: ServiceStore,
    private readonly decisions: Pick<AccountDecisions, 'place'>,
    private readonly profiles: Pick<ProfileStore, 'set'>,
  ) {}

  /** Throws IMPORT_INVALID, or an error about a name. */
  async settle(
    actor: Actor,
    source: string,
    person: ImportedPerson,
    validateOnly: boolean,
  ): Promise<PersonOutcome> {
    validateUsername(person.sameAs || person.username, true);
    cleanDisplayName(person.displayName);
    const place = importedPerson.at(hashOfKey(source, person.key));
    const mark = person.mark === '' ? '' : hashOfKey(source, person.mark);
    return optimistically(async () => {
      const row = (await readRow(this.context.store, place))?.record;
      const wanted = { actor, source, person, place, mark, row };
      const account = row && (await this.accountWithId(row.accountId));
      if (row && account) return this.known(wanted, row, account, validateOnly);
      if (row?.complete) return outcome('deleted', person.username);
      return person.sameAs === '' ? this.create(wanted, validateOnly) : this.link(wanted, validateOnly);
    });
  }

  /**
   * The accounts of those who were imported with one of these marks, each once for every key that had the mark. Marks
   * have no index, so this reads all rows.
   */
  async withMarks(source: string, marks: readonly string[]): Promise<readonly MarkedAccount[]> {
    if (marks.length === 0) return [];
    const byHash = new Map(marks.map((mark) => [hashOfKey(source, mark), mark]));
    const found: MarkedAccount[] = [];
    for (const { record } of await readRows(this.context.store, importedPerson.range())) {
      const { accountId, mark: hash, complete } = record;
      const mark = byHash.get(hash);
      if (mark === undefined) continue;
      const account = await this.accountWithId(accountId);
      if (account || complete) found.push({ mark, accountId, username: account?.username ?? '' });
    }
    return found;
  }

  private async known(
    wanted: Wanted,
    row: ImportedPersonRecord,
    account: AccountRecord,
    validateOnly: boolean,
  ) {
    const { person, mark } = wanted;
    const isOther =
      person.sameAs === ''
        ? mark !== '' && row.mark !== '' && mark !== row.mark
        : foldUsername(person.sameAs) !== foldUsername(account.username);
    if (isOther) return outcome('other', account.username);
    if (!validateOnly && !row.complete) return this.complete(wanted, account);
    if (!validateOnly && mark !== '' && mark !== row.mark) await this.store(wanted, account);
    if (validateOnly || !person.inactive || account.state !== 'active')
      return outcome('known', account.username, account);
    // An interrupted import may have left the order that disables the account. This completes it.
    await this.decisions.place(account.username, {}, () => undefined);
    const current = await this.accountWithId(account.id);
    return current && outcome('known', current.username, current);
  }

  private async link(wanted: Wanted, validateOnly: boolean): Promise<PersonOutcome | undefined> {
    const { sameAs } = wanted.person;
    const account = await this.accountCalled(sameAs);
    if (!account || !isLiving(account)) return outcome('missing', sameAs);
    return validateOnly || (await this.store(wanted, account))
      ? outcome('same', account.username, account)
      : undefined;
  }

  /** Returns false if another call has decided about the person meanwhile. */
  private async store({ actor, source, place, mark, row }: Wanted, { id, username }: AccountRecord) {
    return this.service.change({
      reads: [place],
      adds: true,
      apply: (tx, [current]) => {
        tx.staff.requireOwner(actor);
        if (current?.record.accountId !== row?.accountId) return false;
        tx.put(place, { accountId: id, mark, complete: true });
        tx.log(actor, { action: 'import.person', subjectId: id, subject: username, before: source });
        return true;
      },
    });
  }

  private async create(wanted: Wanted, validateOnly: boolean): Promise<PersonOutcome | undefined> {
    const { actor, source, person, place, mark, row } = wanted;
    const { username, guest, inactive } = person;
    if (await this.accountCalled(username)) return outcome('taken', username);
    if (validateOnly) return { ...outcome('new', username), canOwn: !guest && !inactive };
    const accountId = newAccountId(this.context.random);
    const role = guest ? 'guest' : 'member';
    try {
      await this.decisions.place(
        username,
        { reads: [place], adds: true, arrives: false },
        (tx, account, [current]) => {
          tx.staff.requireOwner(actor);
          if (account || current?.record.accountId !== row?.accountId) return undefined;
          tx.put(place, { accountId, mark, complete: false });
          tx.log(actor, {
            action: 'account.create',
            subjectId: accountId,
            subject: username,
            before: source,
            after: role,
          });
          return { ...noOrder, kind: 'create', accountId, username, createTime: tx.now, role };
        },
      );
    } catch (error) {
      if (!isRefusal(error, adminReasons.USERNAME_TAKEN)) throw error;
    }
    const account = await this.accountWithId(accountId);
    return account && this.complete(wanted, account);
  }

  /** Gives a new account its profile, and disables it if nobody is known to use it. */
  private async complete(
    { actor, person, place, mark }: Wanted,
    created: AccountRecord,
  ): Promise<PersonOutcome> {
    const { id, username } = created;
    const { displayName, title = '', timeZone = '', inactive } = person;
    if (displayName + title + timeZone !== '' && created.displayName === '' && created.state === 'active') {
      const details = { title: cleanLabel(title, maxJobTitle), defaultTimeZone: timeZone };
      await this.profiles.set({ accountId: id }, { displayName, ...details });
    }
    await this.decisions.place(username, { reads: [place] }, (tx, account, [current]) => {
      tx.staff.requireOwner(actor);
      if (account?.id !== id || current?.record.complete) return undefined;
      tx.put(place, { accountId: id, mark, complete: true });
      // Somebody may have claimed the account since an import that was cut off.
      if (!inactive || account.passwordHash !== '' || tx.staff.roleOf(id)) return undefined;
      tx.log(actor, {
        action: 'account.disable',
        subjectId: id,
        subject: username,
        before: account.role,
        after: 'disabled',
      });
      return orderFor(account, { state: 'disabled' });
    });
    return outcome('new', username, { ...created, state: inactive ? 'disabled' : created.state });
  }

  private async accountWithId(id: string): Promise<AccountRecord | undefined> {
    const profile = await readRow(this.context.store, tables.profile.at(id));
    const account = profile && (await this.accountCalled(profile.record.username));
    return account?.id === id && isLiving(account) ? account : undefined;
  }

  private async accountCalled(username: string): Promise<AccountRecord | undefined> {
    return (await readRow(this.context.store, tables.account.at(foldUsername(username))))?.record;
  }
}

function isLiving({ state }: AccountRecord): boolean {
  return state === 'active' || state === 'disabled';
}

function outcome(state: PersonOutcome['state'], username: string, account?: AccountRecord): PersonOutcome {
  const canOwn = account?.state === 'active' && account.role !== 'guest';
  return { state, username, accountId: account?.id ?? '', canOwn };
}
