import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { itLong } from '../testkit/runner/how-often.js';
import { startServer } from '../testkit/server/running-server.js';

const escape = '\u001b';
const up = `${escape}[A`;

it('replies, reacts to, edits and pins messages, and shows what others do', async () => {
  const { address } = await startServer();
  const [ann, ben] = [
    await TerminalPerson.join([address], 'ann'),
    await TerminalPerson.join([address], 'ben'),
  ];
  const { conversationId, seq } = await ben.say('ann', 'Is the backup done?');
  const told = join(ann.home, 'told');
  const command = `echo "$HOLDFAST_SENDER $HOLDFAST_TEXT" >> '${told}'; grep -c '"text"' >> '${told}'; exit 3`;
  const screen = ann.chat({ env: { HOLDFAST_CHAT_EXEC: command } });
  // The chosen message is answered.
  await screen.answer(['ben', '\r'], ['to ben', escape], ['Is the backup done?', up], ['reply', 'a']);
  await screen.answer(['reply to ben: Is the backup done?', 'Yse\r']);
  await screen.shows('┌ ben: Is the backup done?', 'ann: Yse');
  const last = async () => (await ben.client.listMessages({ target: { username: 'ann' } })).items[0];
  await eventually('the answer is there', async () => (await last())?.replyTo === seq);
  await screen.until(
    'it is sent',
    () => /\d\d:\d\d ┌ ben/.test(screen.text) && !/send…|wait…/.test(screen.text),
  );
  // A mistake is mended, and nothing new is sent.
  await screen.answer(['to ben', escape], ['choose', up]);
  await screen.answer(['reply', 'e'], ['editing, Esc to cancel', '\u007f\u007fes\r'], ['ann: Yes', '']);
  await screen.shows('edited');
  expect(await last()).toMatchObject({ text: 'Yes', seq: seq + 1 });
  // What others do shows at once.
  await ben.client.changes.react({ conversationId, seq: seq + 1, emoji: '🎉', remove: false });
  await screen.shows('🎉 1');
  await ben.client.signalTyping(conversationId);
  await screen.shows('ben is typing…');
  await screen.answer(['to ben', escape], ['reply', up], ['reply', '+'], ['React', '1']);
  await eventually('the reaction is there', async () => {
    const [message] = await ben.client.changes.get({ conversationId, seqs: [seq] });
    return message?.reactions?.[0]?.count === 1;
  });
  await screen.answer(['👍 1', '+'], ['React', 'joker'], ['🃏  joker', '\r']);
  await screen.answer(['🃏 1', 'p'], ['pinned for everyone', '']);
  const pinned = await ben.client.changes.listPinned(conversationId);
  expect(pinned.map(({ message }) => message.text)).toEqual(['Is the backup done?']);
  await ben.client.markRead({ conversationId, seq: seq + 1 });
  await screen.shows('edited, read');
  await ben.say('ann', 'Seen at once');
  await screen.shows('Seen at once');
  const unread = async () => (await ann.client.getConversation({ conversationId })).unreadCount;
  await eventually('it is read at once', async () => (await unread()) === 0);
  // What comes while another window has the focus is not read by being shown.
  // The loss of the focus shows nothing: the key that arrives with it does.
  screen.type(`i${escape}[O`);
  await screen.shows('Enter send');
  await ben.say('ann', 'Are you there?');
  await screen.shows('Are you there?');
  await ben.say('ann', 'Hello?');
  await screen.shows('Hello?');
  expect(await unread()).toBe(2);
  // The bell rings for it, and the command runs.
  await expect.poll(() => screen.raw.split('\u0007')).toHaveLength(3);
  await screen.shows('Your command failed with exit status 3.');
  const expected = 'ben Are you there?\n1\nben Hello?\n1\n';
  await eventually('the command was told', async () => (await readFile(told, 'utf8')) === expected);
  await screen.answer(['Hello?', `${escape}[I`]);
  await eventually('it is read', async () => (await unread()) === 0);
});

itLong('keeps a changed text that was left with Esc by mistake', async () => {
  const { address } = await startServer();
  const ann = await TerminalPerson.join([address], 'ann');
  await TerminalPerson.join([address], 'ben');
  await ann.say('ben', 'At six');
  const screen = ann.chat();
  await screen.answer(['ben', '\r'], ['to ben', escape], ['At six', up], ['reply', 'e']);
  await screen.answer(['editing, Esc to cancel', ' by the mill'], ['At six by the mill', escape]);
  await screen.answer(['Edit the message again', escape], ['reply', 'e']);
  await screen.answer(['editing, Esc to cancel', '\r'], ['ann: At six by the mill', '']);
  await screen.shows('edited');
});

itLong(
  'shows both texts if another device has edited the message meanwhile, also after a restart',
  async () => {
    const { address } = await startServer();
    const ann = await TerminalPerson.join([address], 'ann');
    await TerminalPerson.join([address], 'ben');
    const message = await ann.say('ben', 'At six');
    const before = ann.chat();
    await before.answer(['ben', '\r'], ['to ben', escape], ['At six', up], ['reply', 'e']);
    await before.answer(['editing, Esc to cancel', ' sharp']);
    await ann.client.changes.edit({ ...message, text: 'Cancelled' });
    await before.answer(['ann: Cancelled', '\r'], ['Your edit: At six sharp', '\u0003']);
    await before.ended();
    expect(before.text).toContain('Some edits');
    const listed = await new CommandLine(ann.home, address).run(['outbox']);
    expect(listed.out).toContain('rejected (EDIT_CONFLICT)  edit: At six sharp');
    const screen = ann.chat();
    await screen.answer(['ben', '\r'], ['ann: Cancelled', escape], ['↑↓ choose', up]);
    await screen.shows('Enter review');
    screen.type('\r');
    await screen.shows('Your edit: At six sharp', 'Current version: Cancelled');
    await screen.answer(['save my version', 's']);
    await screen.shows('ann: At six sharp');
    await screen.showsNot('Not saved');
    await eventually(
      'it is saved',
      async () => (await ann.client.changes.listVersions(message)).length === 3,
    );
  },
);
