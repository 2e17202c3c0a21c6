import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { startServer } from '../testkit/server/running-server.js';

const ctrlG = '\u0007';
const escape = '\u001b';
const up = `${escape}[A`;

it('reads each thread from where it matters, answers, moves a message, and clears every mark', async () => {
  const { address } = await startServer();
  const [ann, ben] = [
    await TerminalPerson.join([address], 'ann'),
    await TerminalPerson.join([address], 'ben'),
  ];
  const { id: conversationId } = await ann.client.groups.create({
    title: 'ops',
    handle: 'ops',
    usernames: ['ben'],
  });
  let sent = 0;
  const say = async ({ client }: TerminalPerson, text: string, more = {}) =>
    client.sendMessage({ target: { conversationId }, text, clientMessageId: `m${(sent += 1)}`, ...more });
  const pump = await say(ann, 'pump 3 has stopped', { title: 'Pump 3' });
  const lunch = await say(ann, 'lunch?');
  await say(ben, 'the fuse is gone', { threadSeq: pump.seq });
  await say(ben, '@ann at noon', { threadSeq: lunch.seq });
  const last = async () => (await ben.client.listMessages({ target: { conversationId } })).items[0];

  const screen = ann.chat();
  await screen.until('the row tells of two threads', () => /#ops.* ↳2 @ /.test(screen.text));
  await screen.answer(['#ops', '\r']);
  await screen.shows('Pump 3', '↳ 1 reply, 1 unread · ben', '↳ 1 reply, 1 unread, 1 for you');
  expect(screen.text).not.toContain('the fuse');
  await screen.answer(['to #ops', `for all\u000f`], ['threads you follow', 't'], ['lunch?', 'pump\r']);
  await screen.shows('to #ops ↳ Pump 3', 'ann: pump 3 has stopped', 'ben: the fuse is gone');
  expect(screen.text).not.toContain('for all');
  await screen.until('one thread is left', () => /#ops.* ↳1 @ /.test(screen.text));
  await screen.answer(['Alt-G', `${escape}g`], ['and the channel', 'it runs again\r']);
  await screen.shows('also sent to the channel');
  expect(await last()).toMatchObject({ text: 'it runs again', threadSeq: pump.seq, alsoToGroup: true });
  await screen.answer(['to #ops ↳', ctrlG], ['unfollow thread', 'f'], ['You unfollowed', escape]);
  await screen.answer(['Esc channel', escape]);
  await screen.shows('↳ 2 replies · ann, ben', 'for all');

  await screen.until('its first message is chosen', () => /▌.*ann: pump 3 has stopped/.test(screen.text));
  await screen.answer(['ann: lunch?', 'jt'], ['ben: @ann at noon', escape], ['Esc channel', escape]);
  await screen.until(
    'nothing is new',
    () => !/ ↳\d| new\b/.test(screen.text) && screen.text.includes('Pump 3'),
  );
  const unread = async () => (await ann.client.threads.list({ unread: true })).items;
  await eventually('the server knows it', async () => (await unread()).length === 0);

  const stray = await say(ben, 'or at one');
  await screen.answer(['ben: or at one', `${escape}[F${up}`]);
  await screen.until('it is chosen', () => /▌\d\d:\d\d ben: or at one/.test(screen.text));
  await screen.answer(['or at one', 'm'], ['to a thread from the list', 't'], ['lunch?', 'lunch\r']);
  await screen.shows('Moved to the thread.');
  await screen.showsNot('or at one');
  expect(await last()).toMatchObject({ seq: stray.seq, threadSeq: lunch.seq });

  await screen.answer(
    ['#ops', ctrlG],
    ['your role', 's'],
    ['every new message: no', 'b'],
    ['every new message: yes', escape],
  );
  // The conversation is loaded again after the panel has its answer. A new panel shows what is loaded.
  await eventually('the conversation has the setting', async () => {
    await screen.answer(['your role', 's']);
    await screen.shows('every new message: ');
    const isSet = screen.text.includes('every new message: yes');
    screen.type(escape);
    return isSet;
  });
  await screen.answer(['your role', escape], ['for all', 'i\r'], ['New topic', 'Plans\r']);
  await eventually('it has its title', async () => (await last())?.title === 'Plans');
});
