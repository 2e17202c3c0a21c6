// A channel's link to a shared policy is in another partition than the policy, so no commit can check both. A deletion reads
// the policy's row, looks for links, and commits only if the row is unchanged. A channel stores its link, and then rewrites the
// row (`confirmUse`). So either the deletion finds the link, or the channel finds the policy gone and takes its link back.
import { isDeepStrictEqual } from 'node:util';
import type { Core } from '../../../chat/chat-host.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { sharedRules } from '../../../chat/membership/read-policy.js';
import { readAvailable } from '../../../chat/people/schedule-lookup.js';
import { isTeamName } from '../../../chat/people/team-lookup.js';
import { foldUsername, validateUsername } from '../../../chat/people/username.js';
import type { AuditNote } from '../../../chat/service/service-transaction.js';
import { Staff, type Actor } from '../../../chat/service/staff.js';
import { conversationIds, groupRange } from '../../../chat/store-access/conversation-ids.js';
import { optimistically } from '../../../chat/store-access/optimistic.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import type { PolicyRecord, SharedPolicyRecord } from '../../../chat/tables/policy-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { readWholeStepTeams } from '../../../chat/urgent/step-teams.js';
import { urgentLimits, type SharedPolicy, type SharedPolicySettings } from '../../../model/content/urgent.js';
import type { Store } from '../../../storage/kv/store.js';
import { hasOptedOut } from '../../messaging/notifications/quiet-hours/is-quiet.js';
import { checkedRules, requireTeams } from './policy-rules.js';
import { escalationReasons } from './reasons.js';

type NamesOf = (accountIds: readonly string[]) => readonly string[];

/** Escalation policies that any channel can use. The routes have refused guests already. */
export class SharedPolicies {
  constructor(private readonly core: Pick<Core, 'context' | 'service'>) {}

  async list(actor: Actor): Promise<readonly SharedPolicy[]> {
    const { store } = this.core.context;
    const [rows, staff] = await read(store, [tables.sharedPolicy.range(), tables.staff.at()]);
    const namesOf = await readNames(
      store,
      rows.flatMap(({ record }) => accountIdsIn(record)),
    );
    return Promise.all(
      rows.map(async ({ parts: [name], record }) =>
        this.withOptOuts(viewOf(name, record, namesOf, mayEdit(actor, Staff.from(staff), record)), record),
      ),
    );
  }

  /** `version`: 0 creates the policy. A request that would change nothing succeeds with any version, so it can be repeated. */
  async set(actor: Actor, settings: SharedPolicySettings, version: number): Promise<SharedPolicy> {
    const { context, service } = this.core;
    const { store } = context;
    const name = checkedName(settings.name);
    const by = await this.describe(actor);
    const { record, canEdit } = await optimistically(async () => {
      const [row, head] = await read(store, [tables.sharedPolicy.at(name), tables.logHead.at()]);
      const before = row?.record;
      if (!before && version > 0)
        throw new ChatError(escalationReasons.SHARED_POLICY_NOT_FOUND, { about: name });
      const owners = version === 0 && settings.owners.length === 0 && by.actor ? [by.actor] : settings.owners;
      const after = await this.toRecord({ ...settings, owners }, before);
      const count = before ? 0 : await store.count(tables.sharedPolicy.range());
      if (count >= urgentLimits.maxSharedPolicies)
        throw new ChatError(escalationReasons.SHARED_POLICIES_TOO_MANY);
      const summary = summaryOf(after, await readNames(store, accountIdsIn(after)));
      return service.change({
        reads: [tables.sharedPolicy.at(name), tables.logHead.at()],
        adds: !before,
        apply: (tx, [current, currentHead]) => {
          // Each creation adds to the log, so its head guards the count.
          const isLast = count === urgentLimits.maxSharedPolicies - 1;
          if (
            current?.record.version !== before?.version ||
            (isLast && currentHead?.revision !== head?.revision)
          )
            return undefined;
          if (before && isDeepStrictEqual({ ...after, version: before.version }, before))
            return { record: before, canEdit: mayEdit(actor, tx.staff, before) };
          if (before && version === 0) throw new ChatError(escalationReasons.SHARED_POLICY_NAME_TAKEN);
          if (before && !mayEdit(actor, tx.staff, before))
            throw new ChatError(escalationReasons.SHARED_POLICY_OWNERS_ONLY);
          if (before && before.version !== version)
            throw new ChatError(escalationReasons.SHARED_POLICY_CHANGED);
          tx.put(tables.sharedPolicy.at(name), after);
          const action = before ? 'shared-policy.edit' : 'shared-policy.create';
          tx.log(actor, { action, ...by, subject: name, after: summary });
          return { record: after, canEdit: mayEdit(actor, tx.staff, after) };
        },
      });
    });
    return afterCommit(async () =>
      this.withOptOuts(viewOf(name, record, await readNames(store, accountIdsIn(record)), canEdit), record),
    );
  }

  /** Idempotent. The refusal names no channel, because the caller may not know of it. */
  async delete(actor: Actor, given: string): Promise<void> {
    const { context, service } = this.core;
    const { store } = context;
    const name = checkedName(given);
    const by = await this.describe(actor);
    await optimistically(async () => {
      const [row, staff] = await read(store, [tables.sharedPolicy.at(name), tables.staff.at()]);
      if (!row) return true;
      const requireRight = (all: Staff): void => {
        if (!mayEdit(actor, all, row.record))
          throw new ChatError(escalationReasons.SHARED_POLICY_OWNERS_ONLY);
      };
      requireRight(Staff.from(staff));
      if (await isInUse(store, name))
        throw new ChatError(escalationReasons.SHARED_POLICY_IN_USE, { about: name });
      const before = summaryOf(row.record, await readNames(store, accountIdsIn(row.record)));
      return service.change({
        reads: [tables.sharedPolicy.at(name)],
        apply: (tx, [current]) => {
          if (current?.revision !== row.revision) return undefined;
          requireRight(tx.staff);
          tx.delete(tables.sharedPolicy.at(name));
          tx.log(actor, { action: 'shared-policy.delete', ...by, subject: name, before });
          return true;
        },
      });
    });
  }

  private async toRecord(
    settings: SharedPolicySettings,
    before: SharedPolicyRecord | undefined,
  ): Promise<SharedPolicyRecord> {
    const { store, now } = this.core.context;
    const { steps, ...times } = checkedRules(settings);
    const { owners } = settings;
    if (
      steps.length === 0 ||
      steps.some(({ hookId }) => hookId !== '') ||
      owners.length > urgentLimits.maxPolicyOwners
    )
      throw new ChatError(escalationReasons.SHARED_POLICY_INVALID);
    await requireTeams(store, steps, now());
    const idsOf = await readIds(
      store,
      [...owners, ...steps.flatMap(({ people }) => people)],
      before ? accountIdsIn(before) : [],
    );
    return {
      ...times,
      steps: steps.map(({ afterSeconds, people, teams, nextIn = [], email }) => ({
        afterSeconds,
        accountIds: idsOf(people),
        teams,
        nextIn,
        email,
      })),
      ownerIds: idsOf(owners),
      version: (before?.version ?? 0) + 1,
    };
  }

  /** For the audit log, which knows only the names of admins. */
  private async withOptOuts(policy: SharedPolicy, { steps }: SharedPolicyRecord): Promise<SharedPolicy> {
    if (!policy.mayEdit) return policy;
    const { store, now } = this.core.context;
    const named = steps.map(({ accountIds, ...step }) => ({
      ...step,
      shared: { name: policy.name, accountIds },
    }));
    // A schedule pages its people while they are on call, and then quiet hours don't apply.
    const teams = (await readWholeStepTeams(store, named, now())).filter(
      ({ isSchedule, kind }) => isSchedule !== true || kind === 'next',
    );
    const people = new Map(
      teams.flatMap(({ members }) => members.map(([id, username]) => [id, username] as const)),
    );
    const found = await Promise.all(
      [...people].map(async ([id, username]) => ((await hasOptedOut(store, id)) ? [username] : [])),
    );
    const optedOut = found.flat().sort();
    return optedOut.length > 0 ? { ...policy, optedOut } : policy;
  }

  private async describe(actor: Actor): Promise<Pick<AuditNote, 'actor'>> {
    if (actor.kind === 'operator') return {};
    return {
      actor:
        (await readRow(this.core.context.store, tables.profile.at(actor.accountId)))?.record.username ?? '',
    };
  }
}

/** A shared policy as a channel would use it. Throws SHARED_POLICY_NOT_FOUND or SHARED_POLICY_NAME_INVALID. */
export async function requireSharedRules(
  store: Store,
  given: string,
): Promise<Omit<PolicyRecord, 'senders'> & { readonly shared: string }> {
  const name = checkedName(given);
  const row = await readRow(store, tables.sharedPolicy.at(name));
  if (!row) throw new ChatError(escalationReasons.SHARED_POLICY_NOT_FOUND, { about: name });
  return { ...sharedRules(name, row.record), shared: name };
}

/** Call it after a channel's link is stored. False if the policy has been deleted. */
export async function confirmUse(store: Store, name: string): Promise<boolean> {
  return transact(store, async (tx) => {
    const row = await tx.readRow(tables.sharedPolicy.at(name));
    if (row) tx.put(row, row.record);
    tx.useReserve();
    return row !== undefined;
  });
}

/** Returns a lookup from these account ids to usernames, which leaves out deleted accounts. */
export async function readNames(store: Store, accountIds: readonly string[]): Promise<NamesOf> {
  const rows = await read(
    store,
    [...new Set(accountIds)].map((id) => tables.profile.at(id)),
  );
  const names = new Map(
    rows.flatMap((row) =>
      row && row.record.state !== 'deleting' ? [[row.parts[0], row.record.username]] : [],
    ),
  );
  return (ids) => ids.flatMap((id) => names.get(id) ?? []);
}

/** The reverse of `readNames`. Only accounts among `presentIds` may be unable to answer a page. */
async function readIds(
  store: Store,
  usernames: readonly string[],
  presentIds: readonly string[],
): Promise<NamesOf> {
  for (const name of usernames) validateUsername(name, true);
  const names = [...new Set(usernames.map(foldUsername))];
  const rows = await read(
    store,
    names.map((name) => tables.account.at(name)),
  );
  const available = await readAvailable(
    store,
    rows.flatMap((row) => row?.record.id ?? []),
  );
  const ids = new Map<string, string>();
  for (const [i, about] of names.entries()) {
    const account = rows[i]?.record;
    if (!account || account.state === 'deleting' || account.state === 'reserved')
      throw new ChatError('ACCOUNT_NOT_FOUND', { about });
    const isEligible = available.has(account.id) && account.role !== 'guest';
    if (!isEligible && !presentIds.includes(account.id))
      throw new ChatError(escalationReasons.SHARED_POLICY_PERSON_INVALID, { about });
    ids.set(about, account.id);
  }
  return (given) => [...new Set(given.flatMap((name) => ids.get(foldUsername(name)) ?? []))];
}

/** An archived channel counts, because it can be restored. */
async function isInUse(store: Store, name: string): Promise<boolean> {
  const ids: string[] = [];
  for await (const id of conversationIds(store, groupRange())) ids.push(id);
  const rows = await read(
    store,
    ids.map((id) => [tables.escalationPolicy.at(id), tables.groupHead.at(id)] as const),
  );
  return rows.some(([policy, head]) => policy?.record.shared === name && head?.record.closed === false);
}

function checkedName(given: string): string {
  const name = foldUsername(given);
  if (!isTeamName(name)) throw new ChatError(escalationReasons.SHARED_POLICY_NAME_INVALID);
  return name;
}

function mayEdit(actor: Actor, staff: Staff, { ownerIds }: SharedPolicyRecord): boolean {
  return (
    actor.kind === 'operator' ||
    staff.roleOf(actor.accountId) !== undefined ||
    ownerIds.includes(actor.accountId)
  );
}

function accountIdsIn({ ownerIds, steps }: SharedPolicyRecord): readonly string[] {
  return [...ownerIds, ...steps.flatMap(({ accountIds }) => accountIds)];
}

function viewOf(
  name: string,
  { ownerIds, steps, ...rest }: SharedPolicyRecord,
  namesOf: NamesOf,
  canEdit: boolean,
): SharedPolicy {
  return {
    ...rest,
    name,
    owners: namesOf(ownerIds),
    steps: steps.map(({ accountIds, nextIn, ...step }) => ({
      ...step,
      people: namesOf(accountIds),
      ...(nextIn.length > 0 && { nextIn }),
    })),
    mayEdit: canEdit,
  };
}

/** For the audit log. */
function summaryOf({ ownerIds, steps, repeats }: SharedPolicyRecord, namesOf: NamesOf): string {
  const described = steps.map(({ afterSeconds, accountIds, teams, nextIn, email }) => {
    const names = [
      ...namesOf(accountIds),
      ...teams.map((one) => `@${one}`),
      ...nextIn.map((one) => `next in @${one}`),
    ];
    return `after ${afterSeconds}s ${[...names, ...(email ? ['email'] : [])].join(', ')}`;
  });
  return [
    `owners ${namesOf(ownerIds).join(', ') || '-'}`,
    ...described,
    ...(repeats ? [`repeats ${repeats}`] : []),
  ]
    .join('; ')
    .slice(0, 1_000);
}
