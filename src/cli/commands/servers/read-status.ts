import { existsSync } from 'node:fs';
import type { ClusterStatus } from '../../../client/types.js';
import { programName } from '../../../platform/text/program-name.js';
import { CliError } from '../../errors/cli-error.js';
import { asCliError } from '../../errors/report-error.js';
import { openSocket, type ServerOptions } from '../../session/admin-session.js';
import type { CliSession } from '../../session/session.js';
import { withStatusHint } from './status-hint.js';

/** Where `init --dir` and `join --dir` put the configuration, as seen from that folder. */
const configHere = 'config.json';

/**
 * Asks as the user who is signed in. If nobody is, or if no session can be checked because the nodes have no majority, asks
 * the server on this machine.
 */
export async function readStatus(session: CliSession, options: ServerOptions): Promise<ClusterStatus> {
  if (options.config !== undefined || options.nodeId !== undefined)
    return readHere(options).catch(async (error: unknown) => {
      const stopped = await findStopped([options]);
      throw error instanceof CliError && stopped !== undefined ? reworded(error, stopped) : error;
    });
  try {
    const { client } = await session.loggedIn();
    return await client.status();
  } catch (cause) {
    const error = withStatusHint(cause, programName());
    if (session.as !== undefined || session.options.server !== undefined) throw error;
    const places = [options, ...(existsSync(configHere) ? [{ config: configHere }] : [])];
    for (const place of places) {
      const status = await readHere(place).catch(() => undefined);
      if (status) return status;
    }
    throw explainFailure(error, await findStopped(places));
  }
}

/** Keeps the exit status and the reason, which scripts rely on. */
function explainFailure(error: unknown, stopped: string | undefined): unknown {
  const known = asCliError(error);
  if (known?.reason === 'UNREACHABLE' && stopped !== undefined)
    return reworded(known, known.message, stopped);
  if (known?.reason !== 'NOT_LOGGED_IN') return error;
  if (stopped !== undefined) return reworded(known, stopped, known.hint);
  const program = programName();
  const message =
    "No running server was found on this machine. On a server's machine, use sudo or add --config CONFIG.json. " +
    `If the server is stopped, start it with "${program} serve CONFIG.json".`;
  return reworded(known, message, [known.message, known.hint].filter(Boolean).join(' '));
}

function reworded({ status, reason, details, cause }: CliError, message: string, hint?: string): CliError {
  return new CliError(status, message, { cause, reason, details, hint });
}

async function findStopped(places: readonly ServerOptions[]): Promise<string | undefined> {
  const { describeStoppedServer } = await import('../../../operations/operator/stopped-server.js');
  for (const { config, nodeId } of places) {
    const text = await describeStoppedServer({ configPath: config, nodeId, env: process.env });
    if (text !== undefined) return text;
  }
  return undefined;
}

async function readHere(options: ServerOptions): Promise<ClusterStatus> {
  const { client, close } = await openSocket(options);
  try {
    return await client.status();
  } finally {
    await close();
  }
}
