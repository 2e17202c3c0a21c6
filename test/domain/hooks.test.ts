import { createHmac } from 'node:crypto';
import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { HookPost } from '../../src/adapters/outgoing-hooks/hook-post.js';
import type { HookSettings } from '../../src/model/bots.js';
import { folderOf, move, said, seenBy, slackTeam } from '../testkit/data/imports.js';
import { operator } from '../testkit/domain/admin.js';
import { Receiver, hour, minute, startBotWorld } from '../testkit/domain/bots.js';
import { write } from '../testkit/domain/group-requests.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { markRewound } from '../testkit/store/mark-rewound.js';

const hooks = { caller: new HookPost(['127.0.0.1'], hour), interval: 5 };

async function world(wish: Partial<HookSettings> = {}, options: Parameters<typeof startChat>[0] = {}) {
  const receiver = await Receiver.start();
  const all = await startBotWorld({ hooks, ...options });
  const { chat, ann, ben, id, clock } = all;
  const bot = await all.addBot('relay');
  const usual = { url: receiver.url, events: ['messages'], command: '', withBots: false } as const;
  const { hook, secret } = await chat.bots.createHook(ann, { ...bot.named, ...usual, ...wish });
  const state = async () => (await chat.bots.list(ann, id)).flatMap((one) => one.hooks)[0];
  const say = async (text: string) => (await write(chat, ben, id, text)).seq;
  /** Lets time pass until the condition holds. */
  const pass = async (step: number, condition: () => Promise<boolean> | boolean) =>
    eventually('enough time has passed', async () => {
      if (await condition()) return true;
      clock.now += step;
      return false;
    });
  return { ...all, receiver, bot, usual, hook, secret, state, say, pass };
}

it('events come in order, numbered and signed, but none of bots', async () => {
  const { chat, ann, ben, id, receiver, secret, say, addBot, bot, clock } = await world({
    events: ['messages', 'changes', 'group'],
  });
  const other = await addBot('other');
  for (const { caller } of [bot, other]) await chat.webhooks.post(caller, { payload: { text: 'of a bot' } });
  const seq = await say('one');
  await receiver.lines(2);
  await chat.changes.edit(ben, { conversationId: id, seq, text: 'two', clientEditId: 'e' });
  await receiver.lines(3);
  await chat.messages.delete(ann, { conversationId: id, seqs: [seq], forEveryone: true });
  expect(await receiver.lines(4)).toEqual([
    ...['1 group.added', '2 message.created one', '3 message.changed two', '4 message.deleted'],
  ]);
  const key = Buffer.from(secret.replace(/^whsec_/, ''), 'base64');
  for (const { headers, raw, body } of receiver.received) {
    const signed = createHmac('sha256', key).update(`${body.id}.${clock.now / 1_000}.${raw}`);
    expect(headers).toMatchObject({
      'webhook-id': body.id,
      'webhook-timestamp': String(clock.now / 1_000),
      'webhook-signature': `v1,${signed.digest('base64')}`,
    });
  }
});

it('an event is tried for a day; then the group is told, and an owner resumes without a loss', async () => {
  const { chat, ann, id, receiver, hook, state, say, pass, texts, clock } = await world();
  receiver.reply = () => ({ status: 500 });
  await say('one');
  await say('two');
  await eventually('it has failed', async () => (await state())?.problem !== '');
  const begin = clock.now;
  await pass(2 * hour, async () => (await state())?.stopped === true);
  expect(clock.now - begin).toBeGreaterThanOrEqual(24 * hour);
  expect(new Set(await receiver.lines())).toEqual(new Set(['1 message.created one']));
  expect(new Set(receiver.received.map(({ body }) => body.id)).size).toBe(1);
  expect((await texts()).slice(2)).toEqual([
    expect.stringMatching(/has stopped: the receiver responded with status 500/),
  ]);
  receiver.received.length = 0;
  receiver.reply = () => ({ status: 204 });
  await chat.bots.resumeHook(ann, { conversationId: id, hookId: hook.id });
  expect(await receiver.lines(2)).toEqual(['1 message.created one', '2 message.created two']);
});

it('the next node repeats only the event that was under way, with its number', async () => {
  const { chat, store, clock, ben, id, receiver, say } = await world();
  receiver.reply = ({ body }) => (body.number === 2 ? undefined : {});
  for (const text of ['one', 'two', 'three']) await say(text);
  await receiver.lines(2);
  await chat.close();
  receiver.reply = () => ({});
  await write((await startChat({ store, clock, hooks })).chat, ben, id, 'four');
  const lines = (await receiver.lines(5)).map((line) => line.replace('message.created ', ''));
  expect(lines).toEqual(['1 one', '2 two', '2 two', '3 three', '4 four']);
});

it('after a rewind, a change does not get the id of a lost one', async () => {
  const { chat, store, clock, ben, id, receiver, say } = await world({ events: ['changes'] });
  receiver.reply = () => undefined;
  const seq = await say('one');
  await chat.changes.edit(ben, { conversationId: id, seq, text: 'two', clientEditId: 'e' });
  await receiver.lines(1);
  await chat.close();
  await markRewound(store, clock.now);
  await startChat({ store, clock, hooks });
  await receiver.lines(2);
  expect(new Set(receiver.received.map(({ body }) => body.id)).size).toBe(2);
});

it('after a rewind, a pending command is not carried out again, and the group is told', async () => {
  const { chat, store, clock, ben, id, receiver, say } = await world({ command: 'deploy', events: [] });
  receiver.reply = () => undefined;
  const seq = await say('/deploy old');
  await receiver.lines(1);
  await chat.close();
  clock.now += 1_000;
  await markRewound(store, clock.now);
  clock.now += 1_000;
  receiver.reply = () => ({});
  const { chat: next } = await startChat({ store, clock, hooks });
  await write(next, ben, id, '/deploy new');
  expect((await receiver.lines(2))[1]).toContain('new');
  const later = await next.changes.get(ben, { conversationId: id, seqs: [seq + 1, seq + 2] });
  expect(later.map(({ text }) => text).join()).toContain("/deploy wasn't sent again");
});

it('a command is done once its receiver has taken it, even if the group was archived meanwhile', async () => {
  const { chat, id, clock, receiver, say, state, texts } = await world({ command: 'deploy', events: [] });
  receiver.reply = () => ({ status: 503 });
  await say('/deploy');
  await eventually('it has failed', async () => Boolean((await state())?.problem));
  await chat.groupAdministration.setReadOnly(operator, { conversationId: id }, true);
  receiver.reply = () => ({ headers: { 'content-type': 'application/json' }, body: '{"text":"deployed"}' });
  clock.now += 2_000;
  await eventually('it is done', async () => (await state())?.lastNumber === 1);
  expect(receiver.received).toHaveLength(2);
  expect(await texts()).not.toContain('deployed');
});

it('a command is done once its receiver has taken it, even if its sender has left meanwhile', async () => {
  const { chat, id, clock, ben, receiver, say, state } = await world({ command: 'deploy', events: [] });
  receiver.reply = () => ({ status: 503 });
  await say('/deploy');
  await eventually('it has failed', async () => Boolean((await state())?.problem));
  await chat.groups.leave(ben, id);
  const body = JSON.stringify({ response_type: 'ephemeral', text: 'deployed' });
  receiver.reply = () => ({ headers: { 'content-type': 'application/json' }, body });
  clock.now += 2_000;
  await eventually('it is done', async () => (await state())?.lastNumber === 1);
  expect(receiver.received).toHaveLength(2);
});

it('two nodes that both think it is their turn give each event the same number', async () => {
  const { store, clock, receiver, say, state } = await world();
  await startChat({ store, clock, hooks });
  for (let i = 1; i <= 30; i += 1) await say(`m${i}`);
  await eventually('all are sent', async () => (await state())?.lastNumber === 30);
  const wanted = Array.from({ length: 30 }, (_, i) => `${i + 1} message.created m${i + 1}`);
  expect([...new Set(await receiver.lines())]).toEqual(wanted);
});

it('a silent receiver delays no other, and a text that was deleted meanwhile is not sent again', async () => {
  const { chat, ann, id, receiver, bot, usual, say, pass } = await world();
  const silent = await Receiver.start();
  silent.reply = () => undefined;
  await chat.bots.createHook(ann, { ...bot.named, ...usual, url: silent.url });
  receiver.reply = () => ({ status: 503 });
  const seq = await say('secret');
  await Promise.all([silent.lines(1), receiver.lines(1)]);
  await chat.messages.delete(ann, { conversationId: id, seqs: [seq], forEveryone: true });
  receiver.reply = () => ({});
  await pass(minute, () => receiver.received.length > 1);
  expect(await receiver.lines()).toEqual(['1 message.created secret', '1 message.created']);
  expect(silent.received).toHaveLength(1);
});

it('a slash command calls its address, and the answer is one reply, also with two nodes', async () => {
  const { chat, store, clock, ann, id, receiver, bot, usual, say, texts, state } = await world({
    events: [],
    command: '/deploy',
  });
  await startChat({ store, clock, hooks });
  const headers = { 'content-type': 'application/json' };
  receiver.reply = ({ body }) =>
    body.text === 'no'
      ? { status: 403 }
      : { headers, body: JSON.stringify({ text: `${body.text} (${receiver.received.length})` }) };
  for (const text of ['/deployment', 'do /deploy', '/other']) await say(text);
  await chat.webhooks.post(bot.caller, { payload: { text: '/deploy by a bot' } });
  const seq = await say('/Deploy  web now');
  await eventually('it is answered', async () => (await state())?.lastNumber === 1);
  await say('/deploy no');
  await eventually('it is refused', async () => (await state())?.lastNumber === 2);
  expect((await texts()).slice(5)).toEqual([
    ...[expect.stringMatching(/^web now \(\d\)$/) as unknown, '/deploy no'],
    '/deploy was rejected: the receiver responded with status 403.',
  ]);
  const [answer] = await chat.changes.get(ann, { conversationId: id, seqs: [seq + 1] });
  expect(answer).toMatchObject({ sender: 'relay[bot]', replyTo: seq });
  const again = chat.bots.createHook(ann, { ...bot.named, ...usual, events: [], command: 'deploy' });
  await expect(again).rejects.toMatchObject({ reason: 'HOOK_COMMAND_TAKEN' });
});

it('a command is given up after two minutes, and says so', async () => {
  const { receiver, say, texts, pass, state } = await world({ events: [], command: 'deploy' });
  receiver.reply = () => ({ status: 502 });
  await say('/deploy');
  await eventually('it has failed', async () => (await state())?.problem !== '');
  await pass(minute, async () => (await state())?.lastNumber === 1);
  expect(await texts()).toEqual([
    '/deploy',
    '/deploy got no response: the receiver responded with status 502.',
  ]);
});

it('a loop through a hook that hears bots and the webhook of another bot ends', async () => {
  const { chat, receiver, addBot, say, texts, clock } = await world({ withBots: true });
  const { caller } = await addBot('echo');
  receiver.reply = () => {
    clock.now += 1_000;
    void chat.webhooks.post(caller, { payload: { text: 'echo' } }).catch(() => undefined);
    return {};
  };
  await say('go');
  await eventually('the loop has ended', async () => (await texts()).at(-1)?.includes('in a loop') === true);
  expect(receiver.received).toHaveLength(101);
});

it('calls no address inside that the operator has not allowed, neither by a name nor by a redirect', async () => {
  const [inside, allowed] = [await Receiver.start(), await Receiver.start()];
  const call = async (rules: readonly string[], url: string, patience?: number) =>
    new HookPost(rules, patience).call({ url, headers: {}, body: '{}' }, new AbortController().signal);
  const byName = inside.url.replace('127.0.0.1', 'localhost');
  const forbidden = { status: 0, problem: "the receiver's address is unknown or not allowed" };
  expect(await call([], inside.url)).toMatchObject(forbidden);
  expect(await call([], byName.replace('http:', 'https:'))).toMatchObject(forbidden);
  expect(await call(['127.0.0.2'], byName)).toMatchObject(forbidden);
  allowed.reply = () => ({ status: 307, headers: { location: inside.url } });
  expect(await call(['127.0.0.1'], allowed.url)).toMatchObject({ status: 307 });
  expect(inside.received).toEqual([]);
  allowed.reply = () => undefined;
  expect(await call(['127.0.0.1'], allowed.url, 20)).toMatchObject({
    problem: 'the receiver did not respond',
  });

  const { chat, ann, addBot } = await startBotWorld({ hooks: { caller: new HookPost([]) } });
  const wish = { url: inside.url, events: ['messages'], command: '', withBots: false } as const;
  const made = chat.bots.createHook(ann, { ...(await addBot('relay')).named, ...wish });
  await expect(made).rejects.toMatchObject({ reason: 'HOOK_URL_INVALID' });
});

it('a newer export calls no hook and gives no command', async () => {
  const { chat, ann, clock } = await startBotWorld({ hooks });
  const receiver = await Receiver.start();
  const day = 'deck/2020-09-13.json';
  await move(chat, await folderOf(slackTeam()), { same: ['jon=ann'] });
  const id = (await seenBy(chat, ann)).deck?.id ?? '';
  const named = { conversationId: id, name: 'deckhand' };
  await chat.bots.create(ann, named);
  const wish = { ...named, url: receiver.url, withBots: false };
  await chat.bots.createHook(ann, { ...wish, events: ['messages', 'changes'], command: '' });
  await chat.bots.createHook(ann, { ...wish, events: [], command: 'sail' });
  clock.now += minute;
  const newer = [
    said(1, 'UI', 'ahoy', { reactions: [{ name: 'wave', users: ['UK'] }] }),
    said(0, 'UI', '/sail there', { ts: `${clock.now / 1_000}.000000` }),
  ];
  await move(chat, await folderOf(slackTeam({ [day]: newer })));
  const { seq } = await write(chat, ann, id, '/sail here');
  await receiver.lines(2);
  await chat.messages.delete(ann, { conversationId: id, seqs: [seq], forEveryone: true });
  const lines = await receiver.lines(3);
  expect(lines.sort()).toEqual(['1 command /sail here', '1 message.created /sail here', '2 message.deleted']);
});

it('an escalation passes an event that hangs, and keeps its id on another node', async () => {
  const { chat, store, clock, ann, id, receiver, hook, secret, say } = await world();
  receiver.reply = ({ body }) => (body.type === 'urgent.escalated' ? {} : undefined);
  const seq = await say('Fire');
  await receiver.lines(1);
  const people = [{ accountId: ann.accountId, username: 'ann' }];
  const step = { conversationId: id, seq, hookId: hook.id, step: 1, people, link: 'https://chat.example/' };
  const { signal } = new AbortController();
  const other = await startChat({ store, clock, hooks });
  expect(await chat.escalationHooks.send(step, signal)).toBe('sent');
  await other.chat.escalationHooks.send(step, signal);
  await chat.escalationHooks.send({ ...step, step: 2 }, signal);
  const calls = receiver.received.filter(({ body }) => body.type === 'urgent.escalated');
  expect(calls.map(({ body }) => body.id === calls[0]?.body.id)).toEqual([true, true, false]);
  const key = Buffer.from(secret.replace(/^whsec_/, ''), 'base64');
  for (const { headers, raw, body } of calls) {
    expect(body).toMatchObject({ text: 'Fire', link: step.link, people: [{ username: 'ann' }] });
    const signed = createHmac('sha256', key).update(`${body.id}.${clock.now / 1_000}.${raw}`);
    expect(headers['webhook-signature']).toBe(`v1,${signed.digest('base64')}`);
  }
});

it('a hook for escalations gets nothing else, shows its failure, and gets no deleted message', async () => {
  const { chat, ann, id, receiver, hook, say, state } = await world({ events: ['escalations'] });
  const seq = await say('Fire');
  const step = { conversationId: id, seq, hookId: hook.id, step: 1, people: [], link: '' };
  const send = async () => chat.escalationHooks.send(step, new AbortController().signal);
  receiver.reply = () => ({ status: 503 });
  expect(await send()).toBe('failed');
  expect((await state())?.problem).toContain('503');
  await chat.messages.delete(ann, { conversationId: id, seqs: [seq], forEveryone: true });
  expect(await send()).toBe('dropped');
  expect(receiver.received.map(({ body }) => body.type)).toEqual(['urgent.escalated']);
});
