import { CommanderError } from 'commander';
import { StateError } from '../../client-node/state-error.js';
import { ClientError } from '../../client/client-error.js';
import { printable } from '../../client/display-text/printable.js';
import { retryDelayText } from '../../client/display-text/retry-delay-text.js';
import { withManualPaths } from './manual-paths.js';
import { CliError, exitStatus } from './cli-error.js';
import { jsonLine } from './json-line.js';

/** Prints an error to standard error, as text or as one JSON object. Returns the exit status. */
export function report(error: unknown, json: boolean): number {
  // The parser also throws after it has printed --help.
  if (error instanceof CommanderError && error.exitCode === 0) return 0;
  // The parser has already printed this error for people.
  if (error instanceof CommanderError && !json) return exitStatus.usage;
  const known = asCliError(error);
  if (!known) throw error;
  process.stderr.write(json ? `${jsonLine(errorJson(known))}\n` : errorText(known));
  return known.status;
}

/** Replaces messages of the server that name methods of the API. */
const ownWords: Readonly<Record<string, string>> = {
  CONVERSATION_NOT_FOUND:
    'None of your conversations has this ID. Run "holdfast conversations --json" to see the IDs.',
  CONVERSATION_ID_MISSING:
    'The conversation ID is missing after "id:". Run "holdfast conversations --json" to see the IDs.',
  PICTURE_UNREADABLE:
    "This image's metadata can't be removed, because the file is damaged, too large or in an unsupported format. To send it unchanged, add --keep-details.",
  PROOF_NEEDED:
    'You need to confirm your identity. Pass your password or two-factor code on standard input, or sign in again.',
  METHOD_UNKNOWN: 'The server is too old for this command. Ask its operator to upgrade it.',
  HANDLE_MISSING: 'A public channel needs a handle so that people can find it. Add --handle NAME.',
  LAST_MEMBER: 'You are the last member. Delete the channel instead.',
  SESSION_ID_INVALID: 'This is not a valid device ID. Run "holdfast devices" to see the IDs.',
  SESSION_ID_MISSING: 'The device ID is missing. Run "holdfast devices" to see the IDs.',
};

/** Returns undefined for bugs. */
export function asCliError(error: unknown): CliError | undefined {
  if (error instanceof CliError) return error;
  if (error instanceof StateError) {
    return new CliError(exitStatus.refused, error.message, { cause: error, reason: 'STATE_UNUSABLE' });
  }
  if (error instanceof ClientError) {
    const { reason } = error;
    const message = [ownWords[reason] ?? error.message, retryDelayText(error)].filter(Boolean).join(' ');
    const seconds = Math.ceil((error.retryDelay ?? 0) / 1_000);
    const details = seconds > 0 ? { retry_delay: seconds } : undefined;
    return new CliError(statusOf(error), `${message} (${reason})`, { cause: error, reason, details });
  }
  return error instanceof CommanderError ? usageError(error) : undefined;
}

function statusOf(error: ClientError): number {
  if (error.sessionOver) return exitStatus.notLoggedIn;
  return error.worthRepeating ? exitStatus.unreachable : exitStatus.refused;
}

/** What commander says of a word that it cannot use, in plain words. */
export function plainUsage(text: string): string {
  return text
    .replace(
      /command-argument value '(.*)' is invalid for argument '(\w+)'\. Allowed choices are (.*)\./,
      "'$1' is not valid for <$2>. Choose one of: $3",
    )
    .replace(
      /option '(.*)' argument '(.*)' is invalid\. Allowed choices are (.*)\./,
      "'$2' is not valid for $1. Choose one of: $3",
    )
    .replace(/command-argument value '(.*)' is invalid for argument '(\w+)'\./, "'$1' is not valid for <$2>.")
    .replace(/option '(.*)' argument '(.*)' is invalid\./, "'$2' is not valid for $1.");
}

function usageError(error: CommanderError): CliError {
  if (error.code === 'commander.help') {
    return new CliError(exitStatus.usage, 'This command needs a subcommand. Add --help to list them.');
  }
  const [message = '', ...more] = plainUsage(error.message)
    .replace(/^error: /, '')
    .split('\n');
  const meant = /Did you mean (?:one of )?(.+)\?/.exec(more.join('\n'))?.[1];
  const details = meant === undefined ? undefined : { suggestions: meant.split(', ') };
  return new CliError(exitStatus.usage, message, { cause: error, details });
}

function errorText({ message, hint, details }: CliError): string {
  const notKept =
    details && 'kept' in details && details.kept === false
      ? 'The message was not saved in the outbox.'
      : undefined;
  const more = [hint, notKept].filter((line) => line !== undefined);
  return [`holdfast: ${message}`, ...more].map((line) => `${printable(withManualPaths(line))}\n`).join('');
}

function errorJson({ reason, message, status, details }: CliError): object {
  // The reason has its own field.
  const sentence = message.replace(` (${reason})`, '');
  return { error: reason, message: sentence, exit_status: status, ...details };
}
