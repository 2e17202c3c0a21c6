import { expect, it } from 'vitest';
import { CommandLine } from '../testkit/cli/command-line.js';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { startServer } from '../testkit/server/running-server.js';

const ctrlN = '\u000e';
const escape = '\u001b';
const up = `${escape}[A`;

it('finds a group with Ctrl-N, marks as unread from a message, and marks all as read', async () => {
  const { address } = await startServer();
  const ann = await TerminalPerson.join([address], 'ann');
  const ben = await TerminalPerson.join([address], 'ben');
  const { id: conversationId } = await ben.client.groups.create({ title: 'Club', usernames: ['ann'] });
  for (const text of ['first', 'second'])
    await ben.client.sendMessage({ target: { conversationId }, text, clientMessageId: text });
  const unread = async () => (await ann.client.getConversation({ conversationId })).unreadCount;
  const screen = ann.chat();
  await screen.answer(['Club', ctrlN], ['Find people and channels', 'clu\r']);
  await screen.shows('to # Club', 'second');
  await expect.poll(unread).toBe(0);

  await screen.answer(['to # Club', escape], ['choose', up], ['reply', 'u']);
  await screen.shows('unread from here');
  expect(await unread()).toBe(1);
  await new CommandLine(ann.home, address).run(['mark-unread', `id:${conversationId}`, '2']);
  expect(await unread()).toBe(2);

  screen.type(`${escape}[Zx`);
  await screen.answer(['Mark all as read?', 'y']);
  await screen.shows('Marked everything as read.');
  expect(await unread()).toBe(0);
});
