import type { Command } from 'commander';
import type { LocalConfigRequest } from '../../../config/local-config.js';
import type { GlobalOptions } from '../../arguments/global-options.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { Output } from '../../output/output.js';
import type { ServerOptions } from '../../session/admin-session.js';

type Work = (request: LocalConfigRequest, output: Output, args: readonly string[]) => Promise<void>;

/** The action of a command that works on the files of a server on this machine, and needs no session. */
export function onThisMachine(work: Work): (...received: unknown[]) => Promise<void> {
  return async (...received) => {
    const command = received.at(-1) as Command;
    const globals = command.optsWithGlobals<GlobalOptions>();
    if (globals.server !== undefined)
      throw new CliError(
        exitStatus.usage,
        "This command does not support --server. Run it on the server's machine.",
      );
    const { config, nodeId } = command.opts<ServerOptions>();
    try {
      await work({ configPath: config, nodeId, env: process.env }, new Output(globals), command.args);
    } catch (cause) {
      const { serveExitStatus } = await import('../../../process/exit-status.js');
      const status = serveExitStatus(cause);
      if (status === undefined || !(cause instanceof Error)) throw cause;
      throw new CliError(status, cause.message, { cause });
    }
  };
}
