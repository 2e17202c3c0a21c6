import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { HookPost } from '../../src/adapters/outgoing-hooks/hook-post.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { kindOf } from '../../src/data/backup/backup-kind.js';
import { interactionTables } from '../../src/features/integrations/bots/interactions/interaction-tables.js';
import type { Button } from '../../src/model/content/content.js';
import { interactionLimits } from '../../src/model/content/interactions.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { Receiver, hour, startBotWorld } from '../testkit/domain/bots.js';
import { groupOf, write } from '../testkit/domain/group-requests.js';
import { Subscriber, login, startChat } from '../testkit/domain/test-chat.js';
import { checkStore } from '../testkit/store/check-store.js';

const yes: Button = { id: 'yes', label: 'Yes', value: 'v1', style: 'primary', rowId: 'row' };
const hooks = { caller: new HookPost(['127.0.0.1'], hour), interval: 5 };

async function start() {
  const world = await startBotWorld({ hooks });
  const { chat, ben, id: conversationId } = world;
  const { caller: bot, named } = await world.addBot('deploy', 'write');
  let count = 0;
  const send = async (buttons: readonly Button[], sender = bot) =>
    chat.messages.send(sender, {
      target: { conversationId },
      text: 'Deploy?',
      content: { type: 'buttons', buttons },
      clientMessageId: `m${(count += 1)}`,
      knownSeq: undefined,
    });
  const { seq } = await send([yes]);
  const edit = async (text: string, buttons?: readonly Button[]) =>
    chat.changes.edit(bot, {
      conversationId,
      seq,
      text,
      content: buttons && { type: 'buttons', buttons },
      clientEditId: `e${(count += 1)}`,
    });
  const press = { conversationId, seq, buttonId: 'yes', rowId: 'row', clientPressId: 'p' };
  const post = {
    conversationId,
    accountId: ben.accountId,
    text: 'secret',
    buttons: [yes],
    clientReplyId: 'r',
  };
  return { ...world, bot, named, send, edit, press, post };
}

it('takes only valid buttons, and only from bots', async () => {
  const { send, ann } = await start();
  await expect(send([yes], ann)).rejects.toMatchObject({ reason: 'BOTS_ONLY' });
  for (const buttons of [[yes, yes], [{ ...yes, label: 'a\nb' }], [{ ...yes, url: 'javascript:void 0' }]])
    await expect(send(buttons)).rejects.toMatchObject({ reason: 'BUTTONS_INVALID' });
});

it('keeps, replaces and removes buttons with edits', async () => {
  const { edit } = await start();
  const no = { id: 'no', label: 'No' };
  expect(await edit('Sure?')).toMatchObject({ text: 'Sure?', content: { buttons: [yes] } });
  expect((await edit('Sure?', [no])).content).toEqual({ type: 'buttons', buttons: [no] });
  expect((await edit('Sure?', [])).content).toBeUndefined();
});

it('gives the bot a repeated press once, also after it has removed the button', async () => {
  const { chat, ben, bot, press, edit } = await start();
  const stream = new Subscriber(chat, bot, { personal: true });
  await stream.caughtUp();
  await Promise.all([chat.presses.press(ben, press), chat.presses.press(ben, press)]);
  await stream.until(({ body }) => body.type === 'listChanged' && body.list === 'presses');
  const presses = await chat.presses.list(bot);
  expect(presses).toMatchObject([{ username: 'ben', seq: press.seq, button: yes }]);
  await chat.presses.confirm(
    bot,
    presses.map(({ id }) => id),
  );
  await edit('Done', []);
  await chat.presses.press(ben, press);
  expect(await chat.presses.list(bot)).toEqual([]);
  await expect(chat.presses.press(ben, { ...press, clientPressId: 'q' })).rejects.toMatchObject({
    reason: 'BUTTON_NOT_FOUND',
  });
});

it('keeps a waiting press through an edit, and erases it as soon as its message is deleted', async () => {
  const { chat, store, ben, bot, press, edit } = await start();
  await chat.presses.press(ben, press);
  // Ben's decision counts, although the bot has changed the message since.
  await edit('Done', []);
  expect(await chat.presses.list(bot)).toMatchObject([{ button: yes }]);
  await chat.messages.delete(bot, { ...press, seqs: [press.seq], forEveryone: true });
  // The hourly sweep is too late: by then, the deletion may be in a pack that can't be read.
  await eventually(
    'the press is erased',
    async () => (await store.count(interactionTables.press.range(bot.accountId))) === 0,
  );
});

it('erases a waiting press as soon as its message expires', async () => {
  const { chat, store, ben, bot, press, send } = await start();
  await chat.presses.press(ben, press);
  await send([yes]);
  await startChat({ store, retention: { first: 1, interval: 5, maxMessages: 1 } });
  await eventually(
    'the press is erased',
    async () => (await store.count(interactionTables.press.range(bot.accountId))) === 0,
  );
});

it('keeps people outside the group out', async () => {
  const { chat, join, bot, press, post } = await start();
  const cat = await join('cat');
  await expect(chat.presses.press(cat, press)).rejects.toMatchObject({ reason: 'CONVERSATION_NOT_FOUND' });
  await expect(chat.ephemeral.post(bot, { ...post, accountId: cat.accountId })).rejects.toMatchObject({
    reason: 'EPHEMERAL_RECIPIENT_INVALID',
  });
});

it('leaves an ephemeral reply to its recipient and its bot', async () => {
  const { chat, ann, ben, bot, addBot, press, post } = await start();
  const { id } = await chat.ephemeral.post(bot, post);
  const change = { ...post, id, text: 'changed' };
  const { caller: other } = await addBot('other', 'write');
  await expect(chat.ephemeral.replace(other, change)).rejects.toMatchObject({
    reason: 'EPHEMERAL_NOT_FOUND',
  });
  await expect(chat.presses.press(ann, { ...press, ephemeralId: id })).rejects.toMatchObject({
    reason: 'BUTTON_NOT_FOUND',
  });
  await chat.ephemeral.dismiss(ann, change);
  await chat.ephemeral.replace(bot, change);
  expect([await chat.ephemeral.list(ann), await chat.ephemeral.list(ben)]).toMatchObject([
    [],
    [{ text: 'changed' }],
  ]);
  await chat.presses.press(ben, { ...press, ephemeralId: id });
  expect(await chat.presses.list(bot)).toMatchObject([{ seq: 0, ephemeralId: id }]);
  await chat.ephemeral.dismiss(ben, { id });
  await chat.ephemeral.post(bot, post);
  expect(await chat.ephemeral.list(ben)).toEqual([]);
});

it('bounds presses and replies, and deletes them after a day', async () => {
  const { chat, store, clock, ann, ben, bot, press, post } = await start();
  for (let i = 0; i < interactionLimits.maxPressesOfPerson; i += 1)
    await chat.presses.press(ben, { ...press, clientPressId: `p${i}` });
  await expect(chat.presses.press(ben, press)).rejects.toMatchObject({ reason: 'PRESSES_TOO_MANY' });
  await chat.presses.press(ann, press);
  for (let i = 0; i <= interactionLimits.maxReplies; i += 1)
    await chat.ephemeral.post(bot, { ...post, text: `reply ${i}`, clientReplyId: `r${i}` });
  expect((await chat.ephemeral.list(ben))[0]?.text).toBe('reply 1');
  const { results } = await store.read([partitions.user.all(), interactionTables.timer.range()]);
  for (const { key, value } of results.flat())
    expect(kindOf(key)?.table.decode(value), 'backups know the row').toBeDefined();
  clock.now += interactionLimits.lifetime + hour;
  await eventually(
    'the timers are gone',
    async () => (await store.count(interactionTables.timer.range())) === 0,
  );
  for (const range of [
    interactionTables.press.range(bot.accountId),
    interactionTables.ephemeral.range(ben.accountId),
    interactionTables.tombstone.range(ben.accountId),
  ])
    expect(await store.count(range)).toBe(0);
});

it('sends presses to a hook, and its ephemeral answer only to the person who asked', async () => {
  const { chat, ann, ben, bot, id, named, press, texts } = await start();
  const receiver = await Receiver.start();
  receiver.reply = () => ({ body: JSON.stringify({ response_type: 'ephemeral', text: 'secret' }) });
  const hook = { ...named, url: receiver.url, withBots: false };
  await chat.bots.createHook(ann, { ...hook, events: ['buttons'], command: '' });
  await chat.bots.createHook(ann, { ...hook, events: [], command: 'status' });
  await write(chat, ben, id, '/status');
  await eventually('ben has the answer', async () => (await chat.ephemeral.list(ben))[0]?.text === 'secret');
  await chat.presses.press(ben, press);
  await eventually('the press is confirmed', async () => (await chat.presses.list(bot)).length === 0);
  expect(receiver.received.at(-1)?.body).toMatchObject({
    type: 'button.pressed',
    username: 'ben',
    button: { value: 'v1', row_id: 'row' },
  });
  expect(await texts()).toEqual(['Deploy?', '/status']);
});

it('has buttons and commands after an export and import', async () => {
  const { chat, store, clock, bot, id, press } = await start();
  const command = { name: 'deploy', description: 'Ships a build' };
  await expect(chat.commands.set(bot, [command, command])).rejects.toMatchObject({
    reason: 'COMMANDS_INVALID',
  });
  await chat.commands.set(bot, [command]);
  const copy = await openStore();
  await importText(copy, await exportText(store));
  const { chat: moved } = await startChat({ store: copy, clock });
  const ben = await login(moved, 'ben');
  expect(await moved.commands.list(ben, id)).toMatchObject([{ ...command, bot: 'deploy[bot]' }]);
  await moved.presses.press(ben, press);
  expect(await moved.presses.list(bot)).toMatchObject([{ button: yes }]);
});

it('confines a token of reach home to the interactions of its group', async () => {
  const { chat, store, clock, ann, ben, bot, id: homeId, named, press, post } = await start();
  const { id: conversationId } = await chat.groups.create(ben, groupOf());
  await chat.bots.update(ann, { ...named, available: true });
  await chat.bots.add(ben, { ...named, conversationId });
  const { token } = await chat.bots.createToken(ann, { ...named, scope: 'write', reach: 'all', label: '' });
  const wide = await chat.sessions.authenticate(token);
  const away = { ...post, conversationId };
  const notFound = { reason: 'CONVERSATION_NOT_FOUND' };
  await expect(chat.ephemeral.post(bot, away)).rejects.toMatchObject(notFound);
  const { id } = await chat.ephemeral.post(wide, away);
  await expect(chat.ephemeral.replace(bot, { ...away, id })).rejects.toMatchObject(notFound);
  await chat.ephemeral.dismiss(bot, { ...away, id });
  await chat.presses.press(ben, { ...press, conversationId, ephemeralId: id });
  expect(await chat.presses.list(bot)).toEqual([]);
  const ids = (await chat.presses.list(wide)).map((one) => one.id);
  await chat.presses.confirm(bot, ids);
  expect(await chat.presses.list(wide)).toHaveLength(1);

  await chat.commands.set(wide, [{ name: 'shared', description: '' }]);
  await chat.commands.set(bot, [{ name: 'private', description: '' }]);
  const copy = await openStore();
  await importText(copy, await exportText(store));
  for (const { commands } of [chat, (await startChat({ store: copy, clock })).chat]) {
    expect(await commands.list(ben, homeId)).toMatchObject([{ name: 'private' }]);
    expect(await commands.list(ben, conversationId)).toMatchObject([{ name: 'shared' }]);
  }
  await chat.bots.remove(ben, { ...named, conversationId });
  expect(await chat.presses.list(wide)).toEqual([]);
  expect(await checkStore(store)).toEqual([]);
});

it.each([false, true])('gives a removed person no replacement and no export (ban: %s)', async (ban) => {
  const { chat, ann, ben, bot, id: conversationId, post } = await start();
  const { id } = await chat.ephemeral.post(bot, post);
  expect((await chat.accountFiles.own(ben, '')).text).toContain('secret');
  await chat.groups.removeMember(ann, { conversationId, username: 'ben', ban });
  await expect(chat.ephemeral.replace(bot, { ...post, id, text: 'later' })).rejects.toMatchObject({
    reason: 'EPHEMERAL_RECIPIENT_INVALID',
  });
  expect((await chat.accountFiles.own(ben, '')).text).not.toContain('secret');
  await chat.groups.addMembers(ann, { conversationId, usernames: ['ben'], allHistory: false });
  expect(await chat.ephemeral.list(ben)).toMatchObject([{ text: 'secret' }]);
});

it('does not tell a bot that it is blocked, nor let it displace or change what the person sees', async () => {
  const { chat, ben, bot, addBot, post } = await start();
  await chat.ephemeral.post((await addBot('other', 'write')).caller, { ...post, text: 'wanted' });
  const early = await chat.ephemeral.post(bot, post);
  await chat.blocks.block(ben, 'deploy[bot]');
  for (let i = 1; i < interactionLimits.maxReplies; i += 1) {
    const next = { ...post, clientReplyId: `r${i}` };
    const { id } = await chat.ephemeral.post(bot, next);
    await chat.ephemeral.replace(bot, { ...next, id, text: 'changed' });
    expect((await chat.ephemeral.post(bot, next)).text).toBe('changed');
  }
  await chat.ephemeral.replace(bot, { ...post, id: early.id, text: 'changed' });
  expect((await chat.accountFiles.own(ben, '')).text).not.toContain('"text":"changed"');
  await chat.blocks.unblock(ben, 'deploy[bot]');
  expect(await chat.ephemeral.list(ben)).toMatchObject([{ text: 'wanted' }]);
});

it('shows no replies of a blocked bot', async () => {
  const { chat, ben, bot, post } = await start();
  await chat.ephemeral.post(bot, post);
  await chat.blocks.block(ben, 'deploy[bot]');
  await chat.ephemeral.post(bot, { ...post, text: 'meanwhile', clientReplyId: 's' });
  expect(await chat.ephemeral.list(ben)).toEqual([]);
  await chat.blocks.unblock(ben, 'deploy[bot]');
  expect(await chat.ephemeral.list(ben)).toMatchObject([{ text: 'secret' }]);
});

it('sends no presses to other hooks, and forgets the failure of a press that is gone', async () => {
  const { chat, clock, ann, ben, bot, id, named, press } = await start();
  const [plain, failing] = [await Receiver.start(), await Receiver.start()];
  failing.reply = () => ({ status: 500 });
  const hook = { ...named, withBots: false, command: '' };
  await chat.bots.createHook(ann, { ...hook, url: plain.url, events: ['messages', 'changes', 'group'] });
  await chat.bots.createHook(ann, { ...hook, url: failing.url, events: ['buttons'] });
  const fails = async () =>
    (await chat.bots.list(ann, id)).some((one) => one.hooks.some(({ problem }) => problem !== ''));
  await chat.presses.press(ben, press);
  await write(chat, ben, id, 'later');
  await eventually('both are called', async () => plain.received.length > 0 && (await fails()));
  expect(plain.received).toMatchObject([{ body: { number: 1, message: { text: 'later' } } }]);
  const ids = (await chat.presses.list(bot)).map((one) => one.id);
  await chat.presses.confirm(bot, ids);
  clock.now += hour;
  await eventually('the failure is forgotten', async () => !(await fails()));
});

it("keeps a button's question, in an export too", async () => {
  const { store, send } = await start();
  const asking = { ...yes, confirm: { title: 'Sure?', text: 'It goes\nlive.' } };
  expect((await send([asking])).content).toEqual({ type: 'buttons', buttons: [asking] });
  const long = { ...yes, confirm: { title: '', text: 'x'.repeat(301) } };
  await expect(send([long])).rejects.toMatchObject({ reason: 'BUTTONS_INVALID' });
  const copy = await openStore();
  await importText(copy, await exportText(store));
  expect(await exportText(copy)).toContain('"confirm":{"title":"Sure?"');
});
