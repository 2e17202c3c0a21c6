import { expect, it } from 'vitest';
import { ScheduledClient } from '../../src/client/rpc/scheduled-client.js';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { startServer } from '../testkit/server/running-server.js';

const ctrlS = '\u0013';
const ctrlU = '\u0015';

it('sends a text later, and lists, moves, cancels and sends scheduled messages', async () => {
  const { address } = await startServer();
  const ann = await TerminalPerson.join([address], 'ann');
  await TerminalPerson.join([address], 'ben');
  const calls = ScheduledClient.of(ann.client);
  const screen = ann.chat();
  await screen.answer(['No conversations yet', 'nben\r'], ['to ben', `Good morning${ctrlS}`]);
  await screen.answer(['Send later', 'soon\r'], ["That isn't a valid time.", `${ctrlU}2020-01-01 9:00\r`]);
  await screen.answer(['Choose a time in the future.', `${ctrlU}3d\r`]);
  // The field is empty now, so the same key lists the messages.
  await screen.answer(['Press Ctrl-S to view it.', ctrlS]);
  await screen.shows('Scheduled messages', 'ben: Good morning');

  const sendTime = Date.now() + 7 * 86_400_000;
  await calls.schedule({ id: 'other', target: { username: 'ben' }, text: 'From elsewhere', sendTime });
  await screen.answer(
    ['ben: From elsewhere', '\r'],
    ['Scheduled message to ben', 't'],
    ['Reschedule message', '2w\r'],
  );
  await screen.shows('Scheduled for');
  expect((await calls.list()).map(({ text }) => text)).toEqual(['From elsewhere', 'Good morning']);

  screen.type(ctrlS);
  await screen.answer(
    ['ben: Good morning', '\r'],
    ['cancel message', 'x'],
    ['Scheduled message canceled.', '\u000fl'],
  );
  await screen.answer(['ben: Good morning', '\r'], ['Scheduled message to ben', 's']);
  await screen.until('it is sent', () => /\d\d:\d\d ann: Good morning/.test(screen.text));
  const { items } = await ann.client.listMessages({ target: { username: 'ben' } });
  expect(items.map(({ text }) => text)).toEqual(['Good morning']);
});
