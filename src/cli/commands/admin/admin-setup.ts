import { Option, type Command } from 'commander';
import { printable } from '../../../client/display-text/printable.js';
import type { DefaultGroup, Layout } from '../../../client/types.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { table } from '../../output/lines.js';
import { administrate, commandsOf } from '../../session/admin-session.js';

type ServiceOptions = { readonly name?: string; readonly layout?: Exclude<Layout, 'team'> | 'compact' };

/** Adds the commands for the service's name, default layout and default groups to `admin`. */
export function addSetupCommands(admin: Command): void {
  const command = commandsOf(admin);

  command(
    'service',
    "show or change the workspace's name and default layout",
    'service',
    'service --name Acme --layout compact',
  )
    .option('--name <name>', "the name shown in the web app and on its sign-in page; '' removes it")
    .addOption(
      new Option('--layout <layout>', "the layout for people who haven't chosen one").choices([
        'standard',
        'compact',
        'bubbles',
      ]),
    )
    .action(
      administrate<ServiceOptions>(async ({ admin: calls, session }, _, options) => {
        const isChange = (options.name ?? options.layout) !== undefined;
        const layout: Layout | undefined = options.layout === 'compact' ? 'team' : options.layout;
        const change = { name: options.name, defaultLayout: layout };
        const { name = '', defaultLayout } = await (isChange ? calls.updateSetup(change) : calls.setup());
        const named = name === '' ? 'has no name' : `is called ${printable(name)}`;
        session.output.print(
          `The workspace ${named}. Its default layout is ${defaultLayout === 'team' ? 'compact' : defaultLayout}.`,
          { name, default_layout: defaultLayout },
        );
      }),
    );

  command(
    'default-channels',
    'show or set the channels that new members join automatically',
    "default-channels '#general' '#random'",
    'default-channels --none',
  )
    .argument('[channels...]', 'the channels, each as \'#handle\' or an ID from "admin channels"')
    .option('--none', 'remove all default channels')
    .action(
      administrate<{ readonly none?: boolean }>(
        async ({ admin: calls, session }, names, { none = false }) => {
          if (none && names.length > 0)
            throw new CliError(exitStatus.usage, 'specify either channel names or --none, not both');
          const isChange = none || names.length > 0;
          const { defaultGroups } = await (isChange
            ? calls.updateSetup({ defaultGroups: names.map(groupReference) })
            : calls.setup());
          const text =
            defaultGroups.length > 0 ? table(defaultGroups.map(row)) : 'There are no default channels.';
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
    effective ? '' : "new members can't join it right now",
  ];
}
