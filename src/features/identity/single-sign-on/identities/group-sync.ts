import type { Core } from '../../../../chat/chat-host.js';
import { isEncrypted } from '../../../../model/content/encryption.js';
import type { AccountDecisions } from '../../../workspace/admin/account-decisions.js';
import { orderFor } from '../../../workspace/admin/account-orders.js';
import type { ServiceRole } from '../../../../chat/context/types.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import { findProfile } from '../../../../chat/people/account-lookup.js';
import type { ServiceTransaction } from '../../../../chat/service/service-transaction.js';
import { readRow } from '../../../../chat/store-access/read-rows.js';
import type { RefOf } from '../../../../chat/tables/table.js';
import { signInTables, type GrantRecord } from '../tables.js';
import { immediately, type Review } from './removal-guard.js';
import type { TeamSync } from './team-sync.js';
import { warnOnce, type Warn } from './warn-once.js';

/**
 * What the groups of a provider or a directory mean here, by their names there. `role`: a role in the service. `group`:
 * the handle of a group that its people are added to, with or without '#'. `team`: the name of a team, with or without '@'.
 */
export type GroupSyncRules = Readonly<
  Record<
    string,
    {
      readonly role?: 'owner' | 'administrator' | undefined;
      readonly group?: string | undefined;
      readonly team?: string | undefined;
    }
  >
>;

/** A person as a provider or a directory describes it. */
export type ExternalMember = {
  readonly accountId: string;
  /** Identifies the provider or directory, for ever: an issuer's URL, or a name such as `ldap`. */
  readonly source: string;
  /** What people call it, for the audit log. */
  readonly sourceName: string;
  /** The names of the person's groups there. Undefined: unknown, which changes nothing. */
  readonly groups: readonly string[] | undefined;
};

type Parts = Pick<Core, 'context' | 'service' | 'handles' | 'externalMembers'> & {
  readonly decisions: AccountDecisions;
  readonly teamSync: TeamSync;
  /** Whether this is an owner, and no other owner can sign in. */
  readonly isLastOwner: (accountId: string) => Promise<boolean>;
};

type GrantRef = RefOf<typeof signInTables.given>;

const nothing: GrantRecord = { role: '', before: '', groupIds: [], pending: [] };
const ranks: readonly ServiceRole[] = ['guest', 'member', 'administrator', 'owner'];

/**
 * Gives people roles and groups that follow from their groups at a provider, and takes them back. It remembers what it
 * has given, and leaves alone what was given by hand. If somebody has since taken something away by hand, it stays away
 * until the provider has taken it back, too.
 */
export class GroupSync {
  private readonly warn: Warn;

  constructor(private readonly parts: Parts) {
    this.warn = warnOnce(parts.context);
  }

  /**
   * Call this at each sign-in, before the session is opened, and in background checks, whose `review` can postpone each
   * loss. Writes only what has changed. Throws StoreError.
   */
  async refresh(person: ExternalMember, rules: GroupSyncRules, review: Review = immediately): Promise<void> {
    if (!person.groups) return;
    await this.parts.teamSync.refresh(person, person.groups, rules, review);
    const given = person.groups.flatMap((name) => (Object.hasOwn(rules, name) ? [rules[name] ?? {}] : []));
    const known = await readRow(
      this.parts.context.store,
      signInTables.given.at(person.accountId, person.source),
    );
    if (given.length === 0 && !known) return;
    const roles = given.flatMap(({ role }) => (role ? [role] : []));
    const wanted = roles.includes('owner') ? 'owner' : (roles[0] ?? '');
    const granted = known?.record.role ?? '';
    const isLoss = granted !== '' && granted !== wanted && wanted !== 'owner';
    if (!isLoss && wanted !== '') review.keeps('role');
    const changes = isLoss
      ? review.loses('role') && !(await this.parts.isLastOwner(person.accountId))
      : wanted !== granted && !review.mayBeStale;
    if (changes) await this.setRole(person, wanted);
    const channels = await this.idsOf(given.flatMap(({ group }) => (group ? [group] : [])));
    await this.setGroups(person, channels, review);
  }

  /** Takes back everything that a person has through a provider, for example because it is no longer linked. */
  async withdraw(person: Omit<ExternalMember, 'groups'>): Promise<void> {
    await this.refresh({ ...person, groups: [] }, {});
    await this.parts.teamSync.withdraw(person);
  }

  private async setRole(person: ExternalMember, wanted: GrantRecord['role']): Promise<void> {
    const { accountId, source, sourceName } = person;
    const { store } = this.parts.context;
    const profile = await findProfile(store, accountId);
    if (!profile) return;
    const place = signInTables.given.at(accountId, source);
    try {
      await this.parts.decisions.place(
        profile.record.username,
        { reads: [place] },
        (tx, account, [grant]) => {
          if (account?.id !== accountId || account.state !== 'active') return undefined;
          const known = grant?.record ?? nothing;
          const current = tx.staff.roleIn(account);
          const next = nextRole(known, current, wanted);
          if (next.role !== known.role || next.before !== known.before)
            put(tx, place, { ...known, role: next.role, before: next.before });
          if (next.result === current) return undefined;
          const { username } = account;
          tx.setStaff(tx.staff.with(accountId, username, next.result));
          const subject = { subjectId: accountId, subject: username, before: current, after: next.result };
          tx.log(undefined, { action: 'account.role', actor: sourceName, ...subject });
          return orderFor(account, { role: next.result === 'guest' ? 'guest' : 'member' });
        },
      );
    } catch (error) {
      // The last owner stays, and there is a limit for administrators. Neither keeps anybody from signing in.
      if (!(error instanceof ChatError) || !isLimit(error)) throw error;
      this.warn(accountId, { err: error, accountId, source }, 'a role from a provider could not be changed');
    }
  }

  private async setGroups(person: ExternalMember, wanted: readonly string[], review: Review): Promise<void> {
    const { accountId, source } = person;
    const place = signInTables.given.at(accountId, source);
    const known = (await readRow(this.parts.context.store, place))?.record ?? nothing;
    for (const id of wanted) review.keeps(`channel ${id}`);
    const lost = [...known.groupIds, ...known.pending].filter(
      (id) => !wanted.includes(id) && review.loses(`channel ${id}`),
    );
    const fresh: string[] = [];
    for (const id of wanted) {
      if (known.groupIds.includes(id) || review.mayBeStale) continue;
      // Who is a member already was added by hand, unless an earlier attempt did it and was interrupted.
      if (known.pending.includes(id) || (await this.parts.externalMembers.stateOf(accountId, id)) === 'no')
        fresh.push(id);
    }
    if (lost.length === 0 && fresh.length === 0) return;
    // Noted first, so that everything that was given can be taken back.
    await this.note(place, (grant) => ({ ...grant, pending: [...new Set([...grant.pending, ...fresh])] }));
    const { done: added, unsure } = await this.each(person, fresh, async (id) =>
      this.parts.externalMembers.add(accountId, id),
    );
    const { done: removed } = await this.each(person, lost, async (id) =>
      this.parts.externalMembers.remove(accountId, id),
    );
    await this.note(place, (grant) => ({
      ...grant,
      groupIds: [...new Set([...grant.groupIds, ...added])].filter((id) => !removed.includes(id)),
      // Otherwise a membership of unknown outcome would count as added by hand.
      pending: grant.pending.filter(
        (id) => unsure.includes(id) || (!fresh.includes(id) && !removed.includes(id)),
      ),
    }));
  }

  /** Returns the groups for which the action has succeeded, or may have. A full or deleted group keeps nobody from signing in. */
  private async each(
    { accountId, source }: ExternalMember,
    groupIds: readonly string[],
    act: (groupId: string) => Promise<void>,
  ): Promise<Record<'done' | 'unsure', readonly string[]>> {
    const done: string[] = [];
    const unsure: string[] = [];
    for (const groupId of groupIds) {
      try {
        await act(groupId);
        done.push(groupId);
      } catch (error) {
        if (!(error instanceof ChatError)) throw error;
        if (error.code === 'UNAVAILABLE') unsure.push(groupId);
        if (error.reason === 'CONVERSATION_NOT_FOUND') done.push(groupId);
        const details = { err: error, accountId, groupId, source };
        this.warn(accountId + groupId, details, 'a membership from a provider could not be changed');
      }
    }
    return { done, unsure };
  }

  private async note(place: GrantRef, change: (grant: GrantRecord) => GrantRecord): Promise<void> {
    await this.parts.service.change({
      reads: [place],
      apply: (tx, [grant]) => put(tx, place, change(grant?.record ?? nothing)),
    });
  }

  private async idsOf(handles: readonly string[]): Promise<readonly string[]> {
    const ids = new Set<string>();
    for (const handle of handles) {
      try {
        const id = await this.parts.handles.require(handle.replace(/^#/, ''));
        if (!isEncrypted(id)) ids.add(id);
        else
          this.warn(handle, { handle }, "the sign-in configuration can't add people to an encrypted channel");
      } catch (error) {
        // A failed read must not look like a channel that the person has lost.
        if (!(error instanceof ChatError) || error.code === 'UNAVAILABLE') throw error;
        this.warn(handle, { handle }, 'the sign-in configuration refers to a channel that does not exist');
      }
    }
    return [...ids];
  }
}

/** The role that a person has next, and what to remember of it. */
export function nextRole(
  known: Pick<GrantRecord, 'role' | 'before'>,
  current: ServiceRole,
  wanted: GrantRecord['role'],
): Pick<GrantRecord, 'role' | 'before'> & { readonly result: ServiceRole } {
  // Somebody has changed the role since.
  if (known.role !== '' && known.role === wanted && current !== known.role)
    return { ...known, result: current };
  const base = known.role !== '' && current === known.role ? known.before || 'member' : current;
  if (wanted === '' || ranks.indexOf(wanted) <= ranks.indexOf(base))
    return { role: '', before: '', result: base };
  return { role: wanted, before: base, result: wanted };
}

function put(tx: ServiceTransaction, place: GrantRef, grant: GrantRecord): void {
  const isEmpty = grant.role === '' && grant.groupIds.length === 0 && grant.pending.length === 0;
  if (isEmpty) tx.delete(place);
  else tx.put(place, grant);
}

function isLimit({ reason }: ChatError): boolean {
  return reason === 'LAST_SERVICE_OWNER' || reason === 'STAFF_TOO_MANY';
}
