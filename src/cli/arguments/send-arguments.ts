import type { Command } from 'commander';
import { KnownOptions, looksLikeOption } from './known-options.js';

export type SendArguments = {
  /** The command line with the text at its end after `--`, where the parser finds no options. */
  readonly words: readonly string[];
  /** There is a text to send. */
  readonly hasText: boolean;
  /** An option at the end of a text of several words. After a single word, it would have been an option. */
  readonly trailing: string | undefined;
  /** `--encrypted` stands among several words of text, where it would not protect them. */
  readonly misplacesEncrypted?: true;
};

/**
 * Applies the rule of `send`: options stand before the text, or after a text that is a single argument. Of several
 * words, all are text. Returns undefined for other commands.
 */
export function sendArguments(program: Command, words: readonly string[]): SendArguments | undefined {
  const shared = new KnownOptions(program);
  const start = shared.skip(words, 0);
  const send = program.commands.find((command) => command.name() === 'send');
  if (!send || words[start] !== 'send') return undefined;
  const options = new KnownOptions(program, send);
  const whoAt = options.skip(words, start + 1);
  const textAt = options.skip(words, whoAt + 1);
  const [who, first] = [words[whoAt], words[textAt]];
  const asTyped = { words, hasText: first !== undefined && first !== '--', trailing: undefined };
  // After `--` there are no options. The parser reports misspelt ones.
  if (who === undefined || first === undefined || who === '--' || first === '--') return asTyped;
  if (looksLikeOption(who) || looksLikeOption(first)) return asTyped;
  const rest = words.slice(textAt + 1);
  const before = [...words.slice(0, whoAt), ...words.slice(whoAt + 1, textAt)];
  const end = options.endOfOptions(rest);
  // The last option lacks its value.
  if (end !== undefined && end > rest.length) return asTyped;
  if (end !== undefined) {
    return { words: [...before, ...rest, '--', who, first], hasText: true, trailing: undefined };
  }
  const trailing = rest.find((_, i) => options.skip(rest, i) === rest.length);
  const explains = trailing !== undefined && /^(-h|-V|--help|--version)$/.test(trailing);
  return {
    words: [...before, '--', who, first, ...rest],
    hasText: true,
    trailing: explains ? undefined : trailing,
    ...(rest.includes('--encrypted') && { misplacesEncrypted: true }),
  };
}
