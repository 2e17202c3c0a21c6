import { printable } from '../../client/display-text/printable.js';
import type { PollOption } from '../../model/content/content.js';
import { CliError, exitStatus } from '../errors/cli-error.js';

export type OptionNaming = 'position' | 'text';

/** The option with this position or text. Throws CliError rather than guess, as for 3 among the options 3, 5 and 8. */
export function findOption(options: readonly PollOption[], typed: string, by?: OptionNaming): PollOption {
  const name = typed.trim().normalize();
  const exact = options.filter(({ text }) => text.normalize() === name);
  const similar = options.filter(({ text }) => text.normalize().toLowerCase() === name.toLowerCase());
  const [found, other] = new Set([
    ...(by === 'text' ? [] : options.filter((_, at) => String(at + 1) === name)),
    ...(by === 'position' ? [] : exact.length > 0 ? exact : similar),
  ]);
  if (found && !other) return found;
  const hint = `Options: ${options.map(({ text }, at) => `(${at + 1}) ${printable(text)}`).join(', ')}`;
  const problem = found
    ? `'${printable(name)}' matches more than one option. Add --by position or --by text.`
    : `The poll has no option '${printable(name)}'.`;
  throw new CliError(exitStatus.usage, problem, { hint });
}
