import { expect, it } from 'vitest';
import { partitions } from '../../src/chat/tables/partitions.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { Subscriber, login, password, startChat } from '../testkit/domain/test-chat.js';
import { MemoryStore } from '../testkit/store/memory-store.js';
import { setSchema } from '../testkit/store/set-schema.js';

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

it('stores no layout before schema 6', async () => {
  const store = new MemoryStore();
  await setSchema(store, 5);
  const { chat, join } = await startChat({ store });
  const ann = await join('ann');
  await expect(chat.preferences.setLayout(ann, 'team')).rejects.toMatchObject({
    reason: 'UPGRADE_UNFINISHED',
  });
  expect(await chat.preferences.get(ann)).toEqual({});
});
