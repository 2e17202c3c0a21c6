import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { freePorts } from '../../harness/free-port.js';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { password } from '../testkit/client/chat-user.js';
import { itLong } from '../testkit/runner/how-often.js';
import { startServer } from '../testkit/server/running-server.js';
import { ServerProcess } from '../testkit/server/server-process.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const up = '\u001b[A';

it('keeps what cannot be sent, also over a restart, and sends it once when it can', async () => {
  const folder = await temporaryFolder();
  const [port = 0] = await freePorts(1);
  const config = { port, host: '127.0.0.1' };
  const server = await ServerProcess.start(folder, { config });
  const ann = await TerminalPerson.join([server.address], 'ann');
  const ben = await TerminalPerson.join([server.address], 'ben');
  await ben.say('ann', 'hello');
  const screen = ann.chat();
  await screen.answer(['ben', '\r']);
  await screen.shows('ben: hello');
  await server.kill();
  await screen.shows('reconnecting…');
  screen.type('one\r');
  await screen.answer(['ann: one', 'two\r']);
  await screen.shows('ann: one', 'ann: two', "Can't connect to the server");
  expect(screen.text).toMatch(/(send…|wait…) ann: two/);
  // Dropped before it was ever tried.
  screen.type(`\u001b`);
  await screen.answer(['↑↓ choose', `${up}x`], ['Discard this message?', 'x']);
  await screen.shows('Discarded.');
  screen.type('\u0003');
  expect(await screen.ended()).toBe(0);
  expect(screen.text).toContain('1 message has not been sent yet. Run "holdfast chat" again to send it.');

  const again = ann.chat();
  await again.answer(['connecting…', '\r']);
  await again.shows('ann: one');
  await ServerProcess.start(folder, { config });
  await again.until('it is sent', () => /\d\d:\d\d ann: one/.test(again.text));
  const { items } = await ben.client.listMessages({ target: { username: 'ann' } });
  expect(items.map(({ text }) => text)).toEqual(['one', 'hello']);
});

itLong('says why a message was refused, lets it be edited or dropped, and keeps it until then', async () => {
  const server = await startServer();
  const ann = await TerminalPerson.join([server.address], 'ann');
  const ben = await TerminalPerson.join([server.address], 'ben');
  const screen = ann.chat();
  await screen.answer(['No conversations', '\u000eben\r']);
  await screen.shows('to ben');
  await ben.client.deleteAccount(password);
  screen.type('to nobody\r');
  await screen.shows('error ann: to nobody', 'Not sent: ');
  await screen.until('it is marked in the list', () => /ben +!/.test(screen.text));
  screen.type(`\u001b`);
  await screen.answer(['↑↓ choose', `${up}e`], ['editing', ' at all\r']);
  await screen.shows('error ann: to nobody at all');
  screen.type(`\u001b`);
  await screen.answer(['↑↓ choose', `${up}x`], ["It hasn't been sent.", 'x']);
  await screen.shows('Discarded.', 'No messages yet');
});

itLong('tells at once what cannot be sent at all, and leaves it to be changed', async () => {
  const server = await startServer();
  const ann = await TerminalPerson.join([server.address], 'ann');
  const screen = ann.chat();
  await screen.answer(
    ['No conversations', '\u000eann\r'],
    ['to ann', `\u001b[200~${'x'.repeat(16_385)}\u001b[201~`],
  );
  await screen.until('it is in the text', () => (screen.text.match(/x/g)?.length ?? 0) > 100);
  screen.type('\r');
  await screen.shows('longer than the limit of 16 KiB');
  screen.type('\u007f\r');
  await eventually('it is sent', async () => {
    const { items } = await ann.client.listMessages({ target: { username: 'ann' } });
    return items.some(({ text }) => text.length === 16_384);
  });
});
