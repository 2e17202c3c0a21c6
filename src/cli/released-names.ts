import { Option } from 'commander';
import type { Command } from 'commander';

/** Commands and flags that were released with "group" in their names. */
const releasedNames = new Map([
  ['channel', 'group'],
  ['channels', 'groups'],
  ['archive-channel', 'archive-group'],
  ['channel-owner', 'group-owner'],
  ['default-channels', 'default-groups'],
  ['--channel', '--group'],
  ['--channels', '--groups'],
  ['--also-to-channel', '--also-to-group'],
]);

/** Makes a command and all its subcommands accept their released names, which the help does not list. */
export function addReleasedNames(command: Command): void {
  const alias = releasedNames.get(command.name());
  if (alias !== undefined) command.alias(alias);
  for (const option of [...command.options]) {
    const { long = '', flags } = option;
    const flag = releasedNames.get(long);
    if (flag !== undefined) command.addOption(new OptionAlias(flags.replace(long, flag), option).hideHelp());
  }
  for (const child of command.commands) addReleasedNames(child);
}

/** A flag that stores its value in another option. */
class OptionAlias extends Option {
  constructor(
    flags: string,
    private readonly original: Option,
  ) {
    super(flags, original.description);
  }

  override attributeName(): string {
    return this.original.attributeName();
  }
}
