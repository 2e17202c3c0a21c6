import type { Core } from '../../../chat/chat-host.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { authorize } from '../../../chat/membership/group-permissions.js';
import { readPolicy } from '../../../chat/membership/read-policy.js';
import { foldUsername } from '../../../chat/people/username.js';
import { teamNamesIn } from '../../../chat/urgent/step-teams.js';
import { urgentLimits, type EscalationStep } from '../../../model/content/urgent.js';
import { maxNameLength } from '../../../model/limits.js';
import type { PolicyReach, StepReach } from '../../../model/policy-reach.js';
import { escalationReasons } from '../escalation/reasons.js';
import { requireSharedRules } from '../escalation/shared-policies.js';
import { StepChecker, type NamedStep, type StepCheckerDependencies } from './step-checker.js';

/** Shows a channel's owners whom each step reaches. Guests learn no team and no member of one. */
export class PolicyPreviews {
  constructor(private readonly dependencies: StepCheckerDependencies & Pick<Core, 'accesses'>) {}

  /**
   * `unsaved`: steps that are being edited, which need not be valid yet, or the name of a shared policy. Default: the stored
   * steps. Throws OWNERS_ONLY, ESCALATION_TEAMS_DENIED, ESCALATION_POLICY_INVALID or SHARED_POLICY_NOT_FOUND.
   */
  async get(
    caller: Caller,
    groupId: string,
    unsaved?: readonly EscalationStep[] | string,
  ): Promise<PolicyReach> {
    const { context, accesses, mailer } = this.dependencies;
    authorize((await accesses.requireGroup(caller, groupId)).member, 'own');
    if (caller.guest && (typeof unsaved === 'string' || teamNamesIn(unsaved ?? []).length > 0))
      throw new ChatError(escalationReasons.ESCALATION_TEAMS_DENIED);
    const checker = new StepChecker(this.dependencies, groupId);
    let named: readonly NamedStep[];
    if (typeof unsaved === 'object') {
      if (!isBounded(unsaved)) throw new ChatError(escalationReasons.ESCALATION_POLICY_INVALID);
      named = unsaved.map(toNamed);
    } else {
      const { store } = context;
      const stored = await (unsaved === undefined
        ? readPolicy(store, groupId)
        : requireSharedRules(store, unsaved));
      named = await Promise.all(stored.steps.map(async (one) => checker.named(one)));
    }
    const steps: StepReach[] = [];
    for (const step of named) steps.push(await checker.describe(step, !caller.guest));
    return { steps, hasMailServer: mailer.isAvailable };
  }
}

function isBounded(steps: readonly EscalationStep[]): boolean {
  return (
    steps.length <= urgentLimits.maxSteps &&
    steps.every(
      ({ people, teams, nextIn = [], hookId = '' }) =>
        people.length + teams.length + nextIn.length <= urgentLimits.maxNames &&
        [...people, ...teams, ...nextIn, hookId].every(
          (name) => name.length <= 2 * maxNameLength && !name.includes('\0'),
        ),
    )
  );
}

function toNamed(step: EscalationStep): NamedStep {
  const teams = [...new Set(step.teams.map(foldUsername))];
  const nextIn = [...new Set(step.nextIn?.map(foldUsername))];
  return {
    ...step,
    people: [...new Set(step.people)],
    teams,
    nextIn,
    hasNames: step.people.length + teams.length + nextIn.length > 0,
  };
}
