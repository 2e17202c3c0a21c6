import { expect, it } from 'vitest';
import { createProgram } from '../program.js';
import { requireKnownName } from './command-suggestions.js';

const program = createProgram({ json: false });

it.each([
  ['inbox', 'read --unread'],
  ['find', 'search'],
  ['--as ann webhok', 'bot create'],
  ['contacts', 'account list'],
  ['version', '--version'],
  ['account find ben', 'account list'],
  ['account serach ben', 'account list'],
  ['account 2fa', 'account codes'],
  ['webhook', 'bot create'],
  ['reply ben 1 hi', 'send --reply-to'],
  ['unpin ben 1', 'pin --remove'],
  ['unarchive ben', 'archive --remove'],
  ['vote ben 1 2', 'poll vote'],
  ['settings', 'account'],
  ['quiet off', 'quiet end'],
  ['quiet 2h', 'quiet now 2h'],
  ['quiet 22:00-7:00', 'quiet hours 22:00-7:00'],
  ['channel kick', 'channel remove'],
  ['group list', 'channel'],
  ['sessions', 'devices'],
  ['channel #ops', "channel show '#ops'"],
  ['thread #ops', "thread list '#ops'"],
])('%s is %s here', (typed, meant) => {
  const told = expect.objectContaining({ details: { suggestions: [meant] } }) as Error;
  expect(() => requireKnownName(program, typed.split(' '))).toThrow(told);
});

it.each(['call', 'calls'])('says that the command %s needs a browser', (typed) => {
  const told = expect.objectContaining({ hint: expect.stringContaining('a browser') as string }) as Error;
  expect(() => requireKnownName(program, [typed, 'ben'])).toThrow(told);
});

it.each([
  'send inbox hi',
  'help search',
  'sned ben',
  'devices',
  'account list',
  'account xyz',
  'quiet --json',
  'constructor',
  '--version',
  '',
])('leaves alone: %s', (typed) => {
  expect(() => requireKnownName(program, typed.split(' '))).not.toThrow();
});
