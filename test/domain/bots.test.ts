import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { noHookClient } from '../../src/features/integrations/bots/outgoing-hooks/hook-client.js';
import type { Caller } from '../../src/chat/context/types.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { joinAs, operator } from '../testkit/domain/admin.js';
import { hour, minute, startBotWorld } from '../testkit/domain/bots.js';
import { groupOf, membersOf, write } from '../testkit/domain/group-requests.js';
import { password, startChat } from '../testkit/domain/test-chat.js';
import { dyingAfter } from '../testkit/store/faulty-store.js';

const page = { pageSize: 0, pageToken: '' };
const reasonOf = async (call: Promise<unknown>) =>
  call.then(
    () => 'OK',
    (error: unknown) => (error as { reason: string }).reason,
  );

it('only owners manage bots; members see which there are, and whether they read', async () => {
  const { chat, ann, ben, id, addBot } = await startBotWorld();
  await chat.groups.setRole(ann, { conversationId: id, username: 'ben', role: 'moderator' });
  const { named, tokenId } = await addBot('alerts');
  await addBot('helper', 'read');
  const hook = { conversationId: id, hookId: 'a' };
  const calls = [
    chat.bots.create(ben, { ...named, name: 'mine' }),
    chat.bots.remove(ben, named),
    chat.bots.createToken(ben, { ...named, scope: 'read', label: '' }),
    chat.bots.revokeToken(ben, { ...named, tokenId }),
    chat.bots.createHook(ben, {
      ...named,
      url: 'https://a.example',
      events: [],
      command: 'a',
      withBots: false,
    }),
    chat.bots.deleteHook(ben, hook),
    chat.bots.resumeHook(ben, hook),
  ];
  expect(new Set(await Promise.all(calls.map(reasonOf)))).toEqual(new Set(['OWNERS_ONLY']));
  expect(await chat.bots.list(ben, id)).toMatchObject([
    { username: 'alerts[bot]', reads: false, tokens: [] },
    { username: 'helper[bot]', reads: true, tokens: [] },
  ]);
  expect((await chat.bots.list(ann, id))[0]?.tokens).toMatchObject([{ id: tokenId, scope: 'post' }]);
});

it('a guest who owns a group gets no token that adds or invites people', async () => {
  const world = await startBotWorld();
  const { chat, ann, id } = world;
  const guest = await joinAs(world, 'gil', 'guest');
  await chat.groups.addMembers(ann, { conversationId: id, usernames: ['gil'], allHistory: true });
  await chat.groups.setRole(ann, { conversationId: id, username: 'gil', role: 'owner' });
  const { named } = await world.addBot('helper');
  const make = async (scope: 'write' | 'manage') =>
    reasonOf(chat.bots.createToken(guest, { ...named, scope, label: '' }));
  expect([await make('write'), await make('manage')]).toEqual(['OK', 'MEMBERS_ONLY']);
});

it('no person can have the name of a bot, and a bot is not treated as a person', async () => {
  const { chat, ann, ben, id, addBot } = await startBotWorld();
  await addBot('ben');
  const username = 'ben[bot]';
  const other = await chat.groups.create(ben, groupOf());
  const calls = [
    chat.accounts.create({ username: 'eve[BOT]', password }),
    chat.sessions.login({ username, password, deviceName: '' }),
    chat.groups.addMembers(ben, { conversationId: other.id, usernames: [username], allHistory: true }),
    chat.groups.setRole(ann, { conversationId: id, username, role: 'owner' }),
  ];
  expect(new Set(await Promise.all(calls.map(reasonOf)))).toEqual(new Set(['BOT_NOT_A_PERSON']));
  expect(await reasonOf(chat.bots.create(ben, { conversationId: other.id, name: 'BEN' }))).toBe(
    'BOT_NAME_TAKEN',
  );
  for (const name of ['', 'a b', 'a'.repeat(28), 'a[bot][bot]'])
    expect(await reasonOf(chat.bots.create(ann, { conversationId: id, name }))).toBe('BOT_NAME_INVALID');
  const found = [
    await chat.accounts.list({ ...page, pattern: 'b*' }),
    await chat.profiles.find({ ...page, text: 'ben' }),
  ];
  expect(found.map(({ items }) => items.map((one) => one.username))).toEqual([['ben'], ['ben']]);
  const { mentions = [] } = await write(chat, ann, id, '@ben[bot], hello');
  expect(mentions.map((one) => one.username)).toEqual([username]);
});

it('a bot can call people by name, but never all, also as a moderator or by an edit', async () => {
  const { chat, ann, ben, id, addBot } = await startBotWorld();
  const { caller } = await addBot('alerts', 'write');
  await chat.groups.update(ann, { conversationId: id, posting: 'moderators' });
  const seq = await chat.webhooks.post(caller, { payload: { text: '<!channel> <!here> @all <@ben>' } });
  await chat.groups.setRole(ann, { conversationId: id, username: 'alerts[bot]', role: 'moderator' });
  const sent = await write(chat, caller, id, '@all @channel @everyone');
  await chat.changes.edit(caller, { conversationId: id, seq: sent.seq, text: '@all!', clientEditId: 'e' });
  const messages = await chat.changes.get(ben, { conversationId: id, seqs: [seq, sent.seq] });
  expect(messages.map(({ mentions = [] }) => mentions.map(({ username }) => username))).toEqual([
    ['ben'],
    [],
  ]);
});

it('tokens last for years, and end when they are revoked, with their bot, or by an administrator', async () => {
  const { chat, ann, id, addBot, clock } = await startBotWorld();
  const [one, two, three] = [await addBot('one'), await addBot('two'), await addBot('three')];
  const seq = await chat.webhooks.post(two.caller, { payload: { text: 'a' } });
  clock.now += 5 * 365 * 24 * hour;
  expect(await chat.sessions.authenticate(one.token)).toMatchObject({ scope: 'post' });
  await chat.bots.revokeToken(ann, { ...one.named, tokenId: one.tokenId });
  await chat.bots.remove(ann, two.named);
  await chat.administration.disable(operator, { username: 'three[bot]' });
  expect(await membersOf(chat, ann, id)).not.toContain('two[bot] member');
  expect(await chat.changes.get(ann, { conversationId: id, seqs: [seq] })).toMatchObject([
    { sender: 'two[bot]' },
  ]);
  expect((await addBot('two')).caller.accountId).toBe(two.caller.accountId);
  for (const { token } of [one, two, three])
    expect(await reasonOf(chat.sessions.authenticate(token))).toBe('SESSION_ENDED');
});

it('each token can make 60 changes a minute', async () => {
  const { chat, addBot, clock } = await startBotWorld();
  const [{ caller }, other] = [await addBot('one'), await addBot('two')];
  for (let i = 0; i < 60; i += 1) chat.botGuard.count(caller);
  expect(() => chat.botGuard.count(caller)).toThrow(
    expect.objectContaining({ reason: 'BOT_TOO_FAST', retryDelay: 1_000 }),
  );
  chat.botGuard.count(other.caller);
  clock.now += 1_000;
  chat.botGuard.count(caller);
});

it('a flood of posts is refused with a delay, and the group is told once', async () => {
  const { chat, addBot, clock, texts } = await startBotWorld();
  const [{ caller }, other] = [await addBot('one'), await addBot('two')];
  const post = async (who: Caller) => chat.webhooks.post(who, { payload: { text: 'a' } });
  for (let i = 1; i < 3_000; i += 1) await chat.botGuard.countPost(caller);
  await post(caller);
  for (let i = 0; i < 3; i += 1)
    await expect(post(caller)).rejects.toMatchObject({ reason: 'BOT_TOO_FAST', retryDelay: 500 });
  expect(await texts()).toEqual(['a', expect.stringContaining('being refused')]);
  await post(other.caller);
  clock.now += 500;
  await post(caller);
});

it.each([
  { who: 'a bot that answers itself', reads: [true], pause: 5_000, sent: 20 },
  { who: 'two slow bots that answer each other', reads: [true, true], pause: 5 * minute, sent: 20 },
  { who: 'a bot that reports once a minute', reads: [true], pause: minute, sent: 45 },
  { who: 'a bot that answers each alert', reads: [false, true], pause: 2_000, sent: 45 },
  { who: 'two notifiers that could read', reads: [false, false], pause: 2_000, sent: 45 },
])('$who: $sent of 45 messages are sent', async ({ reads, pause, sent }) => {
  const { chat, store, ben, id, addBot, clock } = await startBotWorld();
  const otherNode = await startChat({ store, clock });
  const callers: Caller[] = [];
  for (const i of reads.keys()) callers.push((await addBot(`bot${i}`, 'write')).caller);
  const post = async (i: number, text = 'a') => {
    const caller = callers[i % callers.length] ?? ben;
    if (reads[i % reads.length]) await otherNode.chat.botReads.note(caller, id);
    return reasonOf(chat.webhooks.post(caller, { payload: { text } }));
  };
  const run = async () => {
    let count = 0;
    for (; count < 45 && (await post(count)) === 'OK'; count += 1) clock.now += pause;
    return count;
  };
  expect(await run()).toBe(sent);
  if (sent < 45) expect([await post(0), await post(0, '[FIRING:1] Hot')]).toEqual(['BOT_LOOP', 'OK']);
  clock.now += 10 * minute;
  expect(await run()).toBe(sent);
  await write(chat, ben, id, 'go on');
  expect(await post(0)).toBe('OK');
});

it.each(['subscription', 'hook'])('a bot reads for as long as it has a %s', async (way) => {
  const { chat, ann, addBot, clock } = await startBotWorld({
    hooks: { caller: { ...noHookClient, accepts: () => true } },
    isMyTurn: () => false,
  });
  const { caller, named } = await addBot('echo', 'write');
  const settings = { url: 'http://127.0.0.1/', events: ['messages'], command: '', withBots: true } as const;
  const hook = way === 'hook' ? (await chat.bots.createHook(ann, { ...named, ...settings })).hook : undefined;
  const unfollow = hook ? undefined : chat.botReads.follow(caller);
  const post = async () => reasonOf(chat.webhooks.post(caller, { payload: { text: 'a' } }));
  await post();
  clock.now += hour;
  await eventually('the loop is stopped', async () => (await post()) === 'BOT_LOOP');
  unfollow?.();
  if (hook) await chat.bots.deleteHook(ann, { ...named, hookId: hook.id });
  clock.now += hour;
  for (let i = 0; i < 25; i += 1) expect(await post()).toBe('OK');
});

it('a bot never inherits a group, and goes with it', async () => {
  const { chat, store, ann, ben, id, addBot, join } = await startBotWorld({
    hooks: { caller: noHookClient, interval: 5 },
  });
  const { token, caller } = await addBot('alerts');
  await chat.groups.setRole(ann, { conversationId: id, username: 'alerts[bot]', role: 'moderator' });
  await chat.webhooks.post(caller, { payload: { text: 'a' }, key: 'k' });
  expect(await chat.groups.leave(ann, id)).toBe('ben');
  expect(await reasonOf(chat.groups.leave(ben, id))).toBe('LAST_MEMBER');
  await chat.accounts.delete(ben, { password });
  const left = async () =>
    (await store.read([partitions.bots.all(), partitions.user.of(caller.accountId)])).results.flat();
  await eventually('the bot is deleted', async () => (await left()).length === 0);
  expect(await reasonOf(chat.sessions.authenticate(token))).toBe('SESSION_ENDED');
  const cat = await join('cat');
  await chat.bots.create(cat, {
    conversationId: (await chat.groups.create(cat, groupOf())).id,
    name: 'alerts',
  });
});

it('a creation that was cut off after any commit can be repeated', async () => {
  for (let commits = 0, outcome = ''; outcome !== 'OK'; commits += 1) {
    const { store, clock, chat, ann, id } = await startBotWorld();
    const named = { conversationId: id, name: 'alerts' };
    const dying = await startChat({ store: dyingAfter(store, commits), clock });
    outcome = await reasonOf(dying.chat.bots.create(ann, named));
    if (outcome !== 'OK') await chat.bots.create(ann, named);
    expect(await membersOf(chat, ann, id)).toEqual(['alerts[bot] member', 'ann owner', 'ben member']);
  }
});
