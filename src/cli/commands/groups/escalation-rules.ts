// The options and the output that a channel's policy and a shared policy have in common.
import { InvalidArgumentError, type Command } from 'commander';
import type { ChatClient } from '../../../client/chat-client.js';
import { printable } from '../../../client/display-text/printable.js';
import { TeamClient } from '../../../client/rpc/team-client.js';
import {
  urgentLimits,
  type EscalationRules,
  type EscalationStep,
  type PolicyReach,
} from '../../../client/rpc/urgent-client.js';
import { seconds, secondsText } from '../../arguments/duration.js';
import { formatStep, parseStep, separateTeams } from '../../arguments/escalation-step.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { reachJson } from '../../output/reach-lines.js';

export type RuleOptions = {
  readonly repeat?: number;
  readonly pageAgain?: number;
  readonly step?: readonly EscalationStep[];
  readonly repeatSteps?: number;
  readonly repeatStepsAfter?: number;
};

/** The keys of `RuleOptions`. */
export const ruleOptions = ['repeat', 'pageAgain', 'step', 'repeatSteps', 'repeatStepsAfter'];

/** `hooks`: the steps can call webhooks. */
export function withRuleOptions(command: Command, { hooks }: { readonly hooks: boolean }): Command {
  return command
    .option('--repeat <time>', 'how often to repeat notifications, from 30s to 1h', seconds)
    .option(
      '--page-again <time>',
      'page again if an acknowledged alert is still unresolved after this time, from 1m to 1d, or "off"',
      (text) => (text === 'off' ? 0 : Math.min(seconds(text), 2 ** 31)),
    )
    .option(
      '--step <step>',
      `a delay, then the people or teams to notify, such as '5m ann @oncall'; add next:SCHEDULE for the person whose turn comes next, or +email to send email${hooks ? ', or hook:ID to call a webhook' : ''}; repeat this option for each step`,
      (text, previous: readonly EscalationStep[] | undefined) => [...(previous ?? []), parseStep(text)],
    )
    .option(
      '--repeat-steps <count>',
      'how many more times to run the steps if nobody acknowledges, from 0 to 10',
      repeatCount,
    )
    .option(
      '--repeat-steps-after <time>',
      'the wait after the last step before they run again, from 30s to 1d (default: 5m)',
      (text) => Math.min(seconds(text), 2 ** 31),
    );
}

function repeatCount(text: string): number {
  if (!/^\d+$/.test(text) || Number(text) > urgentLimits.maxPolicyRepeats)
    throw new InvalidArgumentError(`Enter a number from 0 to ${urgentLimits.maxPolicyRepeats}.`);
  return Number(text);
}

/** The fields that the options change. */
export async function changedRules(
  client: ChatClient,
  { repeat, pageAgain, step, repeatSteps, repeatStepsAfter }: RuleOptions,
  before: Pick<EscalationRules, 'repeats'>,
): Promise<Partial<EscalationRules>> {
  if (repeatStepsAfter !== undefined && !(repeatSteps ?? before.repeats))
    throw new CliError(
      exitStatus.usage,
      "The steps don't repeat. Add --repeat-steps, such as --repeat-steps 2.",
    );
  const teams = step ? await TeamClient.of(client).list() : [];
  return {
    ...(repeat !== undefined && { repeatSeconds: repeat }),
    ...(pageAgain !== undefined && { pageAgainSeconds: pageAgain }),
    ...(step && { steps: step.map((one) => separateTeams(one, teams)) }),
    ...(repeatSteps !== undefined && { repeats: repeatSteps }),
    ...(repeatStepsAfter !== undefined && { repeatAfterSeconds: repeatStepsAfter }),
  };
}

export function ruleRows(rules: EscalationRules): string[][] {
  const { repeatSeconds, pageAgainSeconds, steps, repeats } = rules;
  const { repeatAfterSeconds = urgentLimits.defaultRepeatAfterSeconds } = rules;
  const times = repeats === 1 ? 'once' : `${repeats} times`;
  return [
    ['repeat', secondsText(repeatSeconds)],
    ...(pageAgainSeconds ? [['page again', secondsText(pageAgainSeconds)]] : []),
    ...steps.map((step, at) => [`step ${at + 1}`, printable(formatStep(step))]),
    ...(steps.length === 0 ? [['steps', 'none']] : []),
    ...(repeats
      ? [['repeat steps', `${times}, ${secondsText(repeatAfterSeconds)} after the last step`]]
      : []),
  ];
}

export function rulesJson(rules: EscalationRules, reach?: PolicyReach) {
  const { repeatSeconds, pageAgainSeconds, steps, repeats } = rules;
  const { repeatAfterSeconds = urgentLimits.defaultRepeatAfterSeconds } = rules;
  return {
    repeat_seconds: repeatSeconds,
    ...(pageAgainSeconds ? { page_again_seconds: pageAgainSeconds } : {}),
    ...(repeats ? { repeats, repeat_after_seconds: repeatAfterSeconds } : {}),
    steps: steps.map(({ afterSeconds, people, teams, nextIn, teamsWithheld, email, hookId = null }, i) => ({
      after_seconds: afterSeconds,
      people,
      teams,
      ...(nextIn && { next_in: nextIn }),
      ...(teamsWithheld && { teams_withheld: true }),
      email,
      hook_id: hookId,
      ...(reach?.steps[i] && { reach: reachJson(reach.steps[i]) }),
    })),
  };
}
