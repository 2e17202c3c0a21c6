import type { Core } from '../../../chat/chat-host.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { GroupAccess } from '../../../chat/membership/access.js';
import { authorize, requireWritable } from '../../../chat/membership/group-permissions.js';
import { readPolicy } from '../../../chat/membership/read-policy.js';
import { checkedTeamName, readTeams } from '../../../chat/people/team-lookup.js';
import { foldUsername, validateUsername } from '../../../chat/people/username.js';
import { requireSchema } from '../../../chat/store-access/schema.js';
import type { PolicyRecord } from '../../../chat/tables/policy-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { changeGroup } from '../../../chat/writer/change-group.js';
import { isEncryptedDirect } from '../../../model/content/encryption.js';
import { urgentLimits } from '../../../model/content/urgent.js';
import type { EscalationPolicy, EscalationStep } from '../../../model/content/urgent.js';
import type { EscalationHooks } from '../../integrations/bots/outgoing-hooks/escalation-hooks.js';
import { escalationReasons } from './reasons.js';

type EscalationPoliciesDependencies = Pick<Core, 'context' | 'accesses' | 'usernames' | 'writers'> & {
  readonly escalationHooks: EscalationHooks;
};

/** Who may send urgent messages in a group, and how they escalate. Members read it; owners change it. Guests don't learn its teams. */
export class EscalationPolicies {
  constructor(private readonly dependencies: EscalationPoliciesDependencies) {}

  async get(caller: Caller, groupId: string): Promise<EscalationPolicy> {
    const { context, accesses } = this.dependencies;
    const access = await accesses.requireGroup(caller, groupId);
    return this.view(caller, access, await readPolicy(context.store, groupId));
  }

  /** Throws ESCALATION_POLICY_INVALID, ESCALATION_TEAMS_DENIED, MEMBER_NOT_FOUND, TEAM_NOT_FOUND or HOOK_NOT_FOUND. */
  async set(caller: Caller, groupId: string, policy: EscalationPolicy): Promise<EscalationPolicy> {
    const { context, accesses, usernames, writers } = this.dependencies;
    const { store } = context;
    const access = await accesses.requireGroup(caller, groupId);
    authorize(access.member, 'own');
    if (isEncryptedDirect(groupId)) throw new ChatError('ENCRYPTION_EXCLUDES');
    await requireSchema(store, tables.escalationPolicy.sinceSchema);
    if (policy.steps.some(({ teamsWithheld }) => teamsWithheld) || (caller.guest && hasTeams(policy)))
      throw new ChatError(escalationReasons.ESCALATION_TEAMS_DENIED);
    // Older clients send a step back without `teamsWithheld`, which would drop its teams.
    // They don't send `pageAgainSeconds` either.
    let { pageAgainSeconds } = policy;
    const keepSaved = async (): Promise<void> => {
      const saved = await readPolicy(store, groupId);
      if (caller.guest && hasTeams(saved)) throw new ChatError(escalationReasons.ESCALATION_TEAMS_DENIED);
      pageAgainSeconds = policy.pageAgainSeconds ?? saved.pageAgainSeconds;
    };
    await keepSaved();
    if (!isValid(policy)) throw new ChatError(escalationReasons.ESCALATION_POLICY_INVALID);
    if (pageAgainSeconds) {
      if (!isBetween(pageAgainSeconds, urgentLimits.minPageAgainSeconds, urgentLimits.maxPageAgainSeconds))
        throw new ChatError(escalationReasons.ESCALATION_PAGE_AGAIN_INVALID);
      await requireSchema(store, tables.reopening.sinceSchema);
    }
    const steps = policy.steps.map(normalized);
    await this.requireTeamsAndHooks(groupId, steps);
    const actor = await usernames.writer(caller);
    const stored = await changeGroup(writers.group(groupId), {
      names: [actor.folded, ...steps.flatMap(({ people }) => people)],
      // The row can hold 1,000 names of teams.
      weight: 130,
      prepare: keepSaved,
      apply: (commit) => {
        commit.actor(actor, 'own');
        requireWritable(commit.group);
        const numberOf = (name: string) => {
          const member = commit.member(name);
          if (member?.state !== 'in') throw new ChatError('MEMBER_NOT_FOUND', { about: name });
          return member.number;
        };
        const record = {
          ...policy,
          pageAgainSeconds: pageAgainSeconds === 0 ? undefined : pageAgainSeconds,
          steps: steps.map((step) => ({ ...step, people: step.people.map(numberOf) })),
        };
        commit.putRow(tables.escalationPolicy.key(groupId), tables.escalationPolicy.encode(record));
        commit.changeHead({});
        return record;
      },
    });
    return this.view(caller, access, stored);
  }

  private async requireTeamsAndHooks(groupId: string, steps: readonly EscalationStep[]): Promise<void> {
    const { context, escalationHooks } = this.dependencies;
    const names = [...new Set(steps.flatMap(({ teams }) => teams))];
    const found = await readTeams(context.store, names, context.now());
    const missing = names.find((name) => !found.some((team) => team.name === name));
    if (missing !== undefined) throw new ChatError('TEAM_NOT_FOUND', { about: missing });
    for (const { hookId } of steps) if (hookId) await escalationHooks.require(groupId, hookId);
  }

  /** Leaves out deleted accounts. */
  private async view(
    { guest }: Caller,
    access: GroupAccess,
    record: PolicyRecord,
  ): Promise<EscalationPolicy> {
    const numbers = record.steps.flatMap(({ people }) => people);
    const memberOf = await this.dependencies.accesses.membersIn(access, [], numbers);
    const steps = record.steps.map(({ people, hookId, ...step }) => ({
      ...step,
      people: people.map((number) => memberOf(number).username).filter((name) => name !== ''),
      ...(guest && step.teams.length > 0 && { teams: [], teamsWithheld: true as const }),
      ...(hookId !== '' && { hookId }),
    }));
    return { ...record, steps };
  }
}

function hasTeams({ steps }: EscalationPolicy | PolicyRecord): boolean {
  return steps.some(({ teams }) => teams.length > 0);
}

function isValid({ repeatSeconds, steps }: EscalationPolicy): boolean {
  const { minRepeatSeconds, maxRepeatSeconds, maxSteps, maxStepSeconds, maxNames } = urgentLimits;
  return (
    isBetween(repeatSeconds, minRepeatSeconds, maxRepeatSeconds) &&
    steps.length <= maxSteps &&
    steps.every(
      ({ afterSeconds, people, teams, email, hookId }, i) =>
        isBetween(afterSeconds, (steps[i - 1]?.afterSeconds ?? -1) + 1, maxStepSeconds) &&
        isBetween(people.length + teams.length, email || hookId ? 0 : 1, maxNames),
    )
  );
}

function isBetween(value: number, min: number, max: number): boolean {
  return Number.isInteger(value) && value >= min && value <= max;
}

/** Validates and folds the names, and removes duplicates. */
function normalized({
  afterSeconds,
  people,
  teams,
  email,
  hookId = '',
}: EscalationStep): Required<Omit<EscalationStep, 'teamsWithheld' | 'nextIn'>> {
  for (const name of people) validateUsername(name, true);
  return {
    afterSeconds,
    people: [...new Set(people.map(foldUsername))],
    teams: [...new Set(teams.map(checkedTeamName))],
    email,
    hookId,
  };
}
