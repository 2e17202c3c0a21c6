import { expect, it, vi } from 'vitest';
import { BotMembers } from '../../src/features/integrations/bots/accounts/bot-members.js';
import type { Caller, Target } from '../../src/chat/context/types.js';
import { requireRequestInReach } from '../../src/rpc/auth/bot-reach.js';
import { bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { startChat } from '../testkit/domain/test-chat.js';
import { startBotWorld } from '../testkit/domain/bots.js';
import { groupOf } from '../testkit/domain/group-requests.js';

const page = { pageSize: 0, pageToken: '', kinds: ['direct', 'group'] } as const;
const refused = async (call: Promise<unknown>, reason: string) =>
  expect(call).rejects.toMatchObject({ reason });

/** Ben has added the bot of Ann's group to his own. */
async function start(options: Parameters<typeof startBotWorld>[0] = {}) {
  const world = await startBotWorld(options);
  const { chat, ann, ben } = world;
  const { named: home, caller: old, token: oldToken } = await world.addBot('cat', 'manage');
  const away = { conversationId: (await chat.groups.create(ben, groupOf())).id, name: 'cat' };
  await refused(chat.bots.add(ben, away), 'BOT_NOT_AVAILABLE');
  await chat.bots.update(ann, { ...home, available: true });
  await chat.bots.add(ben, away);
  const { token } = await chat.bots.createToken(ann, { ...home, scope: 'manage', reach: 'all', label: '' });
  const send = async (caller: Caller, target: Target, text: string, threadSeq = 0) =>
    chat.messages.send(caller, { target, text, clientMessageId: text, knownSeq: undefined, threadSeq });
  return { ...world, home, away, old, oldToken, token, send, wide: await chat.sessions.authenticate(token) };
}

it('a token of reach home learns nothing of other conversations', async () => {
  const { chat, ben, id, away, old, wide, send } = await start();
  const stream = chat.delivery.subscribe(old, { cursors: new Map(), resumeToken: '', kinds: page.kinds }, {});
  const seen: unknown[] = [];
  const readUntil = async (text: string) => {
    while (!JSON.stringify(seen).includes(text)) seen.push(await stream[Symbol.asyncIterator]().next());
  };
  await readUntil('heartbeat');
  const root = await send(wide, away, 'secret-root');
  const direct = await send(ben, { username: 'cat[bot]' }, 'secret-direct');
  for (const marker of ['caught-up', 'now-live', 'the-end']) {
    await send(ben, away, `secret-${seen.length}`, root.seq);
    await send(ben, { conversationId: id }, marker);
    await readUntil(marker);
  }
  const lists = async (bot: Caller) =>
    Promise.all([
      chat.conversations.list(bot, page),
      chat.messages.listUnread(bot, page),
      chat.threads.list(bot, page),
    ]);
  for (const list of await lists(wide)) expect(JSON.stringify(list)).toContain(away.conversationId);
  seen.push(await lists(old));
  for (const { conversationId } of [away, direct]) {
    expect(JSON.stringify(seen)).not.toContain(conversationId);
    await refused(send(old, { conversationId }, 'a'), 'CONVERSATION_NOT_FOUND');
    await refused(chat.files.list(old, { ...page, conversationId }), 'CONVERSATION_NOT_FOUND');
    for (const request of [
      { conversationId },
      { forwardConversationId: conversationId },
      { place: { conversationId } },
      { target: { case: 'conversationId', value: conversationId } },
    ]) {
      expect(() => requireRequestInReach(old, request)).toThrow(/conversation/i);
      requireRequestInReach(wide, request);
    }
  }
});

it('another group can only remove the bot from itself', async () => {
  const { chat, ben, home, away, wide, send } = await start();
  expect(await chat.bots.list(ben, away.conversationId)).toMatchObject([{ external: true, tokens: [] }]);
  await refused(chat.bots.createToken(ben, { ...away, scope: 'read', label: '' }), 'BOT_EXTERNAL');
  await refused(chat.bots.revokeToken(ben, { ...away, tokenId: wide.sessionId }), 'BOT_EXTERNAL');
  await refused(chat.bots.update(ben, { ...away, available: false }), 'BOT_EXTERNAL');
  await chat.bots.remove(ben, away);
  await refused(chat.bots.create(ben, away), 'BOT_NAME_TAKEN');
  await refused(send(wide, away, 'a'), 'CONVERSATION_NOT_FOUND');
  await send(wide, home, 'b');
});

it('a bot stays when it is no longer available, and goes when its home removes it', async () => {
  const { chat, ann, ben, home, away } = await start();
  const { accountId } = await chat.bots.update(ann, { ...home, available: false, displayName: 'Cat' });
  expect(await chat.profiles.get([accountId])).toMatchObject([{ displayName: 'Cat [bot]' }]);
  expect(await chat.bots.list(ben, away.conversationId)).toHaveLength(1);
  await chat.bots.remove(ann, home);
  expect(await chat.bots.list(ben, away.conversationId)).toEqual([]);
});

it('a bot writes neither to strangers nor to bots', async () => {
  const { join, addBot, wide, send } = await start();
  const eve = await join('eve');
  await addBot('dog');
  await refused(send(wide, { username: 'eve' }, 'a'), 'BOT_CONTACT_DENIED');
  await refused(send(wide, { username: 'dog[bot]' }, 'a'), 'BOT_CONTACT_DENIED');
  await refused(send(eve, { username: 'dog[bot]' }, 'a'), 'BOT_CONTACT_DENIED');
  await send(eve, { username: 'cat[bot]' }, 'a');
  for (const username of ['eve', 'ben']) expect((await send(wide, { username }, 'b')).text).toBe('b');
});

it('only a token of reach all creates a group, whose first person can remove the bot', async () => {
  const { chat, ben, old, wide } = await start();
  const request = groupOf({ usernames: ['ben'] });
  await refused(chat.bots.createGroup(old, request), 'BOT_REACH_DENIED');
  const { id } = await chat.bots.createGroup(wide, request);
  await chat.bots.remove(ben, { conversationId: id, name: 'cat' });
  expect(await chat.bots.list(ben, id)).toEqual([]);
});

it('a bot that owns a group does not see the credentials of others', async () => {
  const { chat, ben, wide } = await start();
  const { id } = await chat.bots.createGroup(wide, groupOf({ usernames: ['ben'] }));
  const dog = { conversationId: id, name: 'dog' };
  await chat.bots.create(ben, dog);
  await chat.bots.createToken(ben, { ...dog, scope: 'post', label: '' });
  expect(await chat.bots.list(wide, id)).toMatchObject([{ tokens: [] }, { tokens: [] }]);
});

it('an export keeps groups and reach, also that of files', async () => {
  const { chat, store, ben, home, away, wide, token, oldToken, send } = await start({
    store: await openStore(),
  });
  await send(ben, { username: 'cat[bot]' }, 'a');
  const file = await chat.files.create(wide, { name: 'a', size: 0, clientFileId: 'a', keepDetails: false });
  const post = { text: 'a', clientMessageId: 'a', knownSeq: undefined, fileIds: [file.id] };
  await chat.messages.send(wide, { ...post, target: away });
  const [text, copy] = [await exportText(store), await openStore()];
  await importText(copy, text);
  expect(bodyOf(await exportText(copy))).toEqual(bodyOf(text));
  const { sessions, conversations, messages } = (await startChat({ store: copy })).chat;
  const old = await sessions.authenticate(oldToken);
  expect((await conversations.list(old, page)).items).toHaveLength(1);
  expect((await conversations.list(await sessions.authenticate(token), page)).items).toHaveLength(3);
  await refused(messages.send(old, { ...post, target: home }), 'FILE_NOT_FOUND');
});

it('a bot goes with its home group', async () => {
  const caller = { accepts: () => true, call: () => Promise.reject(new Error('there are no hooks')) };
  const { chat, ann, ben, id, away, token } = await start({ hooks: { caller, interval: 5 } });
  await chat.groups.delete(ann, id);
  await expect.poll(async () => chat.bots.list(ben, away.conversationId)).toEqual([]);
  await refused(chat.sessions.authenticate(token, { current: true }), 'SESSION_ENDED');
});

it('a blocked bot does not reach the person', async () => {
  const { chat, ben, wide, send } = await start();
  await send(wide, { username: 'ben' }, 'welcome');
  await chat.blocks.block(ben, 'cat[bot]');
  await send(wide, { username: 'ben' }, 'unwanted');
  expect(JSON.stringify(await chat.messages.listUnread(ben, page))).not.toContain('unwanted');
});

it('consent given while a bot is being removed does not pass to the next bot of its name', async () => {
  const { chat, ann, ben, home, away } = await start();
  await chat.bots.remove(ben, away);
  const late = vi.spyOn(BotMembers.prototype, 'add');
  late.mockImplementation(async function (this: BotMembers, ...request) {
    late.mockRestore();
    await chat.bots.remove(ann, home);
    await this.add(...request);
  });
  await chat.bots.add(ben, away);
  await chat.bots.create(ann, home);
  expect(await chat.bots.list(ben, away.conversationId)).toEqual([]);
});
