import { similarNames } from '../../client/lookup/similar-names.js';
import { shellWord } from '../../platform/text/shell-word.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { asCliError } from '../errors/report-error.js';
import type { CliSession } from './session.js';

/** Commands that help after a refusal. GROUP stands for what the command has named first. */
const nextCommands: Readonly<Record<string, string>> = {
  GROUP_NOT_JOINED: 'channel join GROUP',
  MEMBER_NOT_FOUND: 'channel members GROUP',
  LAST_OWNER: 'channel role GROUP NAME owner',
  REGISTRATION_INVITED: 'account create GROUP --invitation LINK',
  NOT_YOURSELF: 'channel leave GROUP',
  ENCRYPTION_CONFIRMATION_NEEDED: 'encryption members GROUP',
  ENCRYPTED_DIRECT_NOT_FOUND: 'send GROUP TEXT',
};

/** Hints about encryption. Each command is in quotes. NAME stands for the name at the start of the message. */
const encryptionHints: Readonly<Record<string, string>> = {
  ENCRYPTION_NOT_SET_UP: 'Run "encryption setup".',
  ENCRYPTION_ALREADY_SET_UP: 'Run "encryption status" to see whether this device has your keys.',
  ENCRYPTION_DEVICE_UNAPPROVED: 'Run "encryption request" or "encryption recover".',
  ENCRYPTION_IDENTITY_CHANGED: 'Run "encryption verify NAME" or "encryption accept NAME".',
  ENCRYPTION_IDENTITY_RETIRED: 'Run "encryption reset".',
  ENCRYPTION_FORBIDDEN: 'An admin can run "admin encryption allow".',
  ENCRYPTED_NAME_MOVED:
    'Check with the other members outside Holdfast. Then use one of the IDs instead of the name, or run "encryption forget NAME".',
};

/** Adds a hint to an error. `nameFor`: who or which group a refusal with this reason concerns. */
export async function explain(
  error: unknown,
  session: CliSession,
  nameFor: (reason: string) => string | undefined,
): Promise<unknown> {
  const known = asCliError(error);
  if (!known) return error;
  const advice = encryptionHints[known.reason];
  if (advice !== undefined) {
    const name = shellWord(/^(.+?)(?:: | used to be )/.exec(known.message)?.[1] ?? 'NAME');
    const typed = (_: string, words: string) =>
      `"${session.output.commandLine(words.replace('NAME', () => name))}"`;
    return extended(known, advice.replace(/"(.+?)"/g, typed), {});
  }
  const argument = nameFor(known.reason);
  if (session.client && argument !== undefined && !argument.startsWith('id:')) {
    const names = await similarNames(session.client, known, argument);
    if (names.length > 0) return withNames(known, names);
  }
  const next = nextCommands[known.reason];
  if (next !== undefined && argument !== undefined) {
    const command = session.output.commandLine(next.replace('GROUP', () => shellWord(argument)));
    return extended(known, `Try: ${command}`, {});
  }
  if (known.reason === 'SERVER_SUPERSEDED') {
    const hint = `If you know that the workspace was deliberately moved back to this server, run "${session.output.commandLine('logout')}" and sign in again.`;
    return extended(known, hint, {});
  }
  if (known.reason === 'CONNECTION_LOST') {
    for (const server of session.triedServers) {
      if (!(await isWebPort(server))) continue;
      const message = `${server} is the web app's port. Use the server's gRPC port instead (8888 by default).`;
      return new CliError(exitStatus.unreachable, message, { cause: known, details: { servers: [server] } });
    }
    if (session.untriedServers.length > 0)
      return extended(known, `Tried ${session.triedServers.join(', ')}. ${otherServers(session)}`, {});
  }
  if (known.reason === 'UNREACHABLE' && known.hint === undefined) {
    const tried = session.triedServers;
    if (tried.length > 0) {
      return extended(known, `Tried ${tried.join(', ')}. ${otherServers(session)}`, { servers: tried });
    }
  }
  return known;
}

function otherServers({ untriedServers, options }: CliSession): string {
  if (untriedServers.length === 0) return 'To use a different server, add --server HOST:PORT.';
  const naming = options.server ? '--server' : 'HOLDFAST_SERVER';
  return `Run the command without ${naming} to try your saved servers: ${untriedServers.join(', ')}.`;
}

/** People sometimes use the address that they know from their browser. */
async function isWebPort(server: string): Promise<boolean> {
  try {
    const answer = await fetch(`http://${server}/healthz`, { signal: AbortSignal.timeout(1_000) });
    return answer.ok;
  } catch {
    return false;
  }
}

function withNames(error: CliError, names: readonly string[]): CliError {
  const words = names.map(shellWord);
  const last = words.at(-1) ?? '';
  const list = words.length === 1 ? last : `${words.slice(0, -1).join(', ')} or ${last}`;
  return extended(error, `Did you mean ${list}?`, { suggestions: names });
}

function extended(error: CliError, hint: string, details: object): CliError {
  const { status, message, reason, cause } = error;
  return new CliError(status, message, { cause, reason, hint, details: { ...error.details, ...details } });
}
