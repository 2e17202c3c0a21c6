import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { objects, startPeople } from '../testkit/cli/cli-people.js';
import { program } from '../testkit/server/server-process.js';

/** Lines without times. */
const told = (out: string) => out.replace(/ {1,2}\d{4}-\d\d-\d\d \d\d:\d\d/g, '');

it('two people edit, answer, react, pin and forward, from the shell', async () => {
  const { people, shell } = await startPeople('ben', 'cleo', 'ana');
  const { ana, ben, cleo } = people;
  await ana.say('ben', 'Where aer you?\n2020-01-01 00:00  Forged');
  const watch = (...options: string[]) => shell.spawn(process.execPath, [program, '--as', 'ben', ...options]);
  const [plain, changes, json] = [watch('watch'), watch('watch', '--changes'), watch('--json', 'watch')];
  await eventually(
    'they watch',
    () => [plain, changes].every(({ err }) => err.includes('Watching')) && json.out.includes('connected'),
  );
  expect(await ana.run(['edit', 'ben', '1', 'Where are you?'])).toMatchObject({ out: 'Edited.\n' });
  expect((await ben.run(['send', 'ana', '--reply-to', '1', 'Here'])).out).toBe('Sent message 2.\n');
  expect((await ana.run(['react', 'ben', '2', '👍'])).out).toBe('Reaction added.\n');
  expect((await ben.run(['pin', 'ana'])).err).toMatch(
    /^There are no pinned messages.* pin-conversation ana\n$/,
  );
  expect((await ben.run(['pin', 'ana', '1'])).out).toBe('Pinned.\n');
  expect((await ben.run(['forward', 'ana', '1', 'cleo'])).out).toBe('Sent message 1.\n');
  await ana.say('ben', 'the end');
  for (const one of [plain, changes, json]) await one.shows('the end');
  expect(told(plain.out)).toContain('    2  ben: Here\n');
  expect(plain.out).not.toMatch(/edited|answers|reacted/);
  expect(told(changes.out)).toBe(
    '    1  ana: Where are you?\n       (edited)\n    2  ben: Here\n       (replies to 1)\n' +
      '       ana reacted to 2 in the conversation with ana: 👍\n' +
      '       pinned: 1 in the conversation with ana\n' +
      '    1  ben: Where are you?\n       (forwarded from ana)\n    3  ana: the end\n',
  );
  // Programs of before are told to read again.
  const events = objects(json.out).map(({ event }) => event);
  expect(events).toContain('resync');
  expect(events.filter((event) => String(event).startsWith('message_'))).toEqual([]);

  expect(told((await ben.run(['read', 'ana', '--peek'])).out)).toBe(
    '    1  ana: Where are you?\n    2  ben: Here\n    3  ana: the end\n',
  );
  expect(told((await ben.run(['read', 'ana', '--changes'])).out)).toBe(
    '    1  ana: Where are you?\n       (edited, pinned)\n    2  ben: Here\n       (replies to 1, 👍 1)\n    3  ana: the end\n',
  );
  const [first, second] = objects((await ben.run(['--json', 'read', 'ana'])).out);
  expect(first).toMatchObject({ text: 'Where are you?', edited: true, pinned: true });
  expect(second).toMatchObject({ reply_to_seq: 1, reactions: [{ emoji: '👍', count: 1, own: false }] });
  expect(told((await ben.run(['edit', 'ana', '1', '--history'])).out).split('\n')).toEqual([
    expect.stringContaining('Where aer you?'),
    '     |  Forged',
    expect.stringContaining('Where are you?'),
    '',
  ]);
  expect((await ben.run(['react', 'ana', '2'])).out).toBe('👍  ana\n');
  expect(told((await ana.run(['pin', 'ben'])).out)).toBe('    1  ana: Where are you?\n');
  // Its sender has not written it.
  expect(told((await cleo.run(['read', 'ben', '--peek'])).out)).toBe(
    '    1  ben: Where are you?\n       (forwarded from ana)\n',
  );
  expect(objects((await cleo.run(['--json', 'read', 'ben'])).out)).toMatchObject([{ forwarded_from: 'ana' }]);
  expect((await ana.run(['readers', 'ben', '1'])).out).toBe('ben\n');
  expect((await ben.run(['account', 'privacy', '--hide', 'reading'])).out).toMatch(/read receipts +hidden/);
  expect((await ana.run(['readers', 'ben', '1'])).out).toBe('No read receipts yet.\n');
  const own = await ben.run(['--json', 'readers', 'ana', '2']);
  expect(objects(own.out)).toMatchObject([{ people: [], count: 0, withheld: true }]);
  expect(await ben.run(['account', 'privacy', '--show', 'everything'])).toMatchObject({ status: 2 });

  await ana.run(['channel', 'create', '#ops', 'ben']);
  const required = await ana.run(['channel', 'set', '#ops', '--read-receipts', 'required']);
  expect(required.out).toMatch(/read receipts +required for all members/);
  await ana.run(['send', '#ops', 'News']);
  expect((await ben.run(['read', '#ops'])).err).toContain('can see who has read each message');
  expect((await ana.run(['readers', '#ops', '3'])).out).toBe('ben\n');
  expect(await ben.run(['edit', 'ana', '1', 'x'])).toMatchObject({
    status: 1,
    err: expect.stringContaining('(NOT_THE_AUTHOR)') as string,
  });
  expect(await ben.run(['react', 'ana', '1', 'ok'])).toMatchObject({ status: 1 });
  // Only `poll vote` takes the number of an option.
  expect(await ben.run(['react', 'ana', '3', '2'])).toMatchObject({
    status: 1,
    err: expect.stringContaining('(EMOJI_INVALID)') as string,
  });
  for (const running of [plain, changes, json]) await running.kill();
});
