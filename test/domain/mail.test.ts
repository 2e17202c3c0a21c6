import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { SmtpMail } from '../../src/adapters/smtp/smtp-mail.js';
import type { Caller } from '../../src/chat/context/types.js';
import type { Chat, ChatOptions } from '../../src/features/create-chat.js';
import type { Email, MailOptions } from '../../src/features/messaging/notifications/email/mail-service.js';
import { mailTables } from '../../src/features/messaging/notifications/email/mail-tables.js';
import { setUpEncryption } from '../testkit/domain/encryption.js';
import { groupOf } from '../testkit/domain/group-requests.js';
import { password, say, startChat } from '../testkit/domain/test-chat.js';
import { ThreadCalls } from '../testkit/domain/thread-calls.js';
import { MailServer, type MailTrouble } from '../testkit/external/mail-server.js';

const minute = 60_000;
const hour = 60 * minute;

/** Gives up soon only if the server is going to be silent: a busy machine is no such server. */
function smtpOf(server: MailServer): MailOptions['service'] {
  const smtp = {
    host: '127.0.0.1',
    port: server.port,
    tls: 'none',
    user: 'chat',
    password: 'secret',
    from: 'Holdfast <chat@example.org>',
  } as const;
  const [patient, hasty] = [new SmtpMail(smtp), new SmtpMail({ ...smtp, patience: 300 })];
  return {
    async send(letter, onReady) {
      const { trouble } = server;
      const isSilent = trouble !== undefined && 'closes' in trouble && !trouble.closes;
      return (isSilent ? hasty : patient).send(letter, onReady);
    },
    close() {
      for (const one of [patient, hasty]) one.close();
    },
  };
}

function optionsFor(server: MailServer, service = smtpOf(server)): MailOptions {
  return {
    service,
    patience: 4 * hour,
    interval: 5,
    pages: () => ['https://chat.example', 'https://b.example'],
  };
}

/** Ann has an address, and has just gone. */
async function world(more: ChatOptions = {}) {
  const server = await MailServer.start();
  let looks = 0;
  const turn = { isMine: true };
  const isMyTurn = () => {
    looks += 1;
    return turn.isMine;
  };
  const node = await startChat({ mail: optionsFor(server), isMyTurn, ...more });
  const { chat, clock } = node;
  const [ann, ben] = [await node.join('ann'), await node.join('ben')];
  await chat.mail.set(ann, { address: 'ann@Example.org', withText: true, language: 'en' });
  const [, code = ''] =
    /Your verification code is (\d+)/.exec((await server.received(1))[0]?.text ?? '') ?? [];
  await chat.mail.confirm(ann, code);
  server.letters.length = 0;
  server.ids.length = 0;
  /** Resolves once everybody was looked at. */
  const looked = async () => {
    const before = looks;
    await eventually('everybody was looked at', () => looks > before + 6);
  };
  const pass = async (time: number) => {
    clock.now += time;
    await looked();
  };
  await looked();
  return { ...node, server, ann, ben, pass, turn };
}

async function comeAndGo(chat: Chat, { accountId }: Caller, pass: (time: number) => Promise<void>) {
  chat.live.receive({ present: [{ accountId, activeFor: 300_000, connectedFor: 60_000 }], typing: [] });
  await pass(0);
  await pass(hour);
}

it('tells of a keyword in a group that notifies only of mentions', async () => {
  const { chat, server, ann, ben, pass } = await world();
  const { id } = await chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
  await chat.conversations.setNotifications(ann, {
    conversationId: id,
    notifications: { level: 'mentions' },
  });
  await chat.keywords.update(ann, { add: ['outage'] });
  await pass(minute);
  for (const text of ['an outage', 'not for her']) await new ThreadCalls(chat, ben, id).send(text);
  await pass(5 * hour);
  expect((await server.received(1))[0]?.text).toContain('an outage');
});

it('tells of answers in followed threads only', async () => {
  const { chat, server, ann, ben, pass } = await world();
  const { id } = await chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
  const [anns, bens] = [new ThreadCalls(chat, ann, id), new ThreadCalls(chat, ben, id)];
  const [own, other] = [await anns.send('which pump?'), await bens.send('lunch?')];
  await pass(minute);
  await anns.readConversation((await bens.answer(own.seq, 'the left one')).seq);
  await bens.answer(other.seq, 'not for her');
  await pass(5 * hour);
  const [letter] = await server.received(1);
  expect(letter?.headers.subject).toBe('Holdfast: 1 unread message');
  expect(letter?.text).toContain('the left one');
});

it('names a call in the language of the reader', async () => {
  const { chat, server, ann, ben, pass } = await world();
  await chat.mail.set(ann, { address: 'ann@Example.org', withText: true, language: 'de' });
  await pass(minute);
  await say(chat, ben, 'ann', '📞 Missed call');
  await pass(5 * hour);
  expect((await server.received(1))[0]?.text).toContain('Verpasster Anruf');
});

it('tells of a mention, however many messages follow it', async () => {
  const { chat, server, ann, ben, pass } = await world();
  const { id } = await chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
  await chat.conversations.setNotifications(ann, {
    conversationId: id,
    notifications: { level: 'mentions' },
  });
  const bens = new ThreadCalls(chat, ben, id);
  await bens.send('@ann urgent');
  for (let i = 0; i < 17; i += 1) {
    await pass(minute);
    await Promise.all(Array.from({ length: 30 }, async () => bens.send('chatter')));
  }
  await pass(5 * hour);
  expect((await server.received(1))[0]?.text).toContain('@ann urgent');
});

it('tells of a mention that an edit adds to an unread message from before the absence', async () => {
  const { chat, server, ann, ben, pass } = await world();
  const { id } = await chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
  const bens = new ThreadCalls(chat, ben, id);
  const { seq } = await bens.send('the pumps');
  await bens.send('@ann known');
  await say(chat, ben, 'ann', 'known too');
  await pass(minute * 30);
  await comeAndGo(chat, ann, pass);
  await pass(5 * hour);
  expect(server.letters).toEqual([]);
  await chat.changes.edit(ben, { conversationId: id, seq, text: 'the pumps, @ann', clientEditId: 'e1' });
  await pass(hour);
  const [letter] = await server.received(1);
  expect(letter?.text).toContain('the pumps, @ann');
  expect(letter?.text).not.toContain('known');
});

it('tells somebody who is away, once, and again after the next absence', async () => {
  const { chat, store, server, ann, ben, pass } = await world();
  // Somebody whose record is damaged comes before her.
  const damaged = { type: 'put', key: mailTables.box.key('!'), value: Buffer.from('?') } as const;
  await store.commit({ checks: [], writes: [damaged] });
  await say(chat, ben, 'ann', 'the *pumps* have stopped\r\n.\r\nTo: eve@example.org');
  await pass(3 * hour);
  expect(server.letters).toEqual([]);
  await pass(hour);
  const [letter] = await server.received(1);
  expect(server.login).toBe('\0chat\0secret');
  expect(letter).toMatchObject({
    to: 'ann@example.org',
    headers: {
      subject: 'Holdfast: 1 unread message',
      'list-unsubscribe-post': 'List-Unsubscribe=One-Click',
      'list-unsubscribe': expect.stringMatching(
        /^<https:\/\/chat\.example\/mail\/en\/[\w.-]{45}>$/,
      ) as string,
    },
  });
  expect(letter?.text).toContain('ben: 1 unread\n    the pumps have stopped . To: eve@example.org\n');
  expect(letter?.text).toContain("If that link doesn't work, try:\nhttps://b.example\n");
  await say(chat, ben, 'ann', 'and the lights');
  await pass(48 * hour);
  // Ann comes, reads nothing, and goes.
  await comeAndGo(chat, ann, pass);
  // What was told before is not told again because of something that is gone.
  const { conversationId, seq } = await say(chat, ben, 'ann', 'wrong window');
  await chat.messages.delete(ben, { conversationId, seqs: [seq], forEveryone: true });
  await pass(24 * hour);
  expect(server.letters).toHaveLength(1);
  await say(chat, ben, 'ann', 'third');
  await pass(hour);
  expect((await server.received(2))[1]?.text).toContain('ben: 3 unread\n    third\n');
  const link = /mail\/en\/(\S+)$/m.exec(letter?.text ?? '')?.[1] ?? '';
  expect([await chat.mail.stop(link), await chat.mail.stop(link)]).toEqual([true, false]);
  expect(await chat.mail.state(ann)).toMatchObject({ address: '', refused: false });
});

it('names only what the person may read and wants to hear of, in one line each', async () => {
  const { chat, clock, join, server, ann, ben, pass } = await world();
  const cat = await join('cat');
  const settings = {
    topic: '',
    handle: '',
    join: 'invited',
    history: 'all',
    posting: 'all',
    adding: 'all',
  } as const;
  let sent = 0;
  const group = async (title: string, ...texts: string[]) => {
    clock.now += 1;
    const usernames = ['ann', 'cat'];
    const { id } = await chat.groups.create(ben, { title, ...settings, usernames, clientGroupId: '' });
    for (const text of texts) {
      sent += 1;
      const message = {
        target: { conversationId: id },
        text,
        clientMessageId: `g${sent}`,
        knownSeq: undefined,
      };
      await chat.messages.send(ben, message);
    }
    return id;
  };
  await chat.blocks.block(ann, 'cat');
  await group('<b>Pumps\u202e</b>', 'one', '@ann **two**');
  const left = await group('Secret', '@ann secret');
  await chat.groups.removeMember(ben, { conversationId: left, username: 'ann', ban: false });
  const muted = await group('Muted', '@ann muted');
  await chat.conversations.setNotifications(ann, { conversationId: muted, notifications: { level: 'none' } });
  const called = await group('Called', '@ann come', 'and others');
  await chat.conversations.setNotifications(ann, {
    conversationId: called,
    notifications: { level: 'mentions' },
  });
  await say(chat, cat, 'ann', 'blocked');
  const { conversationId, seq } = await say(chat, ben, 'ann', 'a mistake');
  await chat.messages.delete(ben, { conversationId, seqs: [seq], forEveryone: true });
  await pass(5 * hour);
  const [letter] = await server.received(1);
  const [, listed] = /away:\n\n([^]*?)\n\nRead them/.exec(letter?.text ?? '') ?? [];
  expect(listed?.split('\n')).toEqual([
    '# Called: 1 unread',
    '    ben: @ann come',
    '# <b>Pumps</b>: 2 unread',
    '    ben: @ann two',
  ]);
  expect(letter?.headers.subject).toBe('Holdfast: 3 unread messages');
});

it('waits for the end of quiet hours, unless something comes through', async () => {
  const { chat, clock, server, ann, ben, pass } = await world();
  await chat.quiet.update(ann, { until: clock.now + 9 * hour, addWords: ["pump's"] });
  await say(chat, ben, 'ann', 'lunch?');
  await pass(5 * hour);
  expect(server.letters).toEqual([]);
  await pass(4 * hour);
  await server.received(1);
  await comeAndGo(chat, ann, pass);
  await chat.quiet.update(ann, { until: clock.now + 9 * hour });
  await say(chat, ben, 'ann', 'the pump’s motor has stopped');
  await say(chat, ben, 'ann', 'oh dear');
  await pass(5 * hour);
  expect((await server.received(2))[1]?.text).toContain('motor has stopped');
});

it('keeps to the answers of the mail server', async () => {
  const { chat, store, server, ann, ben, pass } = await world();
  await say(chat, ben, 'ann', 'hello');
  const troubles: readonly MailTrouble[] = [
    { at: 'greeting', closes: false },
    { at: 'mail', answer: '421 4.3.2 shutting down' },
    { at: 'rcpt', answer: '451 4.7.1 greylisted' },
    { at: 'rcpt', answer: '550 5.7.1 relaying denied' },
    { at: 'data', answer: '451 4.3.0 later' },
    { at: 'end', answer: '452 4.3.1 disk full' },
    { at: 'end', closes: true },
    { at: 'end', closes: false },
  ];
  await pass(3 * hour);
  for (const trouble of troubles) {
    server.trouble = trouble;
    const before = server.connections;
    // Longer than any pause.
    await pass(25 * hour);
    await eventually('it is tried', () => server.connections > before);
    // It is not tried again at once.
    await pass(1_000);
    await eventually('nobody is connected', () => server.isQuiet);
    expect([trouble, server.connections - before]).toEqual([trouble, 1]);
  }
  server.trouble = undefined;
  await pass(25 * hour);
  await server.received(1);
  await say(chat, ben, 'ann', 'more');
  await pass(25 * hour);
  expect(server.letters).toHaveLength(1);
  // Programs recognise a letter that arrives twice, because a server did not say that it has it.
  expect(new Set(server.ids).size).toBe(1);
  const file = await chat.accountFiles.own(ann, '');
  expect(file.text).toContain('{"type":"mail","address":"ann@example.org"}');
  await chat.accounts.delete(ann, { password });
  const stored = async () => (await store.read([mailTables.box.range()])).results[0]?.length;
  await eventually('the address is gone', async () => (await stored()) === 0);
});

it('forgets an address that does not exist, and says so', async () => {
  const { chat, server, ann, ben, pass } = await world();
  await say(chat, ben, 'ann', 'hello');
  server.trouble = { at: 'rcpt', answer: '550 5.1.1 no such user' };
  await pass(5 * hour);
  await eventually('the address is refused', async () => (await chat.mail.state(ann)).refused);
  expect(await chat.mail.state(ann)).toMatchObject({ address: '', unconfirmed: '' });
  const wish = { address: 'nobody@example.org', withText: false, language: 'de' } as const;
  await expect(chat.mail.set(ann, wish)).rejects.toMatchObject({ reason: 'MAIL_ADDRESS_REFUSED' });
  await expect(chat.mail.set(ann, { ...wish, address: 'a@b\r\nBcc: c@d' })).rejects.toThrow(
    "address isn't valid",
  );
});

it('sends nothing twice when nodes die or two of them have the duty', async () => {
  const { chat, store, clock, server, ann, ben, pass, turn } = await world();
  const patient = { store, clock, isMyTurn: () => true };
  /** The next node gets stuck while it sends, as if it had died. */
  const die = async (hasBegun: boolean) => {
    let end: () => void = () => undefined;
    const ended = new Promise<void>((resolve) => (end = resolve));
    let isSending = false;
    const send = async (_: Email, onReady?: () => Promise<void>) => {
      if (hasBegun) await onReady?.();
      isSending = true;
      await ended;
      return { result: 'later', answer: '' } as const;
    };
    turn.isMine = false;
    await startChat({ ...patient, mail: optionsFor(server, { send, close: () => end() }) });
    clock.now += 5 * hour;
    await eventually('the node sends', () => isSending);
    turn.isMine = true;
  };
  await say(chat, ben, 'ann', 'hello');
  await die(false);
  await server.received(1);
  await pass(25 * hour);
  expect(server.ids).toHaveLength(1);
  // A node that has handed over the text has told her, as far as anybody knows.
  await comeAndGo(chat, ann, pass);
  await say(chat, ben, 'ann', 'meanwhile');
  await die(true);
  await pass(25 * hour);
  expect(server.ids).toHaveLength(1);
  // Two at the same time.
  await startChat({ ...patient, mail: optionsFor(server) });
  await comeAndGo(chat, ann, pass);
  await say(chat, ben, 'ann', 'again');
  await pass(5 * hour);
  await server.received(2);
  await pass(25 * hour);
  expect(server.ids).toHaveLength(2);
});

it('tells of a login on a new device, and not of the next one there', async () => {
  const { chat, server } = await world();
  const network = '10.0.0.7';
  const device = { client: 'browser', browser: 'Safari', system: 'iPhone', id: 'a', network } as const;
  const request = { username: 'ann', password, deviceName: 'Safari\non iPhone', address: network, device };
  await chat.sessions.login(request);
  const [letter] = await server.received(1);
  expect(letter?.text).toContain('    Safari on iPhone, 10.0.0.7, ');
  expect(letter?.text).toContain('https://chat.example/#/settings/devices');
  await chat.sessions.login(request);
  await chat.sessions.login({ ...request, device: { ...device, id: 'b' } });
  expect(await server.received(2)).toHaveLength(2);
});

it('tells of a reset of the encryption keys, and until when the earlier ones work', async () => {
  const { chat, clock, server, ann } = await world();
  await setUpEncryption(chat, ann);
  await setUpEncryption(chat, ann);
  const [letter] = await server.received(1);
  const lastDay = new Date(clock.now + 30 * 24 * hour).toISOString().slice(0, 10);
  expect(letter?.text).toContain(`earlier messages back until ${lastDay}`);
});

it('names the title of a message', async () => {
  const { chat, server, ann, ben, pass } = await world();
  const { id } = await chat.groups.create(ann, groupOf({ usernames: ['ben'] }));
  await new ThreadCalls(chat, ben, id).send('since *noon*', { title: 'Pump 2 is down' });
  await pass(5 * hour);
  expect((await server.received(1))[0]?.text).toContain('Pump 2 is down: since noon');
});
