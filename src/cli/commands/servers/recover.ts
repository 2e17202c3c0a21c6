import type { Command } from 'commander';
import { act, examples } from '../../session/command.js';
import { portNumber } from './init-join.js';
import type { RecoverFlags } from './run-recover.js';

export function addRecoverCommand(program: Command): void {
  program
    .command('recover')
    .description('rebuild a cluster from a surviving node after most nodes are permanently lost')
    .argument('[config]', "the node's configuration file (default: the installed one)")
    .option('--node-id <id>', 'the ID of the surviving node on this machine')
    .option(
      '--address <host>',
      "this node's new address, if it has changed; use HOST:PORT if the Raft port is not 9888",
    )
    .option(
      '--peer-port <number>',
      'the port for requests between nodes; separate from the Raft port',
      portNumber,
    )
    .option(
      '--from <folder>',
      'the data folder of another surviving node, or a copy of it; can be repeated',
      (value: string, previous: readonly string[] | undefined) => [...(previous ?? []), value],
    )
    .option(
      '--salvage',
      'use a damaged data folder if it is newer than the undamaged ones, and keep damaged records',
    )
    .option('--no-sessions', 'sign everyone out, and end all bot tokens')
    .option(
      '--allow-second-cluster',
      'continue even if another node may already be running a recovered cluster',
    )
    .option('-y, --yes', 'skip the confirmation')
    .addHelpText(
      'after',
      examples(
        'holdfast recover /etc/holdfast/config.json --node-id alpha',
        'holdfast recover config.json --address zeta.example --from /mnt/beta --no-sessions',
      ),
    )
    .action(
      act<RecoverFlags>(async (session, [config], flags) =>
        (await import('./run-recover.js')).runRecover(session, config, flags),
      ),
    );
}
