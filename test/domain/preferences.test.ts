import { expect, it } from 'vitest';
import { partitions } from '../../src/chat/tables/partitions.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { Subscriber, login, password, startChat } from '../testkit/domain/test-chat.js';

it('tells other devices of a layout, copies it with the data, and erases it with the account', async () => {
  const { store, folder } = await storeInFolder();
  await raiseSchema(store);
  const { chat, join } = await startChat({ store });
  const [ann, ben] = [await join('ann'), await join('ben')];
  const device = new Subscriber(chat, ben, { personal: true });
  await device.caughtUp();
  await chat.preferences.setLayout(ben, 'team');
  await device.until(({ body }) => body.type === 'listChanged' && body.list === 'preferences');
  expect(await chat.preferences.get(ann)).toEqual({});

  const [imported, restored] = [await openStore(), await openStore()];
  await importText(imported, await exportText(store));
  await restoreText(restored, await backupOf(folder));
  for (const copy of [imported, restored]) {
    const { chat: moved } = await startChat({ store: copy });
    expect(await moved.preferences.get(await login(moved, 'ben'))).toEqual({ layout: 'team' });
  }

  await chat.preferences.setLayout(ben, undefined);
  expect(await chat.preferences.get(ben)).toEqual({});
  await chat.accounts.delete(ben, { password });
  await expect.poll(async () => store.count(partitions.user.of(ben.accountId))).toBe(0);
});

it('keeps the Standard layout in an export', async () => {
  const { chat, store, join } = await startChat();
  const ann = await join('ann');
  await chat.preferences.setLayout(ann, 'standard');
  const [text, imported] = [await exportText(store), await openStore()];
  await importText(imported, text);
  const { chat: moved } = await startChat({ store: imported });
  expect(await moved.preferences.get(await login(moved, 'ann'))).toEqual({ layout: 'standard' });
});

it.each([
  ['a new workspace', true, 'standard'],
  ['one that had accounts before', false, 'bubbles'],
])('gives %s its default layout, also after a move to a new server', async (_, isNew, defaultLayout) => {
  const { store, folder } = await storeInFolder();
  await raiseSchema(store);
  const { chat, join } = await startChat({ store });
  if (isNew) await chat.setup.initializeIfNew();
  await join('ann');
  await chat.setup.initializeIfNew();
  expect(await chat.setup.info()).toEqual({ defaultLayout });

  const [text, backup] = [await exportText(store), await backupOf(folder)];
  for (const isImport of [true, false]) {
    const copy = await openStore();
    const { chat: moved } = await startChat({ store: copy });
    await moved.setup.initializeIfNew();
    await (isImport ? importText(copy, text) : restoreText(copy, backup));
    await moved.setup.initializeIfNew();
    expect(await moved.setup.info()).toEqual({ defaultLayout });
  }
});
