import { expect, it } from 'vitest';
import { unnamedGroupId } from '../../src/chat/context/ids.js';
import type { Caller } from '../../src/chat/context/types.js';
import { readFolders } from '../../src/features/messaging/folders/stored-folders.js';
import { maxFolders } from '../../src/model/folder.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { reasonOf } from '../testkit/domain/admin.js';
import { Subscriber, login, password, startChat } from '../testkit/domain/test-chat.js';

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
  await device.until(({ body }) => body.type === 'listChanged' && body.list === 'folders');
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

it('erases folders with the account', async () => {
  const { chat, store, ben, group } = await start();
  await chat.folders.set(ben, await group('Ops'), await chat.folders.create(ben, 'Work'));
  await chat.accounts.delete(ben, { password });
  await expect.poll(async () => readFolders(store, ben.accountId)).toEqual({ folders: [], head: undefined });
});

it.each(['blocks', 'leaves'])(
  'gives a chooser the same groups whether a person blocks or leaves: %s',
  async (how) => {
    const { chat, ann, ben, cleo, choose } = await start();
    const idOf = (generation: number) =>
      unnamedGroupId(
        [ann, ben, cleo].map(({ accountId }) => accountId),
        generation,
      );
    await choose(ann, ['ben', 'cleo']);
    if (how === 'blocks') await chat.blocks.block(cleo, 'ann');
    expect(await choose(ann, ['ben', 'cleo'])).toBe(idOf(0));
    await chat.groups.leave(cleo, idOf(0));
    for (const generation of [1, 2]) {
      expect(await choose(ann, ['ben', 'cleo'])).toBe(idOf(generation));
      if (how === 'leaves') await chat.groups.leave(cleo, idOf(generation));
    }
    expect([await choose(ben, ['ann', 'cleo']), await choose(ann, ['ben', 'cleo'])]).toEqual([
      idOf(3),
      idOf(3),
    ]);
  },
);

it('does not tell an outsider whether some people have a group', async () => {
  const { chat, ann, ben, cleo, dan, choose } = await start();
  const conversationId = unnamedGroupId(
    [ann, ben, cleo].map(({ accountId }) => accountId),
    0,
  );
  const { groups } = chat;
  const request = { conversationId, pattern: '', pageSize: 10, pageToken: '' };
  const answers = async () =>
    Promise.all([
      groups.list(dan, request),
      ...[
        groups.join(dan, { conversationId }),
        groups.leave(dan, conversationId),
        groups.delete(dan, conversationId),
        groups.update(dan, { conversationId, title: 'Mine' }),
        groups.listMembers(dan, { ...request, banned: false }),
        groups.listInvitations(dan, conversationId),
        chat.folders.set(dan, conversationId, ''),
        chat.messages.send(dan, {
          target: { conversationId },
          text: 'Hi',
          clientMessageId: 'a',
          knownSeq: undefined,
        }),
      ].map(reasonOf),
    ]);
  const before = await answers();
  expect(await choose(ann, ['ben', 'cleo'])).toBe(conversationId);
  expect(await answers()).toEqual(before);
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
