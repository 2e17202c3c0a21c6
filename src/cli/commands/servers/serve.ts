import type { Command } from 'commander';
import { CliError } from '../../errors/cli-error.js';
import { examples, wantsJson } from '../../session/command.js';

type ServeCommandOptions = { readonly nodeId?: string; readonly ownerLink?: boolean };

export function addServeCommand(program: Command): void {
  program
    .command('serve')
    .argument('[config]', 'a JSON configuration file; without one, the default settings are used')
    .option('--node-id <id>', 'run as the cluster node with this ID')
    .option(
      '--owner-link',
      "if the workspace has no owner yet, print a link for creating the owner's account",
    )
    .description('run a server')
    .addHelpText(
      'after',
      examples(
        'holdfast serve',
        'holdfast serve config.json',
        'holdfast serve config_distributed.json --node-id node2',
      ),
    )
    .action(
      async (
        configPath: string | undefined,
        { nodeId, ownerLink }: ServeCommandOptions,
        command: Command,
      ) => {
        // Loaded on demand, because other commands need no server.
        const { serve, serveExitStatus } = await import('../../../server/main.js');
        try {
          await serve({ configPath, nodeId, env: process.env, json: wantsJson(command), ownerLink });
        } catch (cause) {
          const status = serveExitStatus(cause);
          if (status === undefined || !(cause instanceof Error)) throw cause;
          throw new CliError(status, cause.message, { cause });
        }
      },
    );
}
