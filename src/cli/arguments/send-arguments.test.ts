import { describe, expect, it } from 'vitest';
import { createProgram } from '../program.js';
import { sendArguments } from './send-arguments.js';

/** What `send` gets from a command line. */
function parsed(...typed: string[]) {
  const program = createProgram({ json: true });
  const send = program.commands.find((command) => command.name() === 'send');
  let seen: unknown;
  send?.action((who: string, text: string[], options: object) => {
    seen = [who, text.join(' '), { ...program.opts(), ...options }];
  });
  const apart = sendArguments(program, typed);
  program.parse(apart?.words ?? typed, { from: 'user' });
  return { seen, trailing: apart?.trailing };
}

describe('the words of send', () => {
  it.each([
    [['send', 'ben', 'hi'], 'hi', {}],
    [['send', 'ben', 'hi', '--json'], 'hi', { json: true }],
    [['send', 'ben', 'Are', 'you', 'there?'], 'Are you there?', {}],
    [['--as', 'ann', 'send', 'ben', 'hi', '--server', 'a:1'], 'hi', { as: 'ann', server: ['a:1'] }],
    [['send', 'ben', '--id', 'once', 'hi', '--known', '3'], 'hi', { id: 'once', known: 3 }],
    [['--json', 'send', '--id=once', 'ben', 'It', 'is', 'done.'], 'It is done.', { json: true, id: 'once' }],
    [['send', 'ben', '--json', '--', '--this', 'one'], '--this one', { json: true }],
    [['send', 'ben', '--', '-h'], '-h', {}],
    [['send', '--', 'ben', '--json'], '--json', {}],
    [['send', 'ben', '-', '--json'], '-', { json: true }],
    [['send', 'ben', '-5'], '-5', {}],
    // Several words are text, whatever they look like.
    [['send', 'ben', 'use', '--json', 'for', 'scripts'], 'use --json for scripts', {}],
    [['send', 'ben', 'try', 'it', 'with', '-h'], 'try it with -h', {}],
    [['send', 'ben', '--json', 'try', '--as', 'ann', 'now'], 'try --as ann now', { json: true }],
    [['send', 'ben', 'a', '--', 'b'], 'a -- b', {}],
    [['send', 'ben', 'rm', '-rf', 'x'], 'rm -rf x', {}],
    [['send', 'ben', 'is', 'it', '-V?'], 'is it -V?', {}],
    // What begins with a dash and is no option.
    [['send', 'ben', '- buy milk'], '- buy milk', {}],
    [['send', 'ben', '-', 'buy', 'milk'], '- buy milk', {}],
    [['send', 'ben', '-_-'], '-_-', {}],
    [['send', 'ben', '-_-', '--json'], '-_-', { json: true }],
    [['send', 'ben', '--json is for scripts'], '--json is for scripts', {}],
  ])('%j', (typed, text, options) => {
    expect(parsed(...typed).seen).toEqual(['ben', text, options]);
  });

  it.each([
    [['send', 'ben', '--jsno', 'hi'], /unknown option '--jsno'/],
    [['send', 'ben', 'hi', '--jsno'], /unknown option '--jsno'/],
    [['send', 'ben', 'hi', '--id'], /argument missing/],
  ])('%j is a mistake', (typed, message) => {
    expect(() => parsed(...typed)).toThrow(message);
  });

  it('tells what only looks like an option of the command', () => {
    expect(parsed('send', 'ben', 'see', 'you', '--as', 'ann').trailing).toBe('--as');
    expect(parsed('send', 'ben', 'use', '--json', 'there').trailing).toBeUndefined();
  });

  it('of other commands are left alone', () => {
    const program = createProgram({ json: false });
    expect(sendArguments(program, ['help', 'send'])).toBeUndefined();
    expect(sendArguments(program, ['--as', 'send', 'read', 'ben'])).toBeUndefined();
  });
});
