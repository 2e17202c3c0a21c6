import type { Command, Help, HelpConfiguration } from 'commander';
import { printable } from '../client/display-text/printable.js';
import { nearest } from '../platform/text/nearest.js';
import { programName } from '../platform/text/program-name.js';
import { findCommand } from './arguments/find-command.js';
import { CliError, exitStatus, statusMeanings } from './errors/cli-error.js';
import { everydayCommands, helpTopics, type HelpTopic } from './help-topics.js';
import { examples } from './session/command.js';

type Row = readonly [term: string, description: string];

/** The help of every command. */
export const commandHelp: HelpConfiguration = {
  showGlobalOptions: true,
  subcommandTerm: (command) => command.name(),
};

/** Adds `help`, and makes `--help` a short overview. Call this last, or later commands would inherit the overview. */
export function addHelp(program: Command): void {
  program
    .command('help')
    .argument('[name...]', 'a topic, or a command with its subcommand')
    .description('show help for a command or topic')
    .addHelpText('after', examples('holdfast help messages', 'holdfast help channel create'))
    .allowUnknownOption()
    .action((names: readonly string[]) => showHelp(program, names));
  program.helpCommand(false).configureHelp({ ...commandHelp, formatHelp: overview });
}

function showHelp(program: Command, names: readonly string[]): void {
  const [first] = names;
  if (first === undefined || findCommand(program, first)) {
    names.reduce((parent, name) => findCommand(parent, name) ?? parent, program).outputHelp();
    return;
  }
  const topic = helpTopics.find(({ name }) => name === first);
  if (!topic) throw unknownName(first);
  process.stdout.write(topicText(program, topic));
}

function overview(program: Command, help: Help): string {
  const topics = helpTopics.map(({ name, summary }): Row => [name, summary]);
  return page(
    `Usage: ${help.commandUsage(program)}`,
    list(help, 'Everyday commands:', commandRows(program, everydayCommands)),
    list(help, 'More commands, by topic:', topics),
    `Run "${programName()} help TOPIC" to list a topic's commands.\n${commandHint()}`,
  );
}

function topicText(program: Command, { name, commands }: HelpTopic): string {
  const help = program.createHelp();
  help.prepareContext({ helpWidth: process.stdout.isTTY ? process.stdout.columns : 80 });
  const sections = [list(help, 'Commands:', commandRows(program, commands))];
  if (name === 'scripting') {
    const options = help.visibleOptions(program).map(({ flags, description }): Row => [flags, description]);
    const statuses = statusMeanings.map(([status, meaning]): Row => [String(status), meaning]);
    sections.push(list(help, 'Global options:', options), list(help, 'Exit statuses:', statuses));
  }
  return page(...sections, commandHint());
}

function commandHint(): string {
  return `Run "${programName()} help COMMAND" for options and examples.`;
}

function commandRows(program: Command, names: readonly string[]): readonly Row[] {
  return names.map((name) => [name, findCommand(program, name)?.description() ?? '']);
}

function list(help: Help, title: string, rows: readonly Row[]): string {
  const width = Math.max(...rows.map(([term]) => term.length));
  return [title, ...rows.map(([term, text]) => help.formatItem(term, width, text, help))].join('\n');
}

function page(...sections: readonly string[]): string {
  return `${sections.join('\n\n')}\n`;
}

function unknownName(typed: string): CliError {
  const names = helpTopics.flatMap(({ name, commands }) => [name, ...commands]);
  const suggestions = nearest(typed, names);
  const help =
    suggestions.length > 0
      ? { hint: `Did you mean ${suggestions.join(' or ')}?`, details: { suggestions } }
      : { hint: `Topics: ${helpTopics.map(({ name }) => name).join(', ')}` };
  return new CliError(exitStatus.usage, `unknown command or topic '${printable(typed)}'`, help);
}
