import { expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { SentFolder } from '../../src/client-node/sent-folder.js';
import { SessionFile } from '../../src/client-node/session-file.js';
import type { ChatClient } from '../../src/client/chat-client.js';
import { ChatModel } from '../../src/client/chat-model.js';
import { ChatSession } from '../../src/client/chat-session.js';
import type { StreamPosition } from '../../src/client/event-stream.js';
import { MemoryOutboxStorage } from '../../src/client/outbox/outbox-storage.js';
import { LostMessages } from '../../src/client/rewind/lost-messages.js';
import { UrgentClient } from '../../src/client/rpc/urgent-client.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { clientOf, password, signUp } from '../testkit/client/chat-user.js';
import { itLong } from '../testkit/runner/how-often.js';
import { rewoundService } from '../testkit/server/rewound-service.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

const target = { username: 'ann' };
const say = (client: ChatClient, text: string) => client.sendMessage({ target, text, clientMessageId: text });
const read = async (client: ChatClient) => (await client.listMessages({ target })).items.toReversed();
const texts = (all: readonly { readonly text: string }[]) => all.map(({ text }) => text);

async function start() {
  const service = await rewoundService();
  const servers = [service.address];
  const [saved, { token }] = [await signUp(servers, 'ann'), await signUp(servers, 'ben')];
  const session = await ChatSession.open({
    client: clientOf(servers),
    saved,
    storage: new MemoryOutboxStorage(),
  });
  const model = new ChatModel(session, { groups: true, threads: true });
  model.start();
  onTestFinished(() => model.close());
  const { outbox } = session;
  const drained = () =>
    eventually('nothing waits', () =>
      [...outbox.entries, ...outbox.changes].every(({ state }) => state === 'refused'),
    );
  const ben = (address = service.address) => clientOf([address]).as(token);
  return {
    service,
    saved,
    session,
    model,
    outbox,
    drained,
    ben,
    lost: new LostMessages(session.client, session.sent),
  };
}

it('nothing that waits hits a message that has taken over a number, and lost messages are sent again once', async () => {
  const { service, session, model, outbox, drained, ben, lost } = await start();
  const { conversationId } = await say(ben(), 'first');
  const timeline = model.open({ username: 'ben' });
  await timeline.send('kept');
  await drained();
  await service.backUp();
  for (const text of ['three', 'four', 'five', 'six']) await timeline.send(text);
  await timeline.send('seven', { replyTo: 3 });
  await drained();
  await outbox.change({ kind: 'edit', conversationId, seq: 3, text: 'three!' });
  await outbox.change({ kind: 'delete', conversationId, seqs: [4], forEveryone: true });
  await drained();
  await eventually('all is shown', () => timeline.getSnapshot().messages.length === 7);

  await service.restore();
  await outbox.change({ kind: 'edit', conversationId, seq: 5, text: 'five!' });
  await outbox.change({ kind: 'delete', conversationId, seqs: [6], forEveryone: false });
  for (const seq of [1, 3])
    await outbox.change({ kind: 'react', conversationId, seq, emoji: '👍', remove: false });
  await timeline.send('reply', { replyTo: 3 });
  await timeline.send('waiting');
  timeline.markRead(6);
  const pinned = session.client.pinGeneration();
  const elsewhere = await service.serveElsewhere('restored');
  for (const text of ['a', 'b', 'c', 'd']) await say(ben(elsewhere.address), text);
  await elsewhere.close();
  await service.serve('restored');
  await drained();

  const expected = ['first', 'kept', 'a', 'b', 'c', 'd', 'waiting'];
  await eventually(
    'the new history is shown',
    () => texts(timeline.getSnapshot().messages).join() === expected.join(),
  );
  await expect(pinned.changes.pin({ conversationId, seq: 3 })).rejects.toMatchObject({
    reason: 'MESSAGE_REWOUND',
  });
  expect(texts((await read(ben())).filter(({ reactions }) => reactions))).toEqual(['first']);
  expect((await session.client.getConversation({ conversationId })).unreadCount).toBeGreaterThanOrEqual(4);
  expect(outbox.changes).toEqual([]);
  expect(outbox.entries).toMatchObject([{ text: 'reply', problem: { reason: 'MESSAGE_REWOUND' } }]);
  expect(texts(await lost.check())).toEqual(['three!', 'five!', 'seven']);
  expect(texts(await read(ben()))).toEqual(expected);

  await Promise.all([lost.resend(), new LostMessages(session.client, session.sent).resend()]);
  expect((await read(ben())).slice(7)).toMatchObject([
    { text: 'three!' },
    { text: 'five!' },
    { text: 'seven', replyTo: 8 },
  ]);
  expect(await lost.check()).toEqual([]);
});

itLong('says what is lost with a message, and never goes back to the old server', async () => {
  const { service, saved, session, model, outbox, drained, ben, lost } = await start();
  const { client } = session;
  const kept = { conversationId: (await client.groups.create({ title: 'Kept', usernames: ['ben'] })).id };
  await service.backUp();
  const gone = { conversationId: (await client.groups.create({ title: 'Gone', usernames: ['ben'] })).id };
  const root = await ben().sendMessage({ target: kept, text: 'root', clientMessageId: 'root' });
  await outbox.add({ target: kept, text: 'thread', threadSeq: root.seq });
  await outbox.add({ target: gone, text: 'group' });
  const direct = model.open({ username: 'ben' });
  await direct.send('direct');
  await drained();
  await service.restore();
  await service.serve('restored');
  await client.listSessions();
  await eventually('the conversation can begin again', () => direct.conversationId === undefined);
  const lacking = (await lost.check()).map(({ text, lacks }) => [text, lacks] as const);
  expect(Object.fromEntries(lacking)).toEqual({ thread: ['thread'], group: ['conversation'], direct: [] });
  expect(await lost.resend()).toBe(2);
  await eventually('it is shown', () => direct.getSnapshot().messages.length === 1);
  expect(texts(lost.getSnapshot())).toEqual(['group']);
  await lost.discard();
  expect(await lost.check()).toEqual([]);

  await service.serve('old');
  const later = clientOf([service.address], 0).as(saved.token);
  later.rewinds.learn(client.rewinds.latest);
  const request = { target: { username: 'ben' }, text: 'new', clientMessageId: 'new' };
  await expect(later.sendMessage(request)).rejects.toMatchObject({ reason: 'SERVER_SUPERSEDED' });
  const headers = later.extend((failover) => failover.headers);
  expect((await fetch(`${service.webAddress}/files/any`, { headers })).status).toBe(503);
  // One client's generation does not concern others.
  expect(texts(await read(ben()))).toEqual(['direct']);
  const { address } = await service.serveElsewhere('restored');
  later.extend(({ parts }) => parts.servers.learn([address]));
  await later.sendMessage(request, { patience: 15_000 });
  expect(texts(await read(ben(address)))).toEqual(['direct', 'new']);
  expect(session.ended).toBeUndefined();
});

itLong('the command line and the terminal client offer lost messages, and a logout leads back', async () => {
  const service = await rewoundService();
  const ben = await TerminalPerson.join([service.address], 'ben');
  const shell = new CommandLine(await temporaryFolder(), service.address);
  await shell.run(['account', 'create', 'ann'], `${password}\n`);
  await shell.run(['send', 'ben', 'kept']);
  await service.backUp();
  const screen = ben.chat();
  await screen.answer(['▌ann', '\r'], ['ann: kept', 'from the terminal\r']);
  await eventually('it is stored', async () => (await read(ben.client)).length === 2);
  await shell.run(['send', 'ben', 'typo']);
  await shell.run(['edit', 'ben', '3', 'from the shell']);
  await screen.shows('from the shell');
  await service.restore();
  await service.serve('restored');

  await screen.answer(
    ['1 of your messages was lost', '\u000f'],
    ['lost messages', 'r'],
    ['from the terminal', 's'],
  );
  await screen.shows('Done.');
  expect((await shell.run(['delete', 'ben', '2'])).err).toMatch(/numbers may have changed.*MESSAGE_REWOUND/s);
  expect((await shell.run(['read', 'ben'])).err).toContain('1 of your messages was lost');
  expect((await shell.run(['outbox', '--lost'])).out).toContain('ben: from the shell');
  expect(await shell.run(['outbox', '--lost', '--send'])).toMatchObject({ status: 0 });
  expect(texts(await read(ben.client))).toEqual(['kept', 'from the terminal', 'from the shell']);

  await service.serve('old');
  expect((await shell.run(['read', 'ben'])).err).toMatch(/data is out of date[^]*logout/);
  await screen.shows('Server data is outdated');
  expect(await shell.run(['logout'])).toMatchObject({ status: 0 });
  expect(await shell.run(['login', 'ann'], `${password}\n`)).toMatchObject({ status: 0 });
});

itLong('a device erases sent texts that were deleted or edited while it got no events', async () => {
  const { address } = await rewoundService();
  await signUp([address], 'ben');
  const home = await temporaryFolder();
  const shell = new CommandLine(home, address);
  await shell.run(['account', 'create', 'ann'], `${password}\n`);
  for (const text of ['one', 'two', 'three', 'four']) await shell.run(['send', 'ben', text]);
  const saved = await new SessionFile(home, home).find('ann');
  if (!saved) throw new Error('no login');
  const sent = new SentFolder(home, saved.accountId);
  const records = async () =>
    (await Promise.all((await sent.keys()).map((key) => sent.get(key)))).flatMap((one) => one ?? []);
  const logged = async () =>
    texts(await records())
      .sort()
      .join();
  const elsewhere = clientOf([address]).as(saved.token);
  const { id: conversationId } = await elsewhere.getConversation({ username: 'ben' });

  await elsewhere.deleteMessages({ conversationId, seqs: [1], forEveryone: true });
  // An old record makes the command line ask.
  for (const one of await records()) await sent.put({ ...one, createTime: 1 });
  await shell.run(['read', 'ben']);
  expect(await logged()).toBe('four,three,two');

  await elsewhere.deleteMessages({ conversationId, seqs: [2], forEveryone: false });
  await elsewhere.changes.edit({ conversationId, seq: 3, text: 'edited' });
  const storage = new MemoryOutboxStorage();
  const model = new ChatModel(await ChatSession.open({ client: clientOf([address]), saved, storage, sent }));
  onTestFinished(() => model.close());
  model.start();
  await eventually('the log has caught up', async () => (await logged()) === 'edited,four');
  await model.close();

  await elsewhere.logOut();
  await shell.run(['read', 'ben']);
  expect(await logged()).toBe('');
});

it('a program that stores only its stream position resumes on a restored service', async () => {
  const { service, model, saved, ben } = await start();
  await say(ben(), 'first');
  await service.backUp();
  await service.restore();
  await service.serve('restored');
  await eventually('it has a new position', () => model.position?.generation !== undefined);
  const from = model.position;
  await say(ben(), 'missed');
  const stop = new AbortController();
  const stream = clientOf([service.address])
    .as(saved.token)
    .subscribe({ from, kinds: ['direct', 'group'], onCaughtUp: () => stop.abort() });
  const seen: string[] = [];
  for await (const event of stream.events(stop.signal))
    seen.push(event.type === 'message' ? event.message.text : event.type);
  expect(seen).toContain('missed');
  expect(seen).not.toContain('resync');
});

itLong('a lost urgent message is urgent again, unless it has ended or is old', async () => {
  const { service, session, outbox, drained, ben, lost } = await start();
  const { client, sent } = session;
  const { id: conversationId } = await client.groups.create({ title: 'Ops', usernames: ['ben'] });
  await service.backUp();
  const content = { type: 'urgent', mode: 'each', to: ['ben'] } as const;
  for (const text of ['ended', 'old', 'open'])
    await outbox.add({ target: { conversationId }, text, content });
  await drained();
  await sent.settled();
  const folder = new SentFolder(await temporaryFolder(), 'ann');
  for (const key of await sent.storage.keys()) {
    const record = await sent.storage.get(key);
    if (record) await folder.put(record);
    expect(await folder.get(key)).toMatchObject({ content });
    if (record?.text === 'ended') sent.update(await UrgentClient.of(ben()).acknowledge(key));
    if (record?.text !== 'old') continue;
    await sent.storage.remove(key);
    await sent.storage.put({ ...record, createTime: key.createTime - 7_200_000 });
  }
  await service.restore();
  await service.serve('restored');
  await client.listSessions();

  expect((await lost.check()).map(({ lacks }) => lacks)).toEqual([[], ['urgency'], []]);
  expect(await lost.resend()).toBe(3);
  expect(await UrgentClient.of(ben()).listPending()).toMatchObject([
    { message: { text: 'open', content: { mode: 'each' } } },
  ]);
});

it('a stream of before gets what was written between the restore and its return, after one resync', async () => {
  const { service, model, saved, ben } = await start();
  await model.close();
  const { id: conversationId } = await ben().groups.create({ title: 'Ops', usernames: ['ann'] });
  const sayInBoth = async (text: string) => {
    await say(ben(), text);
    await ben().sendMessage({ target: { conversationId }, text, clientMessageId: text });
  };
  const catchUp = async (from?: StreamPosition) => {
    const stop = new AbortController();
    const stream = clientOf([service.address])
      .as(saved.token)
      .subscribe({ from, kinds: ['direct', 'group'], onCaughtUp: () => stop.abort() });
    const seen: string[] = [];
    for await (const event of stream.events(stop.signal)) {
      if (event.type === 'message') seen.push(event.message.text);
      if (event.type === 'resync') seen.push(event.type);
    }
    return { seen, position: stream.position };
  };
  await sayInBoth('kept');
  await service.backUp();
  await sayInBoth('lost');
  const { position } = await catchUp();
  await service.restore();
  await service.serve('restored');
  await sayInBoth('new');

  // A stream that runs knows its generation; a stored position leaves out 0.
  for (const from of [position, { ...position, generation: 0 }]) {
    const after = await catchUp({ ...from, delivered: { [conversationId]: 3 } });
    expect(after.seen).toEqual(['resync', 'new', 'new']);
    expect((await catchUp(after.position)).seen).toEqual([]);
  }
});
