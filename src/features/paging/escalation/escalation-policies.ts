import { isDeepStrictEqual } from 'node:util';
import type { Core } from '../../../chat/chat-host.js';
import type { Caller } from '../../../chat/context/types.js';
import { afterCommit } from '../../../chat/errors/after-commit.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { GroupAccess } from '../../../chat/membership/access.js';
import { authorize, requireWritable } from '../../../chat/membership/group-permissions.js';
import { readPolicy, resolvePolicy } from '../../../chat/membership/read-policy.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import type { PolicyRecord } from '../../../chat/tables/policy-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { teamNamesIn } from '../../../chat/urgent/step-teams.js';
import { changeGroup } from '../../../chat/writer/change-group.js';
import { isEncryptedDirect } from '../../../model/content/encryption.js';
import { defaultPolicy, type EscalationPolicy, type EscalationStep } from '../../../model/content/urgent.js';
import type { EscalationHooks } from '../../integrations/bots/outgoing-hooks/escalation-hooks.js';
import { checkedRules, normalized, requireTeams, type CheckedRules } from './policy-rules.js';
import { escalationReasons } from './reasons.js';
import { confirmUse, readNames, requireSharedRules } from './shared-policies.js';

type EscalationPoliciesDependencies = Pick<Core, 'context' | 'accesses' | 'usernames' | 'writers'> & {
  readonly escalationHooks: EscalationHooks;
};

type Request = {
  readonly caller: Caller;
  readonly access: GroupAccess;
  readonly policy: EscalationPolicy;
};

/** What a request saves: the channel's own rules, or a link to a shared policy. `saved`: the row that it replaces. */
type Decision = { readonly saved: PolicyRecord } & (
  | { readonly rules: CheckedRules; readonly shared?: never }
  | { readonly shared: string; readonly rules?: never }
);

/**
 * Who may send urgent messages in a group, and how they escalate. Members read it; owners change it. Guests don't learn its
 * teams, or anything that a shared policy names.
 */
export class EscalationPolicies {
  constructor(private readonly dependencies: EscalationPoliciesDependencies) {}

  async get(caller: Caller, groupId: string): Promise<EscalationPolicy> {
    const { context, accesses } = this.dependencies;
    const access = await accesses.requireGroup(caller, groupId);
    return this.view(caller, access, await readPolicy(context.store, groupId));
  }

  /** Throws MEMBER_NOT_FOUND, TEAM_NOT_FOUND, HOOK_NOT_FOUND or one of `escalationReasons`. */
  async set(caller: Caller, groupId: string, policy: EscalationPolicy): Promise<EscalationPolicy> {
    const { context, accesses, usernames, writers, escalationHooks } = this.dependencies;
    const { store } = context;
    const access = await accesses.requireGroup(caller, groupId);
    authorize(access.member, 'own');
    if (isEncryptedDirect(groupId)) throw new ChatError('ENCRYPTION_EXCLUDES');
    if (
      policy.steps.some(({ teamsWithheld }) => teamsWithheld) ||
      (caller.guest && isHiddenFromGuests(policy))
    )
      throw new ChatError(escalationReasons.ESCALATION_TEAMS_DENIED);
    const request = { caller, access, policy };
    let decision = await this.decide(request);
    const steps = decision.rules?.steps ?? [];
    await requireTeams(store, steps, context.now());
    for (const { hookId } of steps) if (hookId) await escalationHooks.require(groupId, hookId);
    const actor = await usernames.writer(caller);
    const stored = await changeGroup(writers.group(groupId), {
      names: [actor.folded, ...steps.flatMap(({ people }) => people)],
      // The row can hold 1,000 names of teams.
      weight: 130,
      prepare: async () => {
        const current = await this.decide(request);
        // The checks above were made for the other kind of policy.
        if (current.shared !== decision.shared) throw new ChatError('CONTENDED');
        decision = current;
      },
      apply: (commit) => {
        commit.actor(actor, 'own');
        requireWritable(commit.group);
        const numberOf = (name: string) => {
          const member = commit.member(name);
          if (member?.state !== 'in') throw new ChatError('MEMBER_NOT_FOUND', { about: name });
          return member.number;
        };
        const { saved, rules, shared } = decision;
        const { senders } = policy;
        const record: PolicyRecord = rules
          ? {
              senders,
              ...rules,
              steps: rules.steps.map((step) => ({ ...step, people: step.people.map(numberOf) })),
            }
          : { ...saved, senders, shared };
        commit.putRow(tables.escalationPolicy.key(groupId), tables.escalationPolicy.encode(record));
        commit.changeHead({});
        return record;
      },
    });
    const { shared } = stored;
    if (shared !== undefined && !(await afterCommit(async () => confirmUse(store, shared)))) {
      await afterCommit(async () => this.restore(groupId, stored, decision.saved));
      throw new ChatError(escalationReasons.SHARED_POLICY_NOT_FOUND, { about: shared });
    }
    return afterCommit(async () => this.view(caller, access, await resolvePolicy(store, stored)));
  }

  /** The optional fields that a request leaves out keep their values. */
  private async decide({ caller, access, policy }: Request): Promise<Decision> {
    const { store } = this.dependencies.context;
    const saved: PolicyRecord =
      (await readRow(store, tables.escalationPolicy.at(access.id)))?.record ?? defaultPolicy;
    const current = await resolvePolicy(store, saved);
    if (caller.guest && isHiddenFromGuests(current))
      throw new ChatError(escalationReasons.ESCALATION_TEAMS_DENIED);
    const name = policy.shared ?? current.shared;
    if (name) {
      const rules = await requireSharedRules(store, name);
      const isChoice = policy.shared !== undefined && policy.steps.length === 0;
      if (!isChoice && !isUnchanged(policy, await this.view(caller, access, { ...saved, ...rules })))
        throw new ChatError(escalationReasons.ESCALATION_POLICY_SHARED, { about: rules.shared });
      return { saved, shared: rules.shared };
    }
    const { steps } = policy;
    const rules = checkedRules({
      repeatSeconds: policy.repeatSeconds,
      steps,
      pageAgainSeconds: policy.pageAgainSeconds ?? current.pageAgainSeconds,
      // Without steps, nothing is left to repeat.
      repeats: policy.repeats ?? (steps.length > 0 ? current.repeats : 0),
      repeatAfterSeconds: policy.repeatAfterSeconds ?? current.repeatAfterSeconds,
    });
    return { saved, rules };
  }

  /** Takes back a link to a shared policy that was deleted at the same moment. */
  private async restore(groupId: string, linked: PolicyRecord, before: PolicyRecord): Promise<void> {
    const { context, writers } = this.dependencies;
    let isLinked = true;
    await changeGroup(writers.group(groupId), {
      names: [],
      weight: 130,
      prepare: async () => {
        isLinked =
          (await readRow(context.store, tables.escalationPolicy.at(groupId)))?.record.shared ===
          linked.shared;
      },
      apply: (commit) => {
        if (!isLinked) return;
        commit.putRow(tables.escalationPolicy.key(groupId), tables.escalationPolicy.encode(before));
        commit.changeHead({});
      },
    });
  }

  /** Leaves out deleted accounts. */
  private async view(
    { guest }: Caller,
    access: GroupAccess,
    record: PolicyRecord,
  ): Promise<EscalationPolicy> {
    const { context, accesses } = this.dependencies;
    const numbers = record.steps.flatMap(({ people }) => people);
    const memberOf = await accesses.membersIn(access, [], numbers);
    const namesOf = await readNames(
      context.store,
      record.steps.flatMap(({ shared }) => shared?.accountIds ?? []),
    );
    const steps = record.steps.map(({ people, hookId, shared, teams, nextIn, ...rest }): EscalationStep => {
      const members = people.map((number) => memberOf(number).username).filter((name) => name !== '');
      const others = namesOf(shared?.accountIds ?? []);
      const step = { ...rest, ...(hookId !== '' && { hookId }) };
      return guest && teams.length + others.length + (nextIn?.length ?? 0) > 0
        ? { ...step, people: members, teams: [], teamsWithheld: true }
        : { ...step, people: [...members, ...others], teams, ...(nextIn && { nextIn }) };
    });
    return { ...record, steps, ...(guest && { shared: undefined }) };
  }
}

function isHiddenFromGuests({ steps, shared }: EscalationPolicy | PolicyRecord): boolean {
  return Boolean(shared) || teamNamesIn(steps).length > 0;
}

/** Whether a request only sends back the rules that the client has read. */
function isUnchanged(given: EscalationPolicy, shown: EscalationPolicy): boolean {
  const fields = ['repeatSeconds', 'pageAgainSeconds', 'repeats'] as const;
  return (
    fields.every((field) => given[field] === undefined || given[field] === (shown[field] ?? 0)) &&
    (!shown.repeats || [undefined, shown.repeatAfterSeconds].includes(given.repeatAfterSeconds)) &&
    isDeepStrictEqual(given.steps.map(normalized), shown.steps.map(normalized))
  );
}
