import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { BlockClient } from '../../src/client/rpc/block-client.js';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { startServer } from '../testkit/server/running-server.js';

const ctrlG = '\u0007';
const ctrlO = '\u000f';
const escape = '\u001b';
const up = `${escape}[A`;

it('blocks somebody, folds what they write in a group until it is asked for, and reports it', async () => {
  const { address } = await startServer();
  const [ann, ben, troll] = [
    await TerminalPerson.join([address], 'ann'),
    await TerminalPerson.join([address], 'ben'),
    await TerminalPerson.join([address], 'troll'),
  ];
  const group = { title: 'The crew', usernames: ['ann', 'troll'] };
  const { id: conversationId } = await ben.client.groups.create(group);
  await troll.say('ann', 'Buy this');
  const screen = ann.chat();
  await screen.answer(['troll', '\r'], ['troll: Buy this', ctrlG], ['new channel with troll', 'b']);
  await screen.answer(['Block troll?', 'y'], ['you blocked this person', 'Hello\r']);
  await screen.shows('Not sent: you blocked this person');

  const target = { conversationId };
  await troll.client.sendMessage({ target, text: 'Cheap watches', clientMessageId: 'w' });
  await ben.client.sendMessage({ target, text: 'Who is that?', clientMessageId: 'b' });
  await screen.until('the group is above', () => screen.rows[1]?.includes('The crew · ben') === true);
  screen.type(`${escape}[1;3A`);
  await screen.shows('troll: (blocked, press Enter to show)', 'ben: Who is that?');
  expect(screen.text).not.toContain('Cheap');
  screen.type(escape);
  await screen.answer(
    ['^G details   d delete', `${up}${up}`],
    ['! report', '\r'],
    ['troll: Cheap watches', '!'],
  );
  await screen.answer(['Report this message', 'Advertising\r'], ['Report sent to the moderators.', ctrlO]);
  const { items } = await BlockClient.of(ben.client).listReports({ conversationId });
  expect(items).toMatchObject([
    {
      message: { text: 'Cheap watches' },
      reports: [{ reporter: { username: 'ann' }, reason: 'Advertising' }],
    },
  ]);

  await screen.answer(['scheduled messages', 's'], ['blocked people', 'b'], ['▌troll', '\r']);
  await screen.shows('troll is no longer blocked.');
  await eventually('the server knows', async () => {
    return (await BlockClient.of(ann.client).list()).items.length === 0;
  });
});

it('mutes somebody before the first message', async () => {
  const { address } = await startServer();
  const ann = await TerminalPerson.join([address], 'ann');
  await TerminalPerson.join([address], 'ben');
  const screen = ann.chat();
  await screen.answer(['No conversations yet', 'nben\r'], ['to ben', ctrlG]);
  await screen.answer(['new channel with ben', 'n'], ['nothing (mute)', 'n'], ['For how long?', 'a']);
  await screen.shows('Conversation muted.');
  const { notifications } = await ann.client.getConversation({ username: 'ben' }, { unopened: true });
  expect(notifications).toEqual({ level: 'none' });
});
