import type { Command } from 'commander';
import { wholeNumber } from '../../arguments/whole-number.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { examples, wantsJson } from '../../session/command.js';

type Options = {
  readonly nodes: number;
  readonly startPort: number;
  readonly data: string;
  readonly tls?: boolean;
  readonly awaitRestore?: boolean;
};

export function addClusterCommand(program: Command): void {
  program
    .command('cluster')
    .description('run a whole cluster on this machine, for testing and development')
    .option(
      '--nodes <count>',
      'the number of nodes; five nodes can survive two failures, and three nodes can survive one',
      wholeNumber,
      5,
    )
    .option(
      '--start-port <port>',
      "the first node's gRPC port; the other ports are derived from it (for example, 8888 gives web port 8080 and Raft port 9888)",
      wholeNumber,
      8_888,
    )
    .option('--data <folder>', "the folder for the nodes' data", 'cluster_data')
    .option('--tls', 'use TLS, with a new certificate authority (CA) in the data folder')
    .option('--await-restore', "don't accept requests until a backup has been restored")
    .addHelpText(
      'after',
      examples('holdfast cluster', 'holdfast cluster --nodes 3 --start-port 9000 --data /tmp/three'),
    )
    .action(async (options: Options, command: Command) => {
      const { PlanError, planCluster } = await import('../../../cluster/launcher/cluster-plan.js');
      const { isLaunchFailure, launch } = await import('../../../cluster/launcher/launch.js');
      try {
        await launch(planCluster(options), process.env, { json: wantsJson(command) });
      } catch (error) {
        if (isLaunchFailure(error)) throw new CliError(exitStatus.refused, error.message, { cause: error });
        if (error instanceof PlanError) throw new CliError(exitStatus.usage, error.message);
        throw error;
      }
    });
}
