import type { Core } from '../../../chat/chat-host.js';
import type { Caller } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { authorize } from '../../../chat/membership/group-permissions.js';
import { readPolicy } from '../../../chat/membership/read-policy.js';
import { foldUsername } from '../../../chat/people/username.js';
import { urgentLimits } from '../../../model/content/urgent.js';
import type { EscalationStep } from '../../../model/content/urgent.js';
import { maxNameLength } from '../../../model/limits.js';
import type { PolicyReach, StepReach } from '../../../model/policy-reach.js';
import { escalationReasons } from '../escalation/reasons.js';
import { StepChecker } from './step-checker.js';
import type { NamedStep, StepCheckerDependencies } from './step-checker.js';

/** Shows a channel's owners whom each step reaches. Guests learn no team and no member of one. */
export class PolicyPreviews {
  constructor(private readonly dependencies: StepCheckerDependencies & Pick<Core, 'accesses'>) {}

  /**
   * `unsaved`: steps that are being edited, which need not be valid yet. Default: the stored ones. Throws OWNERS_ONLY,
   * ESCALATION_TEAMS_DENIED or ESCALATION_POLICY_INVALID.
   */
  async get(caller: Caller, groupId: string, unsaved?: readonly EscalationStep[]): Promise<PolicyReach> {
    const { context, accesses, mailer } = this.dependencies;
    authorize((await accesses.requireGroup(caller, groupId)).member, 'own');
    if (caller.guest && unsaved?.some(({ teams }) => teams.length > 0))
      throw new ChatError(escalationReasons.ESCALATION_TEAMS_DENIED);
    if (unsaved && !isBounded(unsaved)) throw new ChatError(escalationReasons.ESCALATION_POLICY_INVALID);
    const checker = new StepChecker(this.dependencies, groupId);
    const named =
      unsaved?.map(toNamed) ??
      (await Promise.all(
        (await readPolicy(context.store, groupId)).steps.map(async (one) => checker.named(one)),
      ));
    const steps: StepReach[] = [];
    for (const step of named) steps.push(await checker.describe(step, !caller.guest));
    return { steps, hasMailServer: mailer.isAvailable };
  }
}

function isBounded(steps: readonly EscalationStep[]): boolean {
  return (
    steps.length <= urgentLimits.maxSteps &&
    steps.every(
      ({ people, teams, hookId = '' }) =>
        people.length + teams.length <= urgentLimits.maxNames &&
        [...people, ...teams, hookId].every(
          (name) => name.length <= 2 * maxNameLength && !name.includes('\0'),
        ),
    )
  );
}

function toNamed(step: EscalationStep): NamedStep {
  const teams = [...new Set(step.teams.map(foldUsername))];
  return {
    ...step,
    people: [...new Set(step.people)],
    teams,
    hasNames: step.people.length + teams.length > 0,
  };
}
