import { expect, it } from 'vitest';
import { HookPost } from '../../src/adapters/outgoing-hooks/hook-post.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { bodyOf, exportText, importText, openStore } from '../testkit/data/transfer.js';
import { Receiver, startBotWorld, titled } from '../testkit/domain/bots.js';
import { write } from '../testkit/domain/group-requests.js';
import { startChat } from '../testkit/domain/test-chat.js';

it('webhook addresses and hooks go on working after an import and after a restore', async () => {
  const { store, folder } = await storeInFolder();
  const receiver = await Receiver.start();
  const hooks = { caller: new HookPost(['127.0.0.1']), interval: 5 };
  const { chat, ann, id, addBot } = await startBotWorld({
    store,
    hooks,
    isMyTurn: () => false,
  });
  const { named, token, caller } = await addBot('alerts');
  await chat.bots.createHook(ann, {
    ...named,
    url: receiver.url,
    events: ['messages'],
    command: '',
    withBots: false,
  });
  const seq = await chat.webhooks.post(caller, { payload: titled('[FIRING:1] Hot') });
  await write(chat, ann, id, 'waiting for @alerts[bot]');
  const text = await exportText(store);
  expect(text).not.toContain(token.slice(-43));

  const [imported, restored] = [await openStore(), await openStore()];
  await importText(imported, text);
  expect(bodyOf(await exportText(imported))).toEqual(bodyOf(text));
  await restoreText(restored, await backupOf(folder));
  for (const [i, other] of [imported, restored].entries()) {
    const { chat: moved } = await startChat({ store: other, hooks });
    expect((await receiver.lines(i + 1))[i]).toBe('1 message.created waiting for @alerts[bot]');
    const again = await moved.webhooks.post(await moved.sessions.authenticate(token), {
      payload: titled('[RESOLVED] Hot'),
    });
    // Only a backup knows which message belongs to an alert.
    expect(again === seq).toBe(other === restored);
  }
});
