import { Option, type Command } from 'commander';
import { hasReason } from '../../../client/client-error.js';
import { printable } from '../../../client/display-text/printable.js';
import {
  UrgentClient,
  type EscalationPolicy,
  type PolicyReach,
  type UrgentSenders,
} from '../../../client/rpc/urgent-client.js';
import { groupFrom, groupHelp } from '../../arguments/group-argument.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { table } from '../../output/lines.js';
import { reachLines } from '../../output/reach-lines.js';
import { act, examples } from '../../session/command.js';
import {
  changedRules,
  ruleOptions,
  ruleRows,
  rulesJson,
  withRuleOptions,
  type RuleOptions,
} from './escalation-rules.js';
import { requireSharedPolicy } from './shared-policies.js';

type PolicyOptions = RuleOptions & {
  readonly senders?: UrgentSenders;
  readonly clearSteps?: boolean;
  readonly shared?: string;
  readonly own?: boolean;
  readonly dryRun?: boolean;
};

export function addEscalationCommand(program: Command): void {
  const command = program
    .command('escalation')
    .argument('<channel>', groupHelp)
    .addOption(
      new Option(
        '--senders <role>',
        'who can send urgent messages; "admins" means the channel\'s owners and moderators',
      ).choices(['members', 'admins', 'nobody']),
    );
  withRuleOptions(command, { hooks: true })
    .addOption(
      new Option('--clear-steps', 'remove all steps').conflicts(['step', 'repeatSteps', 'repeatStepsAfter']),
    )
    .addOption(
      new Option(
        '--shared <name>',
        "use a shared policy, which 'holdfast oncall policy list' shows",
      ).conflicts([...ruleOptions, 'clearSteps', 'own']),
    )
    .option('--own', 'stop using a shared policy, and start from a copy of it')
    .option('--dry-run', 'show who the new policy would reach, without saving it')
    .description(
      "show a channel's escalation policy; owners can also change it and see who would be notified",
    )
    .addHelpText(
      'after',
      examples(
        "holdfast escalation '#ops'",
        "holdfast escalation '#ops' --step '0s @oncall' --step '5m ann +email'",
        "holdfast escalation '#ops' --step '0s @oncall' --step '5m next:oncall' --repeat-steps 2",
        "holdfast escalation '#ops' --senders admins --repeat 5m",
        "holdfast escalation '#ops' --page-again 30m",
        "holdfast escalation '#ops' --shared production",
      ),
    )
    .action(
      act<PolicyOptions>(
        async (session, [group = ''], options) => {
          const { senders, clearSteps, shared, own, dryRun = false } = options;
          const { client } = await session.loggedIn();
          const { id } = await groupFrom(client, group);
          const urgent = UrgentClient.of(client);
          const before = await urgent.getPolicy(id);
          const rules = {
            ...(await changedRules(client, options, before)),
            ...(clearSteps && { steps: [], repeats: 0 }),
          };
          if (before.shared !== undefined && !own && Object.keys(rules).length > 0)
            throw new CliError(
              exitStatus.refused,
              `This channel uses the shared policy ${printable(before.shared)}. Edit it with 'holdfast oncall policy set', or add --own.`,
            );
          const change = { ...(senders && { senders }), ...rules, ...(own && { shared: '' }) };
          const chosen = shared === undefined ? undefined : await requireSharedPolicy(urgent, shared);
          const wanted: EscalationPolicy = chosen
            ? { senders: before.senders, ...change, ...chosen, shared: chosen.name }
            : { ...before, ...change };
          const isChanged = chosen !== undefined || Object.keys(change).length > 0;
          const request = wanted.shared ? { ...wanted, steps: [] } : wanted;
          const policy = isChanged && !dryRun ? await urgent.setPolicy(id, request) : wanted;
          const reach = dryRun
            ? await urgent.previewPolicy(id, isChanged ? request : undefined)
            : await savedReach(urgent, id);
          const details = reach && reach.steps.length > 0 ? ['', ...reachLines(policy.steps, reach)] : [];
          session.output.print([policyLines(policy), ...details].join('\n'), {
            conversation_id: id,
            senders: policy.senders,
            ...(policy.shared ? { shared: policy.shared } : {}),
            ...rulesJson(policy, reach),
            ...(reach && { mail_server: reach.hasMailServer }),
          });
          if (dryRun) session.output.note('Nothing was saved.');
        },
        ([group], _options, reason) => (reason.startsWith('GROUP_') ? group : undefined),
      ),
    );
}

/** Undefined for members who are not owners. */
async function savedReach(urgent: UrgentClient, id: string): Promise<PolicyReach | undefined> {
  return urgent.previewPolicy(id).catch((error: unknown) => {
    if (hasReason(error, 'OWNERS_ONLY', 'BOT_SCOPE_DENIED')) return undefined;
    throw error;
  });
}

function policyLines(policy: EscalationPolicy): string {
  const { senders, shared } = policy;
  return table([
    ['senders', senders],
    ...(shared ? [['shared policy', printable(shared)]] : []),
    ...ruleRows(policy),
  ]);
}
