import { Option } from 'commander';
import type { Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import type { DefaultGroup, ServiceInfo } from '../../../client/types.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { table } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';

type ServiceOptions = { readonly name?: string; readonly layout?: ServiceInfo['defaultLayout'] };

/** Adds the commands for the service's name, default layout and default groups to `admin`. */
export function addSetupCommands(admin: Command): void {
  const command = commandsOf(admin);

  command(
    'service',
    "show or change the service's name and default layout",
    'service',
    'service --name Acme --layout team',
  )
    .option('--name <name>', "shown in the page, also before logging in; '' for none")
    .addOption(
      new Option('--layout <layout>', 'for people who have not chosen one').choices(['bubbles', 'team']),
    )
    .action(
      administrate<ServiceOptions>(async ({ admin: calls, session }, _, options) => {
        const isChange = (options.name ?? options.layout) !== undefined;
        const change = { name: options.name, defaultLayout: options.layout };
        const { name = '', defaultLayout } = await (isChange ? calls.updateSetup(change) : calls.setup());
        const named = name === '' ? 'has no name' : `is called ${printable(name)}`;
        session.output.print(`The service ${named}. Its default layout is ${defaultLayout}.`, {
          name,
          default_layout: defaultLayout,
        });
      }),
    );

  command(
    'default-groups',
    'show or replace the groups that every new member joins',
    "default-groups '#general' '#random'",
    'default-groups --none',
  )
    .argument('[groups...]', "each a '#handle', or an id as shown by groups")
    .option('--none', 'let new members join no group')
    .action(
      administrate<{ readonly none?: boolean }>(
        async ({ admin: calls, session }, names, { none = false }) => {
          if (none && names.length > 0) throw new CliError(exitStatus.usage, 'give either groups or --none');
          const isChange = none || names.length > 0;
          const { defaultGroups } = await (isChange
            ? calls.updateSetup({ defaultGroups: names.map(groupReference) })
            : calls.setup());
          const text =
            defaultGroups.length > 0 ? table(defaultGroups.map(row)) : 'There are no default groups.';
          session.output.print(text, { default_groups: defaultGroups });
        },
      ),
    );
}

/** The '#' of a handle is optional, because a shell needs quotes for it. */
export function groupReference(text: string): string {
  return /^(#|g[\w-]{22}$)/.test(text) ? text : `#${text}`;
}

function row({ id, title, handle, effective }: DefaultGroup): readonly string[] {
  return [
    printable(handle === '' ? id : `#${handle}`),
    printable(title),
    effective ? '' : 'admits nobody now',
  ];
}
