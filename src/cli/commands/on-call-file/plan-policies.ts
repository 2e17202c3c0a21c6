import { isDeepStrictEqual } from 'node:util';
import {
  defaultPolicy,
  urgentLimits,
  type EscalationRules,
  type EscalationStep,
} from '../../../model/content/urgent.js';
import { difference } from './difference.js';
import { policyEntry, sortedNames } from './entries.js';
import type { PolicyEntry, StepEntry } from './file-schema.js';
import { sharedName } from './plan-teams.js';
import type { Plan } from './plan.js';
import type { Path } from './yaml-text.js';

/** Returns the rules of all shared policies, as they are once the file is applied. */
export function planPolicies(plan: Plan): ReadonlyMap<string, EscalationRules> {
  const { workspace, setup, file } = plan;
  const { policies = [] } = file.data;
  const all = new Map<string, EscalationRules>(setup.policies.map((one) => [one.name, one]));
  plan.requireDistinct(policies.map(({ name }, i) => [['policies', i], name]));
  plan.requireRoom(
    ['policies'],
    'policies',
    [...setup.policies, ...policies].map(({ name }) => name),
    urgentLimits.maxSharedPolicies,
  );
  for (const [i, entry] of policies.entries()) {
    const at = ['policies', i];
    const name = sharedName(plan, at, entry.name);
    const saved = setup.policies.find((one) => one.name === name);
    const rules = readRules(plan, at, entry);
    all.set(name, rules);
    if (rules.steps.length === 0) file.report(at, 'A shared policy needs at least one step.');
    for (const [j, { hookId }] of rules.steps.entries())
      if (hookId)
        file.report(
          [...at, 'steps', j, 'hook'],
          "A shared policy can't have a hook, because hooks belong to one channel.",
        );
    const owners = entry.owners
      ? plan.nameSet([...at, 'owners'], entry.owners, 'person')
      : sortedNames(saved?.owners ?? []);
    const details = difference(saved && { owners: sortedNames(saved.owners), ...policyEntry(saved) }, {
      owners,
      ...policyEntry(rules),
    });
    plan.settle(details.length > 0);
    if (details.length === 0) continue;
    if (saved?.mayEdit === false)
      file.report(at, `Only admins and the owners of the policy ${name} can change it.`);
    const save = async (version: number) =>
      workspace.ask(async () => workspace.policies.setSharedPolicy({ ...rules, name, owners }, version));
    const run = async (): Promise<void> => {
      const result = await save(saved?.version ?? 0);
      // A new policy without owners gets its creator.
      if (entry.owners && !isDeepStrictEqual(sortedNames(result.owners), owners)) await save(result.version);
    };
    plan.changes.push({ action: saved ? 'update' : 'create', kind: 'policy', name, at, details, run });
  }
  return all;
}

export function readRules(plan: Plan, at: Path, entry: PolicyEntry): EscalationRules {
  const limits = urgentLimits;
  const seconds = (
    key: 'notify_every' | 'repeat_after' | 'page_again',
    min: number,
    max: number,
  ): number | undefined => {
    const text = entry[key];
    return text === undefined ? undefined : plan.seconds([...at, key], text, min, max);
  };
  const { repeats = 0 } = entry;
  const steps = (entry.steps ?? []).map((step, i) => readStep(plan, [...at, 'steps', i], step));
  for (const [i, { afterSeconds }] of steps.entries())
    if (afterSeconds <= (steps[i - 1]?.afterSeconds ?? -1))
      plan.defer(
        [...at, 'steps', i, 'after'],
        'Each step must be later than the one before it. Delays count from the start of the alert.',
      );
  const repeatAfter = seconds('repeat_after', limits.minRepeatAfterSeconds, limits.maxRepeatAfterSeconds);
  if (repeats === 0 && repeatAfter !== undefined)
    plan.file.report([...at, 'repeat_after'], '"repeat_after" needs "repeats".');
  if (repeats > 0 && steps.length === 0) plan.defer([...at, 'repeats'], 'There are no steps to repeat.');
  return {
    steps,
    repeatSeconds:
      seconds('notify_every', limits.minRepeatSeconds, limits.maxRepeatSeconds) ??
      defaultPolicy.repeatSeconds,
    repeats,
    repeatAfterSeconds: repeats > 0 ? (repeatAfter ?? limits.defaultRepeatAfterSeconds) : undefined,
    pageAgainSeconds: seconds('page_again', limits.minPageAgainSeconds, limits.maxPageAgainSeconds) ?? 0,
  };
}

function readStep(
  plan: Plan,
  at: Path,
  { after, notify = [], next_in = [], email = false, hook }: StepEntry,
): EscalationStep {
  const named = plan.nameSet([...at, 'notify'], notify, 'person', 'team', 'schedule');
  const people = named.filter((name) => plan.names.find(name)?.kind === 'person');
  const nextIn = plan.nameSet([...at, 'next_in'], next_in, 'schedule');
  const count = named.length + nextIn.length;
  if (count === 0 && !email && hook === undefined)
    plan.defer(at, 'A step needs "notify", "next_in", "email" or "hook".');
  if (count > urgentLimits.maxNames)
    plan.file.report(at, `A step can have up to ${urgentLimits.maxNames} names.`);
  return {
    afterSeconds: plan.seconds([...at, 'after'], after, 0, urgentLimits.maxStepSeconds),
    people,
    teams: named.filter((name) => !people.includes(name)),
    nextIn,
    email,
    ...(hook !== undefined && { hookId: hook }),
  };
}

/** The people, teams and schedules in the steps. */
export function namesIn({ steps }: EscalationRules): readonly string[] {
  return steps.flatMap(({ people, teams, nextIn = [] }) => [...people, ...teams, ...nextIn]);
}
