import { CommanderError } from 'commander';
import { programName } from '../platform/text/program-name.js';
import { correctDeviceClock } from '../platform/time/correct-device-clock.js';
import { requireKnownName } from './arguments/command-suggestions.js';
import { doubts } from './arguments/doubts.js';
import { searchArguments } from './arguments/search-arguments.js';
import { sendArguments, type SendArguments } from './arguments/send-arguments.js';
import { CliError, exitStatus } from './errors/cli-error.js';
import { asCliError, report } from './errors/report-error.js';
import { createProgram } from './program.js';

/** Runs the command line. Returns the exit status (docs/api/scripting.md). */
export async function main(argv: readonly string[]): Promise<number> {
  correctDeviceClock();
  const typed = argv.slice(2);
  const output = { json: false };
  const program = createProgram(output);
  const send = sendArguments(program, typed);
  const words = send?.words ?? searchArguments(program, typed);
  output.json = asksForJson(words);
  const { json } = output;
  watchOutput(json);
  const warnings = new Set<string>();
  const warn = (warning: string): void => {
    if (!json && !warnings.has(warning)) process.stderr.write(`Warning: ${warning}\n`);
    warnings.add(warning);
  };
  doubts.on('doubt', warn);
  try {
    requireKnownName(program, words);
    if (send?.trailing?.startsWith('--file')) {
      const hint = `For example: ${programName()} send bob --file report.pdf This is the report.`;
      throw new CliError(exitStatus.usage, 'Nothing was sent. Put --file before the message text.', { hint });
    }
    if (send?.misplacesEncrypted) {
      const hint = `For example: ${programName()} send bob --encrypted The key is rotated.`;
      throw new CliError(exitStatus.usage, 'Nothing was sent. Put --encrypted before the message text.', {
        hint,
      });
    }
    if (words.length === 0) program.outputHelp();
    else await program.parseAsync(words, { from: 'user' });
    if (send?.trailing !== undefined && !json) {
      process.stderr.write(
        `${send.trailing} was sent as part of the message. To use it as an option, put it before the text.\n`,
      );
    }
    // Only now, because a command that fails prints just one object.
    if (json) for (const warning of warnings) process.stderr.write(`${JSON.stringify({ warning })}\n`);
    return typeof process.exitCode === 'number' ? process.exitCode : 0;
  } catch (error) {
    return report(send ? ofSend(error, send, json) : error, json);
  } finally {
    doubts.off('doubt', warn);
  }
}

/** Adds to an error of `send` whether the message is kept. */
function ofSend(error: unknown, { hasText }: SendArguments, json: boolean): unknown {
  if (error instanceof CommanderError && error.exitCode === 0) {
    if (!hasText) return error;
    const hint = `If the message contains something that looks like an option, put it in quotes: ${programName()} send bob 'df -h'`;
    return new CliError(exitStatus.usage, 'Nothing was sent.', { hint, details: { kept: false } });
  }
  // The parser has already printed this error for people.
  if (error instanceof CommanderError && !json) return error;
  const known = asCliError(error);
  if (!known || 'kept' in (known.details ?? {})) return error;
  const { status, message, reason, hint, details } = known;
  return new CliError(status, message, { cause: error, reason, hint, details: { ...details, kept: false } });
}

/** Also works for a command line that the parser rejects. */
function asksForJson(words: readonly string[]): boolean {
  const end = words.indexOf('--');
  return (end < 0 ? words : words.slice(0, end)).includes('--json');
}

/** A reader such as `head` may close standard output early. Other errors, such as a full disk, are failures. */
function watchOutput(json: boolean): void {
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'EPIPE') process.exit(0);
    const message = `standard output cannot be written: ${error.message}`;
    process.exit(report(new CliError(exitStatus.refused, message, { cause: error }), json));
  });
  // A closed standard error does not change the exit status.
  process.stderr.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
  });
}
