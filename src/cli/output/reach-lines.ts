import { printable } from '../../client/display-text/printable.js';
import {
  reachLists,
  type EscalationStep,
  type HookState,
  type PolicyReach,
  type ReachList,
  type StepReach,
} from '../../client/rpc/urgent-client.js';

const labels: Readonly<Record<ReachList, string>> = {
  push: 'by push',
  contact: 'by a contact method',
  email: 'by email',
  optedOut: 'not paged during their quiet hours',
  quiet: 'in quiet hours now',
  noDevice: 'notifications not enabled on any device',
  noAddress: 'no email address',
  absent: 'not in this channel',
  inactive: 'disabled, or a bot',
  emptyTeams: 'empty or unknown teams',
};

const hookLines: Readonly<Record<HookState, string>> = {
  working: 'calls the outgoing webhook',
  failing: 'calls the outgoing webhook, but its last request failed',
  gone: "can't call the outgoing webhook, because the webhook or its bot was removed or disabled",
};

/** Whom each step of a policy reaches. */
export function reachLines(
  steps: readonly EscalationStep[],
  { steps: reaches, hasMailServer }: PolicyReach,
): string[] {
  return reaches.flatMap((reach, i) => {
    const { email = false, people = [], teams = [], nextIn = [], teamsWithheld = false } = steps[i] ?? {};
    const emailsEarlier =
      email && hasMailServer && people.length + teams.length + nextIn.length === 0 && !teamsWithheld;
    const details = [
      ...reachLists
        .filter((name) => reach[name].length > 0)
        .map((name) => `${labels[name]}: ${reach[name].join(', ')}`),
      ...(reach.omittedCount > 0 ? [`and ${reach.omittedCount} more`] : []),
      ...(teamsWithheld ? ['teams are hidden from guests'] : []),
      ...(emailsEarlier ? ['emails the people from earlier steps, if they have an email address'] : []),
      ...(email && !hasMailServer ? ['no email is sent, because this workspace has no mail server'] : []),
      ...(reach.hook ? [hookLines[reach.hook]] : []),
    ];
    const heading = reach.reachesNobody ? `Warning: step ${i + 1} reaches no one.` : `Step ${i + 1} reaches:`;
    return [heading, ...details.map((line) => `  ${printable(line)}`)];
  });
}

export function reachJson(reach: StepReach) {
  const { push, email, quiet, absent, inactive } = reach;
  return {
    reaches_nobody: reach.reachesNobody,
    push,
    email,
    quiet,
    no_device: reach.noDevice,
    no_address: reach.noAddress,
    absent,
    inactive,
    contact: reach.contact,
    opted_out: reach.optedOut,
    empty_teams: reach.emptyTeams,
    omitted_count: reach.omittedCount,
    hook: reach.hook ?? null,
  };
}
