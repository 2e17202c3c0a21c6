import { expect, it } from 'vitest';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { startServer } from '../testkit/server/running-server.js';

const ctrlG = '\u0007';
const ctrlN = '\u000e';

it('shows people by their names, beside the usernames where one writes to them', async () => {
  const { address } = await startServer();
  const [ann, ben] = [
    await TerminalPerson.join([address], 'ann'),
    await TerminalPerson.join([address], 'ben'),
  ];
  await ben.client.people.setProfile({ displayName: 'Ben Miller', status: 'on call' });
  const screen = ann.chat();
  await screen.answer(
    ['No conversations', 'a'],
    ['Signed in as ann.', 'n'],
    ['next to @ann', 'Ann Baker\r\r'],
    ['You now appear as Ann Baker (@ann).', ctrlN],
    ['Ben Miller (@ben)', 'mill'],
    ['▌Ben Miller (@ben) · on call', '\r'],
    ['to Ben Miller (@ben)', 'Hello\r'],
  );
  // Stored after the group's message, it would stand above the group.
  await screen.until('it is sent', () => /\d\d:\d\d Ann Baker: Hello/.test(screen.text));
  await ben.say('ann', 'Hi');
  await screen.shows('Ben Miller: Hi');

  const group = { title: 'Night', handle: 'night', usernames: ['ann'] };
  const { id: conversationId } = await ben.client.groups.create(group);
  await ben.client.sendMessage({ target: { conversationId }, text: 'Who is on?', clientMessageId: 'g' });
  await screen.until('it is in the list', () => screen.text.includes('#night · Ben Mil'));
  screen.type('\u001b[1;3A');
  await screen.shows('to #night', 'Ben Miller created the channel with Ann Baker', 'Ben Miller: Who is on?');
  await screen.answer(['to #night', '@mil\t'], ['▌ @ben', ctrlG], ['your role', 'm']);
  await screen.shows('Ben Miller (@ben) · owner', 'Ann Baker (@ann)');
  expect(screen.text).not.toContain('undefined');
});
