import { expect, it } from 'vitest';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { startServer } from '../testkit/server/running-server.js';

const escape = '\u001b';
const up = `${escape}[A`;

async function start(text: string) {
  const { address } = await startServer();
  const ann = await TerminalPerson.join([address], 'ann');
  const ben = await TerminalPerson.join([address], 'ben');
  const { conversationId } = await ann.say('ben', text);
  const last = async () => (await ben.client.listMessages({ target: { conversationId } })).items[0];
  const screen = ann.chat();
  await screen.answer(['ben', '\r']);
  return { ben, conversationId, last, screen };
}

it('creates a poll, votes, shows the votes of others, edits and closes it', async () => {
  const { ben, conversationId, last, screen } = await start('Hungry?');
  await screen.answer(
    ['to ben', `${escape}p`],
    ['New poll', 'Lunch?\ty\tPizza\tSushi\tSoup\t'],
    ['▌Option 4', '\r'],
  );
  await screen.shows('poll, one choice');
  await ben.client.changes.vote({ conversationId, seq: 2, optionId: 2, remove: false });
  await screen.answer(
    ['( ) 1 ████████ Sushi', escape],
    ['choose', up],
    ['Enter vote', '\r'],
    ['Sushi (1)', '2'],
  );
  await screen.answer(['(x) 2 ████████ Sushi', 'e'], ['Edit poll', '\t\t\u0015'], ['▌Option 1', '\r']);
  const options = [
    { text: 'Sushi', votes: 2 },
    { text: 'Soup', votes: 0 },
  ];
  await expect.poll(last).toMatchObject({ content: { options } });
  await screen.answer(['edited', '\r'], ['close poll', 'c'], ['Close this poll?', 'y']);
  await screen.shows('closed poll', '(x) 2 ████████ Sushi');
});

it('colours code, and lets the author tick tasks', async () => {
  const code = '\n```py\nreturn 42\n```';
  const { last, screen } = await start(`- [ ] build\n  - [x] test${code}`);
  await expect.poll(() => screen.raw).toContain(`${escape}[36m42`);
  await screen.answer(['to ben', escape], ['choose', up], ['Enter tasks', '\r'], ['Tasks', '1']);
  await screen.until(
    'it is ticked',
    () => screen.text.includes('[x] build') && !screen.text.includes('One moment'),
  );
  await screen.answer(['Tasks', '2']);
  await expect.poll(last).toMatchObject({ text: `- [x] build\n  - [ ] test${code}` });
});
