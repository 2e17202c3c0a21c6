import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import { UrgentClient, defaultPolicy, type SharedPolicy } from '../../../client/rpc/urgent-client.js';
import { formatStep } from '../../arguments/escalation-step.js';
import { usernamesIn } from '../../arguments/typed-people.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { table } from '../../output/lines.js';
import { act, examples } from '../../session/command.js';
import { confirm } from '../../session/confirmation.js';
import type { CliSession } from '../../session/session.js';
import { changedRules, ruleRows, rulesJson, withRuleOptions, type RuleOptions } from './escalation-rules.js';

type SetOptions = RuleOptions & { readonly owners?: string };

/** The first argument is no person, so similar usernames would be a wrong hint. */
const noHint = () => undefined;

export function addSharedPolicyCommands(oncall: Command): void {
  const policy = oncall
    .command('policy')
    .description('manage escalation policies that several channels share')
    .addHelpText(
      'after',
      examples(
        "holdfast oncall policy set production --step '0s @primary'",
        "holdfast escalation '#ops' --shared production",
      ),
    );
  const named = (name: string, description: string, ...shown: readonly string[]): Command =>
    policy
      .command(name)
      .description(description)
      .argument('<name>', "the policy's name, such as production")
      .addHelpText('after', examples(...shown.map((line) => `holdfast oncall policy ${name} ${line}`)));

  policy
    .command('list')
    .description('list the shared policies')
    .addHelpText('after', examples('holdfast oncall policy list'))
    .action(
      act(async (session) => {
        const policies = await UrgentClient.of((await session.loggedIn()).client).listSharedPolicies();
        const rows = policies.map(({ name, steps }) =>
          [name, steps.map(formatStep).join(', ')].map((cell) => printable(cell)),
        );
        if (session.options.json) for (const one of policies) print(session, one);
        else if (rows.length === 0) session.output.note('There are no shared policies.');
        else session.output.print(table(rows), {});
      }),
    );

  named('show', 'show a shared policy', 'production').action(
    act(async (session, [name = '']) => {
      print(session, await requireSharedPolicy(UrgentClient.of((await session.loggedIn()).client), name));
    }, noHint),
  );

  const set = named(
    'set',
    'create a shared policy, or change it for all channels that use it',
    "production --step '0s @primary' --step '10m next:primary ann +email'",
    'production --repeat-steps 3 --repeat-steps-after 10m',
  );
  withRuleOptions(set, { hooks: false })
    .option(
      '--owners <usernames>',
      'who can edit it besides admins, separated by commas (default: its creator)',
    )
    .action(
      act<SetOptions>(async (session, [name = ''], options) => {
        const { client } = await session.loggedIn();
        const urgent = UrgentClient.of(client);
        const before = await findSharedPolicy(urgent, name);
        if (!before && !options.step)
          throw new CliError(
            exitStatus.usage,
            `There is no shared policy named ${printable(name)}. To create it, add --step.`,
          );
        const settings = {
          ...(before ?? { name, owners: [], repeatSeconds: defaultPolicy.repeatSeconds, steps: [] }),
          ...(await changedRules(client, options, before ?? {})),
          ...(options.owners !== undefined && { owners: usernamesIn([options.owners]) }),
        };
        print(session, await urgent.setSharedPolicy(settings, before?.version ?? 0));
      }, noHint),
    );

  named('delete', 'delete a shared policy that no channel uses', 'production')
    .option('--yes', 'skip the confirmation')
    .action(
      act<{ yes?: boolean }>(async (session, [typed = ''], { yes = false }) => {
        const urgent = UrgentClient.of((await session.loggedIn()).client);
        const { name } = await requireSharedPolicy(urgent, typed);
        const shown = `the shared policy ${printable(name)}`;
        await confirm(session, { question: `Delete ${shown}?`, effect: `This deletes ${shown}`, yes });
        await urgent.deleteSharedPolicy(name);
        session.output.print(`Deleted ${shown}.`, { deleted: name });
      }, noHint),
    );
}

export async function requireSharedPolicy(urgent: UrgentClient, name: string): Promise<SharedPolicy> {
  const policy = await findSharedPolicy(urgent, name);
  if (policy) return policy;
  throw new CliError(
    exitStatus.refused,
    `There is no shared policy named ${printable(name)}. Run 'holdfast oncall policy list' to see them.`,
  );
}

async function findSharedPolicy(urgent: UrgentClient, name: string): Promise<SharedPolicy | undefined> {
  return (await urgent.listSharedPolicies()).find((one) => one.name === name.toLowerCase());
}

function print({ output }: CliSession, policy: SharedPolicy): void {
  const { name, owners, version, mayEdit, optedOut = [] } = policy;
  const rows = [
    ['name', printable(name)],
    ['owners', printable(owners.join(', ') || 'none')],
    ...ruleRows(policy),
    ...(optedOut.length > 0 ? [['not paged in quiet hours', printable(optedOut.join(', '))]] : []),
  ];
  output.print(table(rows), {
    name,
    owners,
    version,
    may_edit: mayEdit,
    opted_out: optedOut,
    ...rulesJson(policy),
  });
}
