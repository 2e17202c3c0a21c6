import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { signUp } from '../testkit/client/chat-user.js';
import { itLong } from '../testkit/runner/how-often.js';
import { startServer } from '../testkit/server/running-server.js';

const ctrlG = '\u0007';
const escape = '\u001b';
/** The hint of a group that is loaded. Its name is shown before that. */
const loaded = '^G details';

it('makes a group that is called like a person, talks in it, manages it, and loses it', async () => {
  const { address } = await startServer();
  const [ann, ben] = [
    await TerminalPerson.join([address], 'ann'),
    await TerminalPerson.join([address], 'ben'),
  ];
  await TerminalPerson.join([address], 'cat');
  await ben.say('ann', 'just us two');
  const screen = ann.chat();
  await screen.answer(['ben', 'g'], ['new channel', 'n'], ['Handle', 'ben\rben cot\r\r']);
  // Nothing is lost by a wrong name.
  await screen.answer([' cat?', '\u007f\u007fat\r\r'], ['to # ben', ''], [loaded, 'Hello @be\t']);
  await screen.answer(['Hello @ben', 'and all\r']);
  await screen.shows('ann created the channel with ben and cat', 'ann: Hello @ben and all');
  await screen.until('it is sent', () => !/send…|wait…/.test(screen.text));
  const [group] = (await ben.client.listConversations({ kinds: ['group'] })).items;
  const conversationId = group?.id ?? '';
  expect(group).toMatchObject({ title: 'ben', lastMessage: { mentions: [{ username: 'ben' }] } });

  // The person is still there, with a text of its own.
  screen.type(`half a thought${escape}[1;3B`);
  // What was written to last is above.
  await screen.answer(['ben: just us two', 'only you\r'], ['ann: only you', `${escape}[1;3B`]);
  await screen.until('the draft is there', () => /to # ben ─+\n.*▌ half a thought/.test(screen.text));
  await eventually('each text is where it belongs', async () => {
    const { items } = await ben.client.listMessages({ target: { username: 'ann' } });
    return items[0]?.text === 'only you';
  });
  screen.type(`${escape}[1;3A`);
  await screen.shows('to ben');
  const target = { conversationId };
  await ben.client.sendMessage({ target, text: '@ann, look', clientMessageId: 'look' });
  await screen.until('the mention is marked', () => /# ben · ben +@ 1 /.test(screen.text));

  screen.resize(40, 12);
  await screen.until('it is narrow', () => screen.rows[0]?.startsWith(' ben') === true);
  screen.type(`${escape}[1;3A`);
  await screen.until('it stands out', () => /@\d\d:\d\d ben: @ann, look/.test(screen.text));
  await screen.answer(
    ['# ben', ctrlG],
    ['your role: owner', 'm'],
    ['Members of # ben: 3', 'ben'],
    ['▌ben', '\r'],
  );
  await screen.answer(['ben · member', 'o']);
  await screen.shows('ben · owner', 'ben is now an owner.');
  screen.type(escape);
  await screen.answer(['your role', 'm'], ['cat', 'cat']);
  await ben.client.groups.removeMember({ conversationId, username: 'ann' });
  await screen.shows("You're no longer in this channel");
  for (const text of ['Members', 'look', 'Hello']) expect(screen.text).not.toContain(text);
});

itLong(
  'joins a group, asks before it calls many people, mutes, leaves, comes back invited, and rules',
  async () => {
    const { address } = await startServer();
    const [ann, ben] = [
      await TerminalPerson.join([address], 'ann'),
      await TerminalPerson.join([address], 'ben'),
    ];
    const usernames = Array.from({ length: 10 }, (_, i) => `guest${i}`);
    for (const name of usernames) await signUp([address], name);
    const { groups } = ben.client;
    const { id: conversationId } = await groups.create({
      title: 'Night',
      handle: 'ops',
      join: 'open',
      usernames,
    });
    const screen = ann.chat();
    await screen.answer(['No conversations', 'gf'], ['Browse channels', '#op'], ['#ops · 11 · Night', '\r']);
    await screen.answer(
      ['to #ops', ''],
      [loaded, '@all hi\r'],
      ['notifies all 12 members', 'n'],
      ['▌ @all hi', '\r'],
    );
    await screen.answer(['notifies all 12 members', 'y']);
    await screen.until('it is sent', () => /\d\d:\d\d ann: @all hi/.test(screen.text));
    screen.type(ctrlG);
    // Escape goes one level back: the next key is none of the text.
    await screen.answer(
      ['your role: member', 'n'],
      ['(mute)', 'n'],
      ['for 1 hour', escape],
      ['(mute)', escape],
    );
    await screen.answer(['your role: member', 'n'], ['(mute)', 'n'], ['for 1 hour', 'h']);
    await screen.answer(['Conversation muted', ctrlG], ['leave channel', 'l'], ['yes, leave channel', 'y']);
    await screen.shows('You left #ops.', 'No conversations');
    const { link } = await groups.createInvitation({ conversationId });
    await screen.answer(
      ['No conversations', 'gf'],
      ['Browse channels', link],
      ['Enter to join', '\r'],
      ['to #ops', ''],
      [loaded, ctrlG],
    );
    await screen.shows('your role: member');
    expect(screen.text).not.toContain('settings');
    screen.type(escape);
    await groups.create({ title: 'Trip', usernames: ['ann'] });
    await ben.client.sendMessage({ target: { conversationId }, text: 'Look!', clientMessageId: 'look' });
    await screen.answer(['ben: Look!', escape], ['choose', `${escape}[A`]);
    await screen.shows('a reply');
    expect(screen.text).not.toContain('p pin');
    // Nothing is sent to a name that nobody has.
    await screen.answer(
      ['a reply', 'f'],
      ['Enter a username', '#Trip\r'],
      ['Did you mean #"Trip"?', '\u0015bne\r'],
    );
    await screen.answer(['Did you mean ben?', '\u0015# Trip\r'], ['Forwarding to # Trip', 'i']);
    await eventually('it is forwarded', async () => {
      const { items } = await ben.client.listConversations({ kinds: ['group'] });
      return items.some(({ title, lastMessage }) => title === 'Trip' && lastMessage?.text === 'Look!');
    });
    await groups.setRole({ conversationId, username: 'ann', role: 'owner' });
    // The role is loaded after the message about it.
    await screen.answer(['ben made ann an owner', escape], ['p pin', ctrlG]);
    await screen.answer(['settings', 's'], ['who can post: all members', 'w']);
    await screen.answer(
      ['who can post: moderators', 't'],
      ['Channel title', '!\r'],
      ['title: Night!', escape],
    );
    await screen.answer(['invite links', 'i'], ['1 joined · ben', 'n'], ['one person', 'o']);
    await screen.answer(['0 of 1 joined', escape], ['delete channel', 'd'], ['yes, delete', 'y']);
    await screen.shows('Deleted #ops.', '▌# Trip');
  },
);
