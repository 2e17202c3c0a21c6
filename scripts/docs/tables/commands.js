import { code, table } from '../markdown.js';
import { importSource } from '../source.js';

/** @import { Argument, Command } from 'commander' */

/** The global options, then one row for each command, under the topics of `holdfast help`. */
export async function render() {
  const { createProgram } = await importSource('src/cli/program.ts');
  const { helpTopics } = await importSource('src/cli/help-topics.ts');
  /** @type {Command} */
  const program = createProgram({ json: false });
  const options = program
    .createHelp()
    .visibleOptions(program)
    .map(({ flags, description }) => [code(flags), plain(description)]);
  const byName = new Map(subcommands(program).map((command) => [command.name(), command]));
  return [
    '## Global options',
    table(['Option', 'Purpose'], options),
    '## Commands',
    ...helpTopics.flatMap(({ name, commands }) => [
      `### ${name[0].toUpperCase()}${name.slice(1)}`,
      table(
        ['Command', 'Options', 'Purpose'],
        commands.flatMap((command) => rows(byName.get(command), [])),
      ),
    ]),
  ].join('\n\n');
}

/** @param {Command} command */
function subcommands(command) {
  return command
    .createHelp()
    .visibleCommands(command)
    .filter((child) => child.name() !== 'help');
}

/**
 * @param {Command} command
 * @param {readonly string[]} parents
 * @returns {string[][]}
 */
function rows(command, parents) {
  const path = [...parents, command.name()];
  const children = subcommands(command);
  if (children.length > 0) return children.flatMap((child) => rows(child, path));
  const usage = [...path, ...command.registeredArguments.map(placeholder)].join(' ');
  const options = command.options
    .filter(({ hidden }) => !hidden)
    .map(({ flags }) => code(flags.replace(/^-\w, /, '')));
  return [[code(usage), options.join(' '), plain(command.summary() || command.description())]];
}

/** @param {Argument} argument */
function placeholder(argument) {
  const name = `${argument.name().toUpperCase()}${argument.variadic ? '…' : ''}`;
  return argument.required ? name : `[${name}]`;
}

/**
 * Escapes a help text for Markdown.
 * @param {string} text
 */
function plain(text) {
  return text.replaceAll(/[*<]/g, '\\$&');
}
