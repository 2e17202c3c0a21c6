import { expect, it } from 'vitest';
import { objects, startPeople } from '../testkit/cli/cli-people.js';

/** A message line without its time. */
const told = (out: string) => out.replace(/ {2}\d{4}-\d\d-\d\d \d\d:\d\d/g, '');

it('people answer, read, follow and move in threads, from the shell', async () => {
  const { ann, ben } = (await startPeople('ben', 'ann')).people;
  await ann.run(['channel', 'create', '#ops', 'ben']);
  await ann.run(['send', '#ops', '--title', 'Pump 3', 'It has stopped.']);
  await ben.run(['send', '#ops', '--thread', '2', 'The fuse, @ann?']);
  await ben.run(['send', '#ops', 'No, the belt.']);
  expect((await ben.run(['thread', 'move', '#ops', '4', '3'])).out).toBe('Moved message 4 to thread 2.\n');
  expect((await ann.run(['thread', 'list'])).out).toBe("'#ops'  2  2 replies, 2 unread, 1 for you  Pump 3\n");
  expect(told((await ann.run(['thread', 'read', '#ops', '4', '--limit', '1'])).out)).toBe(
    '    2  ann: It has stopped.\n       (title: Pump 3)\n    3  ben: The fuse, @ann?\n',
  );
  expect(told((await ann.run(['thread', 'read', '#ops', '2', '--unread'])).out)).toBe(
    '    4  ben: No, the belt.\n',
  );
  expect((await ann.run(['thread', 'list', '--unread'])).err).toBe('No thread has unread replies.\n');

  await ann.run(['thread', 'leave', '#ops', '2']);
  const answer = await ben.run(['--json', 'send', '#ops', '--thread', '2', '--also-to-channel', 'It runs.']);
  expect(objects(answer.out)).toMatchObject([{ seq: 5, thread_seq: 2, also_to_group: true }]);
  expect((await ann.run(['thread', 'list'])).err).toBe("You aren't following any threads.\n");
  expect((await ann.run(['thread', 'title', '#ops', '5', 'Pump', '3', 'runs'])).out).toBe(
    'Title set: Pump 3 runs\n',
  );
  expect((await ann.run(['read', '#ops', '--after', '4', '--changes'])).out).toContain('(in thread 2)');
  expect(told((await ann.run(['read', '#ops', '--after', '4'])).out)).toBe(
    '    5  ben: It runs.\n       (in thread 2)\n',
  );
  expect((await ann.run(['thread', 'move', '#ops', '4'])).status).toBe(2);
  expect((await ben.run(['send', 'ann', '--thread', '1', 'hi'])).status).toBe(1);
  expect((await ann.run(['channel', 'set', '#ops', '--titles', 'required'])).out).toContain(
    'every new message starts a thread',
  );
});

it('lists and reads the threads of a direct message', async () => {
  const { ann, ben } = (await startPeople('ben', 'ann')).people;
  await ann.run(['send', 'ben', 'Which pump?']);
  await ben.run(['send', 'ann', '--thread', '1', 'The left one.']);
  expect((await ann.run(['thread', 'list'])).out).toBe('ben  1  1 reply, 1 unread  Which pump?\n');
  expect(told((await ann.run(['thread', 'read', 'ben', '1', '--unread'])).out)).toBe(
    '    2  ben: The left one.\n',
  );
  expect((await ann.run(['thread', 'list', '@ben', '--unread'])).err).toBe('No thread has unread replies.\n');
  expect((await ann.run(['thread', 'list', 'nobody'])).err).toContain('GROUP_NOT_FOUND');
});
