import { expect, it } from 'vitest';
import { botKeys } from '../../src/chat/store-keys/bot-keys.js';
import { operator } from '../testkit/domain/admin.js';
import { startBotWorld } from '../testkit/domain/bots.js';

it("revokes only a person's own tokens, and reports those without a known maker", async () => {
  const { chat, store, clock, addBot } = await startBotWorld();
  const old = await addBot('old');
  const key = botKeys.maker(old.caller.accountId, old.tokenId, clock.now);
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
