import type { Command } from 'commander';
import { withServerOptions } from '../../session/admin-session.js';
import { examples } from '../../session/command.js';
import { onThisMachine } from './on-this-machine.js';

/** Loaded on demand, because other commands need no server. */
const load = async () => import('./run-upgrade.js');

export function addUpgradeCommands(program: Command): void {
  const upgrade = program
    .command('upgrade')
    .description('keep the option to go back to the previous version, or finish an upgrade')
    .addHelpText(
      'after',
      examples('holdfast upgrade hold', 'holdfast upgrade status', 'holdfast upgrade finalize'),
    );
  withServerOptions(upgrade.command('hold'))
    .description('keep the data readable by the previous version until you finalize the upgrade')
    .addHelpText(
      'after',
      `
On a single server, run this after you install the new version and before you
start it. In a cluster, run it on any one node before you upgrade the last node.
` + examples('holdfast upgrade hold'),
    )
    .action(onThisMachine(async (request, output) => (await load()).runHold(request, output)));
  withServerOptions(upgrade.command('status'))
    .description('show whether the upgrade is finished, and what would prevent going back')
    .addHelpText('after', examples('holdfast upgrade status'))
    .action(onThisMachine(async (request, output) => (await load()).runStatus(request, output)));
  const finalize = withServerOptions(upgrade.command('finalize'));
  finalize
    .option('--allow-missing', 'upgrade a single server although some old messages are lost')
    .description('upgrade the data and turn on all new features; this cannot be undone')
    .addHelpText('after', examples('holdfast upgrade finalize'))
    .action(
      onThisMachine(async (request, output) =>
        (await load()).runFinalize(request, output, finalize.getOptionValue('allowMissing') === true),
      ),
    );
}
