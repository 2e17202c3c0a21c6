import type { Command } from 'commander';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { statusMeanings } from './errors/cli-error.js';
import { everydayCommands, helpTopics } from './help-topics.js';
import { createProgram } from './program.js';

const program = createProgram({ json: false });

afterEach(() => void vi.restoreAllMocks());

async function printed(...words: string[]): Promise<string> {
  let text = '';
  vi.spyOn(process.stdout, 'write').mockImplementation((part) => Boolean((text += String(part))));
  await createProgram({ json: false })
    .parseAsync(words, { from: 'user' })
    .catch((error: unknown) => {
      // The parser throws after --help.
      if ((error as { exitCode?: number }).exitCode !== 0) throw error;
    });
  return text;
}

function withDescendants(command: Command): Command[] {
  return [command, ...command.commands.flatMap(withDescendants)];
}

describe('topics', () => {
  it('contain every command once', () => {
    const visible = program.createHelp().visibleCommands(program);
    const names = visible.map((command) => command.name()).filter((name) => name !== 'help');
    expect(helpTopics.flatMap(({ commands }) => commands).sort()).toEqual(names.sort());
    expect(names).toEqual(expect.arrayContaining([...everydayCommands]));
  });

  it('are not named like a command', () => {
    const taken = program.commands.map((command) => command.name());
    expect(helpTopics.filter(({ name }) => taken.includes(name))).toEqual([]);
  });

  it.each(helpTopics)('$name is in the overview, and lists its commands', async ({ name, commands }) => {
    expect(await printed('--help')).toMatch(new RegExp(`^  ${name} +\\w`, 'm'));
    const listed = [...(await printed('help', name)).matchAll(/^ {2}([a-z][\w-]*) +\w/gm)];
    expect(listed.map(([, command]) => command)).toEqual(commands);
  });

  it('scripting has the global options and exit statuses', async () => {
    const text = await printed('help', 'scripting');
    expect(text).toContain('--server <host:port>');
    for (const [status, meaning] of statusMeanings)
      expect(text).toMatch(new RegExp(`^  ${status} +${meaning}$`, 'm'));
  });
});

describe('help', () => {
  it('fits on a screen of 80 by 24, with the prompt', async () => {
    const text = await printed('--help');
    expect(text.split('\n').length).toBeLessThanOrEqual(24);
    expect(text.split('\n').filter((line) => line.length > 80)).toEqual([]);
    expect(await printed('help')).toBe(text);
  });

  it.each([
    ['help send', 'send'],
    ['help send bob', 'send'],
    ['help channel create', 'channel create'],
    ['channel help create', 'channel create'],
    ['help admin drill send', 'admin drill send'],
  ])('%s explains %s', async (typed, path) => {
    expect(await printed(...typed.split(' '))).toMatch(new RegExp(`^Usage: holdfast ${path} \\[options]`));
  });

  it('rejects an unknown name, and suggests a similar one', async () => {
    const error = { status: 2, details: { suggestions: ['notifications'] } };
    await expect(printed('help', 'notifictions')).rejects.toMatchObject(error);
  });

  it('says "group" only for the event kind of the API', () => {
    const commands = withDescendants(program).filter((command) => /group/i.test(command.helpInformation()));
    expect(commands.map((command) => command.name())).toEqual(['hook']);
  });
});

it('has one name for each command and option, and lists it', () => {
  const others = withDescendants(program).flatMap((command) => {
    const help = command.createHelp();
    const listed = [...help.visibleCommands(command), ...help.visibleOptions(command)];
    const hidden = [...command.commands, ...command.options].filter((one) => !listed.includes(one));
    return [...command.aliases(), ...hidden.map((one) => one.name())];
  });
  expect(others).toEqual(['__complete']);
});
