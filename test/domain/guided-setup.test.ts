import { expect, it } from 'vitest';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { operator } from '../testkit/domain/admin.js';
import { startChat } from '../testkit/domain/test-chat.js';

it('keeps the progress of a new workspace until the guided setup is finished, which is final', async () => {
  const { chat, join } = await startChat();
  const { setup } = chat;
  await setup.initializeIfNew();
  expect(await setup.awaitsOwner()).toBe(true);
  const { accountId } = await join('ann');
  expect(await setup.awaitsOwner()).toBe(false);
  await expect(
    setup.update({ kind: 'account', accountId, address: '' }, { finishGuide: true }),
  ).rejects.toMatchObject({ reason: 'ADMINISTRATORS_ONLY' });

  await setup.update(operator, { name: 'Acme', completeStep: 'name' });
  await Promise.all(
    (['access', 'people', 'name'] as const).map(async (completeStep) =>
      setup.update(operator, { completeStep }),
    ),
  );
  await setup.update(operator, { defaultLayout: 'team' });
  expect((await setup.get(operator)).completedSteps?.toSorted()).toEqual(['access', 'name', 'people']);

  await setup.update(operator, { finishGuide: true });
  await setup.update(operator, { completeStep: 'content' });
  await setup.initializeIfNew();
  expect(await setup.get(operator)).toEqual({ name: 'Acme', defaultLayout: 'team', defaultGroups: [] });
});

it('never begins in an upgraded workspace', async () => {
  const { chat, join } = await startChat();
  await join('ann');
  await chat.setup.initializeIfNew();
  await chat.setup.update(operator, { defaultLayout: 'standard', completeStep: 'name' });
  expect(await chat.setup.get(operator)).toEqual({ defaultLayout: 'standard', defaultGroups: [] });
});

it('goes on after a restore, but not in a workspace that an export has filled', async () => {
  const { store, folder } = await storeInFolder();
  await raiseSchema(store);
  const { chat, join } = await startChat({ store });
  await chat.setup.initializeIfNew();
  await join('ann');
  await chat.setup.update(operator, { completeStep: 'access' });

  const [text, backup] = [await exportText(store), await backupOf(folder)];
  for (const isImport of [true, false]) {
    const copy = await openStore();
    const { chat: moved } = await startChat({ store: copy });
    await moved.setup.initializeIfNew();
    await (isImport ? importText(copy, text) : restoreText(copy, backup));
    expect((await moved.setup.get(operator)).completedSteps).toEqual(isImport ? undefined : ['access']);
  }
});
