import { expect, it } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { maxFolders } from '../../src/model/folder.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { Subscriber, login, startChat } from '../testkit/domain/test-chat.js';

async function start() {
  const { chat, store, clock, join } = await startChat();
  const { chat: other } = await startChat({ store, clock });
  const [ann, ben, cleo, dan] = await Promise.all([join('ann'), join('ben'), join('cleo'), join('dan')]);
  const group = async (title: string) =>
    (await chat.groups.create(ann, { title, usernames: ['ben', 'cleo'], clientGroupId: '' })).id;
  const choose = async (caller: Caller, usernames: readonly string[], node = chat) =>
    (await node.groups.create(caller, { title: 'The three', usernames, clientGroupId: '', unnamed: true }))
      .id;
  return { chat, other, store, ann, ben, cleo, dan, group, choose };
}

it('keeps concurrent changes to folders, announces them, and exports them', async () => {
  const { chat, other, store, ann, ben, group } = await start();
  const device = new Subscriber(other, ann, { personal: true });
  await device.caughtUp();
  const id = await group('Ops');
  const [first, second] = [await chat.folders.create(ann, 'A'), await chat.folders.create(ann, 'B')];
  await chat.folders.set(ann, id, first);
  await Promise.all([
    chat.folders.update(ann, second, { name: 'Work' }),
    other.folders.update(ann, second, { collapsed: true }),
    chat.folders.update(ann, second, { beforeId: first }),
    other.folders.set(ann, id, second),
  ]);
  const expected = [
    { id: second, name: 'Work', collapsed: true, conversationIds: [id] },
    { id: first, name: 'A', collapsed: false, conversationIds: [] },
  ];
  expect(await chat.folders.list(ann)).toEqual(expected);
  expect(await chat.folders.list(ben)).toEqual([]);
  await device.until(({ body }) => body.type === 'foldersChanged');
  const copy = await openStore();
  await importText(copy, await exportText(store));
  const { chat: moved } = await startChat({ store: copy });
  expect(await moved.folders.list(await login(moved, 'ann'))).toEqual(expected);
  await chat.folders.delete(ann, second);
  expect(await chat.folders.list(ann)).toEqual(expected.slice(1));
});

it('refuses bad names, too many folders and those of others, and leaves out former groups', async () => {
  const { chat, ann, ben, group } = await start();
  const { folders } = chat;
  const [id, folder] = [await group('Ops'), await folders.create(ben, 'Work')];
  expect(await folders.create(ben, ' work ')).toBe(folder);
  for (const name of [' ', 'a\nb', 'x'.repeat(65)])
    await expect(folders.create(ben, name)).rejects.toMatchObject({ reason: 'FOLDER_NAME_INVALID' });
  for (let i = 1; i < maxFolders; i += 1) await folders.create(ben, `F${i}`);
  await expect(folders.create(ben, 'More')).rejects.toMatchObject({ reason: 'FOLDERS_FULL' });
  await expect(folders.update(ben, folder, { name: 'f1' })).rejects.toMatchObject({
    reason: 'FOLDER_NAME_TAKEN',
  });
  await expect(folders.set(ann, id, folder)).rejects.toMatchObject({ reason: 'FOLDER_NOT_FOUND' });
  await folders.set(ben, id, folder);
  await chat.groups.leave(ben, id);
  expect((await folders.list(ben))[0]?.conversationIds).toEqual([]);
});

it('gives the same people one unnamed group through any node, while it has exactly them', async () => {
  const { chat, other, ann, ben, cleo, group, choose } = await start();
  const named = await group('The three');
  const [id, same] = await Promise.all([choose(ann, ['ben', 'cleo']), choose(ben, ['CLEO', 'ann'], other)]);
  expect([same, await choose(cleo, ['ben', 'cleo', 'ann', 'Ben'])]).toEqual([id, id]);
  await chat.groups.leave(cleo, id);
  const second = await choose(ann, ['ben', 'cleo']);
  await chat.groups.addMembers(ann, { conversationId: second, usernames: ['dan'], allHistory: false });
  const third = await choose(ann, ['ben', 'cleo']);
  await chat.groups.update(ann, { conversationId: third, handle: 'three', join: 'open' });
  const fourth = await choose(ann, ['ben', 'cleo']);
  await chat.groups.delete(ann, fourth);
  expect(new Set([named, id, second, third, fourth, await choose(ben, ['ann', 'cleo'])]).size).toBe(6);
});

it('counts a group that is titled like an imported group chat, but only for unnamed requests', async () => {
  const { ben, group, choose } = await start();
  const id = await group('cleo, ann, ben');
  expect(await choose(ben, ['ann', 'cleo'])).toBe(id);
  expect(await group('cleo, ann, ben')).not.toBe(id);
});
