import { buffer } from 'node:stream/consumers';
import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { InteractionClient } from '../../src/client/rpc/interaction-client.js';
import { ClientError, connect } from '../../src/library/client.js';
import type { Connection, Event, EventOptions } from '../../src/library/types.js';
import { password } from '../testkit/client/chat-user.js';
import { libraryGroup } from '../testkit/client/library-group.js';
import { shared } from '../testkit/lifetime.js';
import { HttpProxy } from '../testkit/network/http-proxy.js';
import { TcpProxy } from '../testkit/network/tcp-proxy.js';
import { startServer } from '../testkit/server/running-server.js';

const server = shared(async () => startServer());

async function open(token: string, url = server().webAddress): Promise<Connection> {
  const bot = await connect({ servers: [url], token, patience: Infinity });
  onTestFinished(() => bot.close());
  return bot;
}

async function first(bot: Connection, options: EventOptions): Promise<Event> {
  for await (const event of bot.events(options)) return event;
  throw new Error('the stream has ended');
}

it('stores a message once if its response is lost, or its id is used again', async () => {
  const { token, target, texts } = await libraryGroup([server().address], 'once');
  const proxy = await TcpProxy.start(new URL(server().webAddress).host);
  onTestFinished(() => proxy.close());
  const bot = await open(token, `http://${proxy.address}/`);
  await bot.send('#once', 'a', { id: 'a' });
  await (await open(token)).send(target, 'a', { id: 'a' });
  proxy.blockAnswers();
  const sent = bot.send(target, 'b');
  await eventually('the response is held back', () => proxy.heldBack > 0);
  proxy.cut();
  await sent;
  expect(await texts()).toEqual(['a', 'b']);
});

it('makes many calls at once without a warning of a memory leak', async () => {
  const { token, target, texts } = await libraryGroup([server().address], 'burst');
  const bot = await open(token);
  const warn = vi.spyOn(process, 'emitWarning');
  onTestFinished(() => warn.mockRestore());
  await Promise.all(Array.from({ length: 12 }, async (_, i) => bot.send(target, String(i))));
  expect(await texts()).toHaveLength(12);
  expect(warn).not.toHaveBeenCalled();
});

it('resumes right after each cursor, and leaves out notices', async () => {
  const { token, say, bots } = await libraryGroup([server().address], 'cursor');
  const bot = await open(token);
  let { cursor } = await first(bot, { onConnected: () => say('a') });
  await bots.create('another');
  for (const text of ['b', 'c', 'd']) await say(text);
  for (const text of ['b', 'c', 'd']) {
    const event = await first(bot, { cursor, onConnected: () => say('later') });
    expect(event).toMatchObject({ type: 'message', message: { text } });
    ({ cursor } = event);
  }
  const unknown = JSON.stringify({ resumeToken: 'unknown', delivered: {} });
  expect(await first(bot, { cursor: unknown })).toMatchObject({ type: 'resync' });
  await expect(first(bot, { onConnected: () => bot.close() })).rejects.toThrow('the stream has ended');
});

it('repeats a press until it is handled, and answers it', async () => {
  const { token, owner, target, say, texts } = await libraryGroup([server().address], 'press');
  const bot = await open(token);
  const interactions = InteractionClient.of(owner);
  const buttons = [{ id: 'yes', label: 'Yes' }];
  const question = await bot.send(target, 'Ship?', { buttons });
  const press = (clientPressId: string, place: object) =>
    interactions.press({ ...target, ...place, buttonId: 'yes', clientPressId });
  const unhandled = await first(bot, { presses: true, onConnected: () => press('1', { seq: question.seq }) });
  expect(unhandled).toMatchObject({ press: { username: 'press', button: { id: 'yes' } } });
  for await (const event of bot.events({ presses: true })) {
    if (event.type === 'message') break;
    if (event.type !== 'press') continue;
    if (event.press.seq === 0) await bot.reply(event.press, 'Shipped');
    else {
      await bot.replyEphemeral(event.press, 'Sure?', { buttons });
      await press('2', { ephemeralId: (await interactions.listEphemeral())[0]?.id });
    }
  }
  expect(await InteractionClient.of(owner.as(token)).listPresses()).toEqual([]);
  const edited = await first(bot, { onConnected: () => bot.edit(question, 'Asked', { buttons: [] }) });
  expect(edited).toMatchObject({ type: 'messageChanged', message: { text: 'Asked' } });
  await expect(press('3', { seq: question.seq })).rejects.toMatchObject({ reason: 'BUTTON_NOT_FOUND' });
  const thanks = await say('Thanks');
  await bot.react(thanks, '👍');
  expect(await owner.changes.get({ ...target, seqs: [thanks.seq] })).toMatchObject([
    { reactions: [{ emoji: '👍' }] },
  ]);
  expect(await texts()).toEqual(['Asked', 'Shipped', 'Thanks']);
  await bot.setCommands([{ name: 'ship', description: 'Ships' }]);
  expect(await interactions.listCommands(target.conversationId)).toMatchObject([{ name: 'ship' }]);
});

it('uploads in parts through a failure, reports a refusal, and downloads', async () => {
  const { token, target } = await libraryGroup([server().address], 'files');
  const proxy = await HttpProxy.start(server().webAddress);
  const bot = await open(token, proxy.url);
  const bytes = Uint8Array.from({ length: 1_000_000 }, (_, i) => i % 251);
  const upload = () => bot.upload('data.bin', new Blob([bytes]));
  proxy.intercept = ({ method }) => (method === 'PUT' ? { status: 413 } : undefined);
  await expect(upload()).rejects.toMatchObject({ reason: 'FILE_TOO_LARGE' });
  let parts = 0;
  proxy.intercept = ({ method }) => (method === 'PUT' && (parts += 1) === 2 ? { status: 502 } : undefined);
  const fileId = await upload();
  expect(parts).toBeGreaterThan(1);
  const message = await bot.send(target, 'Data', { id: 'file', fileIds: [fileId] });
  expect((await buffer(bot.download(message, fileId))).equals(bytes)).toBe(true);
  // As a bot does after a restart.
  expect(await bot.send(target, 'Data', { id: 'file', fileIds: [await upload()] })).toMatchObject({
    seq: message.seq,
  });
});

it('refuses bad arguments, and ends a session of its own', async () => {
  const { token, owner } = await libraryGroup([server().address], 'input');
  const servers = [server().webAddress];
  for (const wrong of [[], [server().address]])
    await expect(connect({ servers: wrong, token })).rejects.toThrow('web address');
  await expect(open('')).rejects.toThrow('needs a token');
  await expect(open('wrong')).rejects.toThrow(ClientError);
  const person = await connect({ servers, username: 'input', password });
  for (const cursor of ['{', 'null', '{}', '{"resumeToken":"","delivered":{"a":0.5}}'])
    await expect(first(person, { cursor })).rejects.toThrow('cursor is invalid');
  await expect(person.upload('a', Buffer.from('a') as never)).rejects.toThrow('needs a Blob');
  expect(await owner.listSessions()).toHaveLength(2);
  await person.close();
  expect(await owner.listSessions()).toHaveLength(1);
});
