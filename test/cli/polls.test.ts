import { expect, it } from 'vitest';
import { objects, startPeople } from '../testkit/cli/cli-people.js';

it('creates a poll, votes, shows the results and closes it', async () => {
  const { ana, ben } = (await startPeople('ben', 'ana')).people;
  await ana.run(['channel', 'create', 'Ops', 'ben', '--handle', 'ops']);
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

it('shows the edits of a program, which passes a whole poll with another text or another content', async () => {
  const { ana } = (await startPeople('ben', 'ana')).people;
  const { changes } = ana.client;
  const [sent] = objects((await ana.run(['--json', 'poll', 'create', 'ben', 'Day?', 'Mon', 'Wed'])).out);
  const place = { conversationId: String(sent?.conversation_id), seq: 1 };
  await changes.vote({ ...place, optionId: 2 });
  const [message] = await changes.get({ ...place, seqs: [1] });
  const shown = async () => (await ana.run(['poll', 'show', 'ben', '1', '--voters'])).out;
  await changes.edit({ ...place, ...message, text: '📊 Day?\n1️⃣ Wed\n2️⃣ Fri' });
  expect(await shown()).toBe('1. Wed (1 vote, your choice)  ana\n2. Fri\n');
  const options = [{ text: 'Sun' }, { id: 2, text: 'Wednesday' }];
  await changes.edit({
    ...place,
    text: '',
    content: { type: 'poll', question: 'Day?', single: false, options },
  });
  expect(await shown()).toBe('1. Sun\n2. Wednesday (1 vote, your choice)  ana\n');
});
