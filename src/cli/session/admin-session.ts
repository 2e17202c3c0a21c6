import { userInfo } from 'node:os';
import type { Command } from 'commander';
import { GrpcTransports } from '../../client-node/grpc-transports.js';
import { ChatClient } from '../../client/chat-client.js';
import { ClientError } from '../../client/client-error.js';
import { AdminClient } from '../../client/rpc/admin-client.js';
import { programName } from '../../platform/text/program-name.js';
import { serverWords } from '../../platform/text/server-words.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { act, examples, type Action } from './command.js';
import type { CliSession } from './session.js';

/** Which server on this machine is meant. */
export type ServerOptions = { readonly config?: string | undefined; readonly nodeId?: string | undefined };

/** What an administrator's command works with. */
export type Administrator = {
  readonly admin: AdminClient;
  readonly client: ChatClient;
  readonly session: CliSession;
};

type Work<Options extends object> = (
  administrator: Administrator,
  args: readonly string[],
  options: Options & ServerOptions,
) => Promise<void>;

const patience = 5_000;

/** Makes commands below `admin`, with the options that name a server on this machine. Each has examples. */
export function commandsOf(admin: Command) {
  return (name: string, description: string, ...lines: readonly string[]): Command =>
    withServerOptions(admin.command(name))
      .description(description)
      .addHelpText(
        'after',
        examples(...lines.map((line) => (line.includes('| holdfast ') ? line : `holdfast admin ${line}`))),
      );
}

export function withServerOptions(command: Command): Command {
  return command
    .option('--config <file>', "the server's configuration file, if this machine has several")
    .option('--node-id <id>', "the node's ID, if this machine has several nodes");
}

/**
 * Runs an action of administrators: through the socket in the data folder of a server on this machine or, with --as or --server,
 * as somebody who is logged in.
 */
export function administrate<Options extends object>(action: Work<Options>) {
  return act(asAdministrator(action));
}

/** Like `administrate`, for a command that has its session already. */
export function asAdministrator<Options extends object>(
  action: Work<Options>,
): Action<Options & ServerOptions> {
  return async (session, args, options) => {
    const { as, server = [] } = session.options;
    if (as !== undefined || server.length > 0) {
      const { client } = await session.loggedIn();
      await inOwnWords(action({ admin: AdminClient.of(client), client, session }, args, options));
      return;
    }
    const opened = await openSocket(options);
    session.output.administered = serverWords(options.config, options.nodeId);
    try {
      await inOwnWords(
        action({ admin: AdminClient.of(opened.client), client: opened.client, session }, args, options),
      );
    } finally {
      await opened.close();
    }
  };
}

/** Replaces an error text that is meant for members: administrators can name any conversation. */
async function inOwnWords(work: Promise<void>): Promise<void> {
  await work.catch((cause: unknown) => {
    if (!(cause instanceof ClientError) || cause.reason !== 'CONVERSATION_NOT_FOUND') throw cause;
    const { reason } = cause;
    const message = `Conversation not found. Run "${programName()} admin reports" to see the IDs. (${reason})`;
    throw new CliError(exitStatus.refused, message, { cause, reason });
  });
}

/** Throws CliError REFUSED if no server is running with the data. */
export async function openSocket({ config, nodeId }: ServerOptions) {
  // Loaded on demand, because other commands need no server.
  const { findOperatorSocket, operatorHeader } = await import('../../operations/operator/operator-client.js');
  const { serveExitStatus } = await import('../../process/exit-status.js');
  const found = await findOperatorSocket({ configPath: config, nodeId, env: process.env }).catch(
    (cause: unknown) => {
      const status = serveExitStatus(cause);
      if (status === undefined || !(cause instanceof Error)) throw cause;
      throw new CliError(status === 1 ? exitStatus.refused : exitStatus.usage, cause.message, { cause });
    },
  );
  const transports = new GrpcTransports();
  const transport = transports.through(found.path, { [operatorHeader]: operatorName() });
  const client = ChatClient.create({
    servers: ['this machine'],
    createTransport: () => transport,
    addresses: 'grpc',
    patience,
  });
  const close = async () => {
    transports.close();
    await found.close();
  };
  return { client, transport, close };
}

/** Who is at the machine, behind sudo, too. It is noted in the audit log. */
export function operatorName(): string {
  const { SUDO_USER: behind } = process.env;
  if (behind !== undefined && behind !== '') return behind;
  try {
    return userInfo().username;
  } catch {
    // A user without a name, as in many containers.
    return '';
  }
}
