import { expect, it, vi } from 'vitest';
import { UnreadablePack } from '../../src/chat/errors/unreadable-pack.js';
import { tables } from '../../src/chat/tables/tables.js';
import { readRow } from '../../src/chat/store-access/read-rows.js';
import { transact } from '../../src/chat/store-access/transaction.js';
import type { EventLoss } from '../../src/features/integrations/bots/event-queue/event-losses.js';
import { maxUnconfirmed } from '../../src/features/integrations/bots/event-queue/event-queue.js';
import { confirmTimeout } from '../../src/features/integrations/bots/event-queue/held-events.js';
import { noHookClient } from '../../src/features/integrations/bots/outgoing-hooks/hook-client.js';
import { kindOf } from '../../src/data/backup/backup-kind.js';
import {
  botEventTables,
  type QueuedEventRecord,
} from '../../src/features/integrations/bots/event-queue/bot-event-tables.js';
import { hour, minute, startBotWorld } from '../testkit/domain/bots.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { checkStore } from '../testkit/store/check-store.js';

async function start() {
  const world = await startBotWorld({ hooks: { caller: noHookClient, interval: 5 } });
  const { chat, ann, id } = world;
  const { caller: home, named } = await world.addBot('deploy', 'write');
  const { token } = await chat.bots.createToken(ann, { ...named, scope: 'write', label: '', reach: 'all' });
  const bot = await chat.sessions.authenticate(token);
  /** All that a new connection gets. */
  const connect = async ({ confirms = true, caller = bot } = {}, queue = chat.botEvents.queue(caller)) => {
    await queue.start();
    const events: QueuedEventRecord[] = [];
    const lines: string[] = [];
    for (let taken = await queue.take(); taken; taken = await queue.take()) {
      for (const event of taken) {
        const shown = await queue.read(event);
        queue.hold(event);
        if (shown) lines.push(`${shown.type} ${shown.emoji || shown.message?.text}`.trim());
      }
      events.push(...taken);
      if (confirms && taken.length > 0) await queue.confirm(taken);
    }
    return { events, lines };
  };
  const news = async () => (await connect()).lines;
  const say = async (text: string, to = id) => write(chat, ann, to, text);
  const react = async (to: { conversationId: string; seq: number }, emoji: string, remove = false) =>
    chat.changes.react(ann, { conversationId: to.conversationId, seq: to.seq, emoji, remove });
  const losses: EventLoss[] = [];
  /** A connection whose app is told of losses. */
  const listening = () => chat.botEvents.queue(bot, (loss) => losses.push(loss));
  const told = () =>
    losses.map(({ reason, events }) => [reason, ...events.map(({ type }) => type)].join(' '));
  const notices = async () => (await world.texts()).filter((text) => text.startsWith('⚠️'));
  return { ...world, listening, told, notices, bot, home, named, connect, news, say, react };
}

it('starts at the present, and reports each later change once', async () => {
  const { chat, clock, ann, id: conversationId, news, say, react } = await start();
  const old = await say('old');
  const edit = async (text: string) =>
    chat.changes.edit(ann, { conversationId, seq: old.seq, text, clientEditId: text });
  await react(old, '👍');
  await edit('older');
  clock.now += minute;
  expect(await news()).toEqual([]);
  await react(old, '🚀');
  expect(await news()).toEqual(['reacted 🚀']);
  await edit('new');
  expect(await news()).toEqual(['edited new']);
  await edit('newer');
  expect(await news()).toEqual(['edited newer']);
  await react(old, '👍', true);
  expect(await news()).toEqual(['unreacted 👍']);
  await chat.messages.delete(ann, { conversationId, seqs: [old.seq], forEveryone: true });
  expect(await news()).toEqual(['deleted']);
  clock.now += minute;
  expect(await news()).toEqual([]);
});

it('bounds unconfirmed events, and gives them to the next connection in order', async () => {
  const { clock, connect, say } = await start();
  await connect();
  const texts = Array.from({ length: maxUnconfirmed + 5 }, (_, i) => `line ${i}`);
  for (const text of texts) await say(text);
  const lost = await connect({ confirms: false });
  expect(lost.events).toHaveLength(maxUnconfirmed);
  clock.now += minute;
  const { events, lines } = await connect();
  expect(lines).toEqual(texts.map((text) => `message ${text}`));
  expect(events.filter(({ attempt }) => attempt === 1).map(({ id }) => id)).toEqual(
    lost.events.map(({ id }) => id),
  );
});

it('gives an event to only one of several connections', async () => {
  const { news, say } = await start();
  await news();
  await say('once');
  expect((await Promise.all([news(), news(), news()])).flat()).toEqual(['message once']);
});

it('follows a group only while the bot is in it, and within reach', async () => {
  const { chat, clock, ann, home, named, connect, news, say, react } = await start();
  await Promise.all([connect(), connect({ caller: home })]);
  await chat.bots.update(ann, { ...named, available: true });
  const { id } = await chat.groups.create(ann, groupOf({ history: 'all' }));
  const there = { ...named, conversationId: id };
  await react(await say('before', id), '👍');
  await chat.bots.add(ann, there);
  await react(await say('inside', id), '🚀');
  expect((await connect({ caller: home })).lines).toEqual([]);
  expect((await connect({ confirms: false })).lines).toEqual(['joined', 'message inside', 'reacted 🚀']);
  await chat.bots.remove(ann, there);
  await say('outside', id);
  clock.now += minute;
  expect(await news()).toEqual([]);
  await chat.bots.add(ann, there);
  expect(await news()).toEqual(['joined']);
});

it('carries out neither an old command nor that of another bot', async () => {
  const { chat, clock, addBot, news, say } = await start();
  await chat.commands.set((await addBot('other', 'write')).caller, [
    { name: 'theirs', description: 'Theirs' },
  ]);
  await news();
  await say('/late');
  clock.now += hour;
  await say('/theirs');
  await say('/free');
  expect(await news()).toEqual(['message /late', 'message /theirs', 'command /free']);
});

it('ends tickets and queues with their time or their token', async () => {
  const { chat, store, clock, ann, bot, home, named, connect, say, react } = await start();
  await Promise.all([connect(), connect({ caller: home })]);
  await react(await say('kept'), '👍');
  await connect({ confirms: false });
  const rows = async () =>
    (
      await store.read(Object.values(botEventTables).map((table) => table.startingWith(bot.accountId)))
    ).results.flat();
  for (const { key, value } of await rows()) expect(kindOf(key)?.table.decode(value)).toBeDefined();
  await checkStore(store);

  const short = await chat.botEvents.issueTicket('bot-connection', home, []);
  const long = await chat.botEvents.issueTicket('bot-response', bot, []);
  expect((await chat.botEvents.readTicket('bot-connection', short))?.bot).toEqual(home);
  expect(await chat.botEvents.readTicket('bot-connection', long)).toBeUndefined();
  clock.now += minute;
  expect(await chat.botEvents.readTicket('bot-connection', short)).toBeUndefined();
  await chat.bots.revokeToken(ann, { ...named, tokenId: bot.sessionId });
  await expect(chat.botEvents.readTicket('bot-response', long)).rejects.toMatchObject({
    reason: 'SESSION_ENDED',
  });
  clock.now += 2 * hour;
  await expect.poll(rows).toHaveLength(2);
  expect((await connect({ caller: home })).lines).toEqual(['message kept', 'reacted 👍']);
});

it('neither repeats nor gives up the events of a slow bot', async () => {
  const { chat, clock, bot, connect, news, say } = await start();
  await news();
  for (const text of ['one', '/two', 'three', 'four', '/five']) await say(text);
  const slow = chat.botEvents.queue(bot);
  const { events } = await connect({ confirms: false }, slow);
  for (const event of events.slice(0, -1)) {
    clock.now += confirmTimeout - 1;
    expect(await slow.take()).toBeUndefined();
    expect(await news()).toEqual([]);
    await slow.confirm([event]);
  }
  clock.now += minute;
  expect(await news()).toEqual(['command /five']);
});

it('gives up what a connection ignores, but leaves a press to other tokens', async () => {
  const { chat, store, clock, ann, id: conversationId, bot, home, connect, news, say } = await start();
  await news();
  const buttons = [
    { id: 'go', label: 'Go' },
    { id: 'link', label: 'Link', url: 'https://ci.example' },
  ];
  const message = { target: { conversationId }, text: 'Go?', clientMessageId: 'm', knownSeq: undefined };
  const { seq } = await chat.messages.send(bot, { ...message, content: { type: 'buttons', buttons } });
  for (const { id } of buttons)
    await chat.presses.press(ann, { conversationId, seq, buttonId: id, clientPressId: id });
  for (const text of ['/unknown', 'text']) await say(text);
  const deaf = chat.botEvents.queue(bot);
  for (const lines of [
    ['press Go?', 'press Go?', 'command /unknown', 'message text'],
    ['message text'],
    [],
  ]) {
    expect((await connect({ confirms: false }, deaf)).lines).toEqual(lines);
    clock.now += confirmTimeout;
  }
  expect(await news()).toEqual([]);
  expect((await connect({ caller: home })).lines).toEqual(['press Go?']);
  expect(await news()).toEqual([]);
  expect((await store.read([botEventTables.event.range(bot.accountId, bot.sessionId)])).results).toEqual([
    [],
  ]);
});

it('reports every reaction in a group that the bot has joined while it was away', async () => {
  const { chat, ann, named, news, say, react } = await start();
  await news();
  await chat.bots.update(ann, { ...named, available: true });
  const { id } = await chat.groups.create(ann, groupOf({ history: 'all' }));
  const message = await say('before', id);
  await react(message, '🎉');
  await chat.bots.add(ann, { ...named, conversationId: id });
  for (const emoji of ['👍', '🚀']) await react(message, emoji);
  expect(await news()).toEqual(['joined', 'reacted 👍', 'reacted 🚀']);
});

it('keeps no row for a message that was deleted long ago', async () => {
  const { chat, store, clock, ann, id: conversationId, bot, news, say } = await start();
  const { seq } = await say('gone');
  await news();
  await chat.messages.delete(ann, { conversationId, seqs: [seq], forEveryone: true });
  expect(await news()).toEqual(['deleted']);
  clock.now += 8 * 24 * hour;
  await expect
    .poll(async () =>
      (
        await store.read(Object.values(botEventTables).map((table) => table.startingWith(bot.accountId)))
      ).results.flat(),
    )
    .toHaveLength(2);
  expect(await news()).toEqual([]);
});

it('tells the app, the owners and the operators what it gives up, and the channel once an hour', async () => {
  const { chat, clock, connect, listening, told, notices, say } = await start();
  clock.now = Math.ceil(clock.now / hour) * hour;
  const deaf = listening();
  await connect({}, deaf);
  for (const text of ['/unknown', 'text']) await say(text);
  for (let round = 0; round < 3; round += 1) {
    deaf.notice({ type: 'resync' } as Parameters<typeof deaf.notice>[0]);
    await connect({ confirms: false }, deaf);
    clock.now += confirmTimeout;
  }
  expect(told()).toEqual(['unacknowledged command', 'unacknowledged message']);
  expect(await notices()).toEqual([expect.stringMatching(/didn't acknowledge.* @ann$/)]);
  expect([...chat.eventLosses.counts]).toEqual([['unacknowledged', 2]]);
});

it('bothers no owner with a command that may be meant for another bot', async () => {
  const { chat, clock, bot, addBot, connect, listening, told, notices, news, say } = await start();
  await addBot('other', 'write');
  await chat.commands.set(bot, [{ name: 'mine', description: 'Mine' }]);
  await news();
  for (const [command, count] of [
    ['/free', 0],
    ['/mine', 1],
  ] as const) {
    await say(command);
    clock.now += hour;
    await connect({}, listening());
    expect(await notices()).toHaveLength(count);
  }
  expect(told()).toEqual(['command_expired command', 'command_expired command']);
});

it('reports once that the change log has moved past its cursor', async () => {
  const { store, id, connect, listening, told, notices, news } = await start();
  await news();
  const head = await readRow(store, tables.groupHead.at(id));
  if (!head) throw new Error('no head');
  await transact(store, (tx) => tx.put(head, { ...head.record, deletions: 10_001 }));
  for (let round = 0; round < 2; round += 1) await connect({}, listening());
  expect(told()).toEqual(['changes_skipped']);
  expect(await notices()).toEqual([expect.stringContaining('may have missed edits')]);
});

it('tells the owners of a press that expires while the app is away', async () => {
  const { chat, clock, ann, id: conversationId, bot, notices, news } = await start();
  await news();
  const content = { type: 'buttons', buttons: [{ id: 'go', label: 'Go' }] } as const;
  const message = { target: { conversationId }, text: 'Go?', clientMessageId: 'm', knownSeq: undefined };
  const { seq } = await chat.messages.send(bot, { ...message, content });
  await chat.presses.press(ann, { conversationId, seq, buttonId: 'go', clientPressId: 'p' });
  clock.now += 26 * hour;
  await expect.poll(notices, { timeout: 20_000 }).toEqual([expect.stringContaining('waited a day')]);
});

it.each([
  [new TypeError('a bug'), 'internal_error message', []],
  [new UnreadablePack('UNAVAILABLE', 'missing'), 'delayed message', ['message text']],
])('tries an event again that it fails to send, and then reports it: %s', async (error, loss, later) => {
  const { clock, listening, told, notices, news, say } = await start();
  await news();
  await say('text');
  const queue = listening();
  for (let attempt = 0; attempt < 3; attempt += 1) {
    expect(told()).toEqual([]);
    for (const event of (await queue.take()) ?? []) await queue.fail(event, error);
    clock.now += minute;
  }
  expect(told()).toEqual([loss]);
  expect(await notices()).toHaveLength(1);
  expect(await news()).toEqual(later);
});

it('goes on with other conversations while one cannot be read, and comes back to it', async () => {
  const { chat, clock, ann, id, connect, listening, told, news, say } = await start();
  await news();
  await say('stuck');
  await chat.messages.send(ann, {
    target: { username: 'deploy[bot]' },
    text: 'direct',
    clientMessageId: 'd',
    knownSeq: 0,
  });
  const get = chat.changes.get.bind(chat.changes);
  const broken = vi.spyOn(chat.changes, 'get').mockImplementation(async (caller, request) => {
    if (request.conversationId === id) throw new UnreadablePack('UNAVAILABLE', 'missing');
    return get(caller, request);
  });
  const queue = listening();
  expect([(await connect({}, queue)).lines, told()]).toEqual([['message direct'], ['delayed']]);
  broken.mockRestore();
  clock.now += minute;
  expect((await connect({}, queue)).lines).toEqual(['message stuck']);
});

it('reports once that a restore has taken the queue of an older token', async () => {
  const { store, clock, addBot, connect, listening, told, notices } = await start();
  clock.now += minute;
  const rewind = { keptUntil: clock.now - 1, reopenedAt: clock.now, generation: 1 };
  await transact(store, (tx) => tx.put(tables.rewind.at(), rewind));
  await connect({ caller: (await addBot('newer', 'write')).caller });
  expect(await notices()).toEqual([]);
  for (let round = 0; round < 2; round += 1) await connect({}, listening());
  expect(told()).toEqual(['restored']);
  expect(await notices()).toEqual([expect.stringContaining('restored from a backup')]);
});
