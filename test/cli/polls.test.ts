import { expect, it } from 'vitest';
import { objects, startPeople } from '../testkit/cli/cli-people.js';

it('creates a poll, votes, shows the results and closes it', async () => {
  const { ana, ben } = (await startPeople('ben', 'ana')).people;
  await ana.run(['group', 'create', 'Ops', 'ben', '--handle', 'ops']);
  const create = (...words: string[]) => ana.run(['--json', 'poll', 'create', '#ops', 'Lunch?', ...words]);
  for (const options of [['a'], ['a', ' '], ['a', 'b\nc']]) expect((await create(...options)).status).toBe(2);
  const [sent] = objects((await create('Pizza', 'Green curry', '--single')).out);
  expect(sent).toMatchObject({ content: { poll: { question: 'Lunch?', single: true, closed: false } } });
  const poll = (verb: string, ...words: string[]) => ['poll', verb, '#ops', String(sent?.seq), ...words];

  expect((await ben.run(poll('vote', '1'))).out).toBe('Voted: Pizza\n');
  await ben.run(poll('vote', 'green curry'));
  await ana.run(poll('vote', '2'));
  const { out } = await ben.run(['read', '#ops', '--changes']);
  expect(out.split('ana: ').at(-1)).toBe(
    'Lunch? (poll, one choice)\n       1. Pizza\n       2. Green curry (2 votes, your choice)\n',
  );
  await expect.poll(async () => (await ben.run(['search', 'curry'])).out).toContain('votes: 0, 2');
  await ana.run(poll('vote', '2', '--remove'));
  expect((await ana.run(poll('show', '--voters'))).out).toBe('1. Pizza\n2. Green curry (1 vote)  ben\n');
  expect((await ben.run(poll('vote', '3'))).status).toBe(2);
  expect((await ben.run(['poll', 'show', '#ops', '1'])).err).toContain('not a poll');

  expect((await ben.run(poll('close'))).status).toBe(1);
  expect((await ana.run(poll('close'))).out).toContain('Lunch? (closed poll)');
  expect((await ben.run(poll('vote', '1'))).status).toBe(1);
  expect((await ana.run(poll('show'))).out).toContain('2. Green curry (1 vote)');
});
