import { expect, it } from 'vitest';
import { noHookClient } from '../../src/features/integrations/bots/outgoing-hooks/hook-client.js';
import { shortTokenId } from '../../src/model/bots.js';
import { operator, reasonOf } from '../testkit/domain/admin.js';
import { startBotWorld } from '../testkit/domain/bots.js';

it('the audit log says what owners do with bots, and has no secret', async () => {
  const { chat, ann, ben, id, addBot } = await startBotWorld({
    hooks: { caller: { ...noHookClient, accepts: () => true } },
  });
  await chat.groups.update(ann, { conversationId: id, handle: 'ops' });
  const { named, tokenId } = await addBot('alerts', 'read');
  const wish = {
    ...named,
    url: 'http://127.0.0.1/secret?key=secret',
    events: [],
    command: 'roll',
    withBots: false,
  };
  const { hook } = await chat.bots.createHook(ann, wish);
  // Refusals, and calls that change nothing, are not in the log.
  expect(await reasonOf(chat.bots.createHook(ann, wish))).toBe('HOOK_COMMAND_TAKEN');
  expect(await reasonOf(chat.bots.remove(ben, named))).toBe('OWNERS_ONLY');
  await chat.bots.resumeHook(ann, { conversationId: id, hookId: hook.id });
  for (let i = 0; i < 2; i += 1) {
    await chat.bots.deleteHook(ann, { conversationId: id, hookId: hook.id });
    await chat.bots.revokeToken(ann, { ...named, tokenId });
  }
  await chat.bots.remove({ ...ann, address: '192.0.2.1' }, named);

  const query = { pageSize: 50, pageToken: '', username: 'alerts[bot]', actsOnly: true };
  const { items } = await chat.auditLog.list(operator, query);
  const token = `${shortTokenId(tokenId)} (read)`;
  expect(items.map(({ action, before }) => [action, before]).reverse()).toEqual([
    ['bot.create', ''],
    ['bot.token', token],
    ['bot.hook', 'http://127.0.0.1 (/roll)'],
    ['bot.hook-delete', 'http://127.0.0.1 (/roll)'],
    ['bot.token-revoke', token],
    ['bot.remove', ''],
  ]);
  for (const entry of items) expect(entry).toMatchObject({ by: 'account', actor: 'ann', after: '#ops' });
  expect(items[0]?.address).toBe('192.0.2.1');
});
