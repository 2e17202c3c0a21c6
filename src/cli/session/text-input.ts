import { buffer } from 'node:stream/consumers';
import { withoutEscapes } from '../../platform/text/without-escapes.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { isPipedIn } from './piped-input.js';
import type { CliSession } from './session.js';

/** The text for `send`: its words or, with `-` or without words, standard input. Drops colour codes. Throws CliError. */
export async function textToSend(session: CliSession, words: readonly string[]): Promise<string> {
  const [only] = words;
  if (words.length > 1 || (only !== undefined && only !== '-')) return withoutEscapes(words.join(' '));
  if (only === '-') return read(session);
  if (!(await isPipedIn())) throw missing("missing required argument 'text'");
  const text = await read(session);
  if (text === '') throw missing('Standard input is empty.');
  return text;
}

function missing(message: string): CliError {
  return new CliError(exitStatus.usage, message, {
    hint: 'Type the message at the end of the command, or pipe it in. To make the command wait for standard input, pass "-" as the message.',
  });
}

/** Reads standard input, without the last line end. */
async function read(session: CliSession): Promise<string> {
  if (process.stdin.isTTY)
    session.output.note('Type your message. Press Ctrl-D on an empty line to send it, or Ctrl-C to cancel.');
  const bytes = await buffer(process.stdin);
  try {
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
    return withoutEscapes(text).replace(/\r?\n$/, '');
  } catch (cause) {
    throw new CliError(exitStatus.usage, 'Standard input is not UTF-8 text. Nothing was sent.', { cause });
  }
}
