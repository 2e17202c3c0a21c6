import { expect, it } from 'vitest';
import { createProgram } from '../program.js';
import { duration } from './duration.js';
import { parseTarget } from './target.js';
import { argumentsOf } from './typed-people.js';

/** The arguments that the command gets. */
function received(...words: readonly string[]): readonly string[] {
  const program = createProgram({ json: false });
  let found: readonly string[] = [];
  for (const command of program.commands.flatMap((one) => [one, ...one.commands]))
    if (command.commands.length === 0) command.action(() => void (found = argumentsOf(command)));
  program.parse(words, { from: 'user' });
  return found;
}

it('takes people as the page shows them, and lists with commas', () => {
  expect(received('login', '@ben')).toEqual(['ben']);
  expect(received('channel', 'add', 'ops', '@ben,', 'cleo,dan')).toEqual(['ops', 'ben', 'cleo', 'dan']);
  expect(received('channel', 'remove', 'ops', '@ci[bot]')).toEqual(['ops', 'ci[bot]']);
  expect(received('admin', 'disable', '@ben')).toEqual(['ben']);
  expect(parseTarget('@ben')).toEqual({ username: 'ben' });
});

it('leaves texts and titles as they are', () => {
  expect(received('send', '@ben', '@cleo,', 'hi')).toEqual(['ben', '@cleo,', 'hi']);
  expect(received('channel', 'create', '@home', 'ben')).toEqual(['@home', 'ben']);
  expect(parseTarget('@ home')).toEqual({ group: '#@ home' });
});

it('takes times with their units in full', () => {
  expect(['90min', '2 hours', '1 Day', '1week'].map(duration)).toEqual(
    ['90m', '2h', '1d', '1w'].map(duration),
  );
  for (const text of ['1 month', '5ms', '2']) expect(() => duration(text)).toThrow('such as 30m');
});
