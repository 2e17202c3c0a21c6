import { expect, it } from 'vitest';
import { NoticeClient } from '../../src/client/rpc/notice-client.js';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { putLostUrgency } from '../testkit/client/lost-urgency.js';
import { startServer } from '../testkit/server/running-server.js';

const escape = '\u001b';

it('sends an urgent message, which rings in a terminal that starts later and is acknowledged there', async () => {
  const { address } = await startServer();
  const ann = await TerminalPerson.join([address], 'ann');
  const ben = await TerminalPerson.join([address], 'ben');
  await ann.say('ben', 'Hello');
  const sender = ann.chat();
  await sender.answer(['ben', '\r'], ['to ben', 'Fire'], ['Fire', `${escape}u`], ['Send as urgent?', 'y']);
  await sender.shows("Can't be reached right now: ben");

  const recipient = ben.chat();
  await recipient.answer(['Alt-A', `${escape}a`], ['ben: not acknowledged', 'a']);
  expect(recipient.raw).toContain('\u0007');
  await sender.answer(
    ['urgent, acknowledged by ben', escape],
    ['choose', `${escape}[A`],
    ['Enter acknowledgments', '\r'],
  );
  await sender.shows('ben: acknowledged');
  await sender.shows('ben, push: no device');
  await sender.answer(
    ['Ctrl-O, n: A page reached nobody. ann: Fire', escape],
    ['Enter acknowledgments', '\u000f'],
    ['notices', 'n'],
    ['dismiss', 'x'],
  );
  await expect.poll(async () => NoticeClient.of(ann.client).list()).toEqual([]);
});

it('offers no edit of a message that has only lost its urgency, which would send it again', async () => {
  const { address } = await startServer();
  const ann = await TerminalPerson.join([address], 'ann');
  await TerminalPerson.join([address], 'ben');
  await ann.say('ben', 'Hello');
  await putLostUrgency(ann.home, ann.saved.accountId, 'ben');
  const screen = ann.chat();
  await screen.answer(
    ['ben', '\r'],
    ['but not as urgent', escape],
    ['choose', `${escape}[Ae`],
    ['was already sent', 'x'],
    ["The message was already sent. Discarding the notice won't delete it.", 'x'],
  );
  await screen.shows('Discarded.');
});
