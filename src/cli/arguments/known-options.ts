import type { Command, Option } from 'commander';

/** True for `--json` or `-h`, false for `-5`, `-_-`, `->` or `- buy milk`. */
export function looksLikeOption(word: string): boolean {
  return /^--?[A-Za-z][\w-]*(=.*)?$/s.test(word);
}

/** The options of some commands, for code that examines a command line before the parser does. */
export class KnownOptions {
  /** Options with whether they have a value. */
  private readonly known = new Map<string, boolean>();

  constructor(...commands: readonly Command[]) {
    const options = commands.flatMap((command): Option[] => [
      ...command.options,
      ...command.createHelp().visibleOptions(command),
    ]);
    for (const { short, long, required } of options) {
      for (const flag of [short, long]) if (flag !== undefined) this.known.set(flag, required);
    }
  }

  /** Returns the index after the options that start at an index. It is past the last word if a value is missing. */
  skip(words: readonly string[], from: number): number {
    let at = from;
    for (let size = this.size(words[at]); size > 0; size = this.size(words[at])) at += size;
    return at;
  }

  /** The same if all words are options, known or misspelt; undefined if there are other words. */
  endOfOptions(words: readonly string[]): number | undefined {
    let at = 0;
    while (at < words.length) {
      const size = this.size(words[at]);
      if (size === 0 && !looksLikeOption(words[at] ?? '')) return undefined;
      at += Math.max(1, size);
    }
    return at;
  }

  /** The number of words that an option takes; 0 if the word is not an option. */
  private size(word: string | undefined): number {
    if (word === undefined) return 0;
    const [flag = '', value] = word.split(/=(.*)/s, 2);
    const takesValue = this.known.get(value === undefined ? word : flag);
    if (takesValue === undefined || (value !== undefined && !takesValue)) return 0;
    return takesValue && value === undefined ? 2 : 1;
  }
}
