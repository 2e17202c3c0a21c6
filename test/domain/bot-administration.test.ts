import { expect, it } from 'vitest';
import { botTables } from '../../src/features/integrations/bots/tables.js';
import { bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { operator } from '../testkit/domain/admin.js';
import { startBotWorld } from '../testkit/domain/bots.js';
import { startChat } from '../testkit/domain/test-chat.js';

it("revokes only a person's own tokens, and reports those without a known maker", async () => {
  const { chat, store, clock, addBot } = await startBotWorld();
  const old = await addBot('old');
  const key = botTables.maker.key(old.caller.accountId, old.tokenId, String(clock.now));
  await store.commit({ checks: [], writes: [{ type: 'delete', key }] });
  const recent = await addBot('recent');
  expect((await chat.botAdmin.revoke(operator, { username: 'ben' })).revoked).toEqual([]);
  expect(await chat.botAdmin.revoke(operator, { username: 'Ann' })).toMatchObject({
    revoked: [{ bot: 'recent[bot]' }],
    unknown: [{ bot: 'old[bot]' }],
  });
  await expect(chat.sessions.authenticate(recent.token)).rejects.toMatchObject({ reason: 'SESSION_ENDED' });
  await chat.sessions.authenticate(old.token);
  expect((await chat.botAdmin.list(operator)).map(({ maker }) => maker?.username)).toEqual(['ann', 'ann']);
});

it('keeps makers and last use through an export, also of a deleted account', async () => {
  const caller = { accepts: () => true, call: () => Promise.reject(new Error('nobody gives the command')) };
  const { chat, store, clock, ann, addBot } = await startBotWorld({
    store: await openStore(),
    hooks: { caller },
  });
  const { named, token } = await addBot('cat');
  await chat.bots.createHook(ann, {
    ...named,
    url: 'http://127.0.0.1/',
    events: [],
    command: 'feed',
    withBots: false,
  });
  await expect.poll(async () => chat.botAdmin.list(operator)).toMatchObject([{ useTime: clock.now }]);
  await chat.administration.delete(operator, { username: 'ann', freeName: true });
  const [text, copy] = [await exportText(store), await openStore()];
  await importText(copy, text);
  expect(bodyOf(await exportText(copy))).toEqual(bodyOf(text));
  const { chat: moved, join } = await startChat({ store: copy });
  expect(await moved.botAdmin.list(operator)).toEqual(await chat.botAdmin.list(operator));
  await join('ann');
  expect((await moved.botAdmin.revoke(operator, { username: 'ann' })).revoked).toEqual([]);
  expect((await moved.botAdmin.revoke(operator, { accountId: ann.accountId })).revoked).toHaveLength(2);
  expect(await moved.botAdmin.list(operator)).toMatchObject([{ credentials: [] }]);
  await expect(moved.sessions.authenticate(token)).rejects.toMatchObject({ reason: 'SESSION_ENDED' });
});

it('finds a bot only on request, and only while it is available', async () => {
  const { chat, ann, addBot } = await startBotWorld();
  const { named } = await addBot('cat');
  const find = async (text: string, withBots = true) =>
    (await chat.profiles.find({ text, withBots, pageSize: 0, pageToken: '' })).items.map(
      ({ username }) => username,
    );
  expect(await find('cat')).toEqual([]);
  await chat.bots.update(ann, { ...named, available: true, displayName: 'Tiger' });
  for (const text of ['cat', 'cat[bot]', 'tig']) {
    expect(await find(text)).toEqual(['cat[bot]']);
    expect(await find(text, false)).toEqual([]);
  }
  expect(await find('')).toEqual(['ann', 'ben']);
  await chat.bots.remove(ann, named);
  expect(await find('cat')).toEqual([]);
});
