import type { Command } from 'commander';

/** The subcommand with this name or alias. */
export function findCommand(parent: Command, name: string): Command | undefined {
  return parent.commands.find((command) => command.name() === name || command.aliases().includes(name));
}
