import { expect, it } from 'vitest';
import type { Caller } from '../../src/chat/context/types.js';
import { emojiUse } from '../../src/chat/tables/file-tables.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import {
  claim,
  epoch,
  folderOf,
  mattermostExport,
  move,
  printed,
  said,
  seenBy,
  slackTeam,
  total,
} from '../testkit/data/imports.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { startWithKinds } from '../testkit/domain/file-kinds.js';
import { operator } from '../testkit/domain/admin.js';
import { bytesOf } from '../testkit/domain/files.js';
import { MemoryContents } from '../testkit/domain/packs.js';
import { Subscriber, login, password, startChat } from '../testkit/domain/test-chat.js';

const actorOf = ({ accountId }: Caller) => ({ kind: 'account', accountId, address: '' }) as const;

it('shares an emoji with everybody until it is removed, and then only lets reactions be taken back', async () => {
  const { chat, store, ann, ben, upload, send } = await startWithKinds();
  const device = new Subscriber(chat, ben, { personal: true });
  await device.caughtUp();
  const { id: fileId } = await upload(ann, 'a.gif', undefined, 'image/gif');
  const emoji = { name: 'our-logo', fileId };
  await chat.emoji.add(ann, emoji);
  await chat.emoji.add(ann, emoji);
  await device.until(({ body }) => body.type === 'listChanged' && body.list === 'emoji');
  expect(await chat.files.get(ben, { fileId })).toMatchObject({ type: 'image/gif' });
  expect(await chat.emoji.keepsFile(emojiUse, fileId)).toBe(true);
  const { conversationId, seq } = await send(ann, 'ben', { text: 'hi' });
  const reaction = { conversationId, seq, emoji: ':our-logo:', remove: false };
  await chat.changes.react(ben, reaction);

  const copy = await openStore();
  await importText(copy, await exportText(store));
  const { chat: moved } = await startChat({ store: copy });
  expect((await moved.emoji.list(await login(moved, 'ann'))).items).toEqual([{ ...emoji, own: true }]);

  await expect(chat.emoji.remove(actorOf(ben), emoji.name)).rejects.toMatchObject({
    reason: 'ADMINISTRATORS_ONLY',
  });
  expect(await chat.emoji.remove(operator, emoji.name)).toBe(true);
  expect(await chat.emoji.keepsFile(emojiUse, fileId)).toBe(false);
  await expect(chat.files.get(ben, { fileId })).rejects.toMatchObject({ reason: 'FILE_NOT_FOUND' });
  await expect(chat.changes.react(ann, reaction)).rejects.toMatchObject({ reason: 'EMOJI_INVALID' });
  await chat.changes.react(ben, { ...reaction, remove: true });
  const [message] = await chat.changes.get(ben, { conversationId, seqs: [seq] });
  expect(message?.reactions ?? []).toEqual([]);
});

it('keeps a picture without its uploader, through collection, export and backup, until it is removed', async () => {
  const { store, folder } = await storeInFolder();
  const { chat, clock, files, ann, upload } = await startWithKinds({ store });
  const collect = async () => {
    await chat.collector.collect();
    clock.now += 7_200_000;
    return chat.collector.collect();
  };
  const { id: fileId } = await upload(ann, 'a.png');
  await chat.emoji.add(ann, { name: 'logo', fileId });
  await chat.accounts.delete(ann, { password });
  await expect.poll(async () => store.count(partitions.user.of(ann.accountId))).toBe(0);
  expect(await collect()).toBe(0);

  const [imported, restored, contents] = [await openStore(), await openStore(), new MemoryContents()];
  await importText(imported, await exportText(store, { contents: files.contents }), { contents });
  await restoreText(restored, await backupOf(folder));
  for (const copy of [
    { store: imported, files: { ...files, contents } },
    { store: restored, files },
  ]) {
    const { chat: moved } = await startChat(copy);
    const ben = await login(moved, 'ben');
    expect((await moved.emoji.list(ben)).items).toEqual([{ name: 'logo', fileId, own: false }]);
    expect(String(await bytesOf((await moved.files.open(ben, { fileId })).read(0, 9)))).toBe('image/png');
  }
  await chat.emoji.remove(operator, 'logo');
  expect(await collect()).toBe(1);
});

it('refuses bad names and pictures, and the files of others', async () => {
  const { chat, ann, ben, upload } = await startWithKinds();
  await chat.emoji.add(ben, { name: 'taken', fileId: (await upload(ben, 'a')).id });
  for (const [name, owner, type, reason] of [
    ['a b', ann, 'image/png', 'EMOJI_NAME_INVALID'],
    ['tada', ann, 'image/png', 'EMOJI_NAME_TAKEN'],
    ['taken', ann, 'image/png', 'EMOJI_NAME_TAKEN'],
    ['logo', ann, 'image/svg+xml', 'EMOJI_PICTURE_INVALID'],
    ['logo', ben, 'image/png', 'FILE_NOT_FOUND'],
  ] as const) {
    const { id: fileId } = await upload(owner, 'a', undefined, type);
    await expect(chat.emoji.add(ann, { name, fileId })).rejects.toMatchObject({ reason });
  }
});

const exported = {
  Slack: slackTeam({
    'emojis/brand.png': 'image/png',
    'index.json': { logo: 'alias:brand' },
    'deck/2020-09-13.json': [said(5, 'UI', 'hi', { reactions: [{ name: 'logo', users: ['UJ'] }] })],
  }),
  Mattermost: {
    ...mattermostExport({
      channel: [{ team: 'port', name: 'quay', type: 'O' }],
      user: [{ username: 'ida', teams: [{ name: 'port', channels: [{ name: 'quay' }] }] }],
      post: [
        {
          team: 'port',
          channel: 'quay',
          user: 'ida',
          message: 'hi',
          create_at: epoch * 1_000,
          reactions: [{ user: 'ida', emoji_name: 'logo' }],
        },
      ],
      emoji: ['brand', 'logo'].map((name) => ({ name, image: 'emoji/1/image' })),
    }),
    'data/emoji/1/image': 'image/png',
  },
};

it.each(Object.entries(exported))('imports the emoji of %s with their reactions, once', async (_, files) => {
  const { chat, ann } = await startWithKinds();
  const folder = await folderOf(files);
  await move(chat, folder, { dryRun: true });
  expect((await chat.emoji.list(ann)).items).toEqual([]);
  const [first, second] = [await move(chat, folder), await move(chat, folder)];
  expect([first.notes, total(first, 'reactions', 'added')]).toEqual([['Custom emoji: 2 new.'], 1]);
  expect([second.notes, total(second, 'reactions', 'added')]).toEqual([['Custom emoji: 2 already here.'], 0]);
  expect(printed(second)).toContain('Custom emoji: 2 already here.');
});

it('imports emoji whose names are not allowed under other names, also in texts and reactions', async () => {
  const { chat, ann } = await startWithKinds();
  const names = ['ありがとう', 'すごい', 'café', 'very-'.repeat(18)];
  const reactions = names.map((name) => ({ name, users: ['UI'] }));
  const folder = await folderOf(
    slackTeam({
      'deck/2020-09-13.json': [said(1, 'UI', names.map((name) => `:${name}:`).join(' '), { reactions })],
      ...Object.fromEntries(names.map((name) => [`emojis/${name}.png`, 'image/png'])),
    }),
  );
  const report = await move(chat, folder);
  const here = (await chat.emoji.list(ann)).items.map(({ name }) => `:${name}:`);
  const [message] = (await seenBy(chat, await claim(chat, 'ida'))).deck?.messages ?? [];
  expect([here.length, message?.text.split(' ').sort(), total(report, 'reactions', 'added')]).toEqual([
    4,
    here,
    4,
  ]);
  expect(printed(report)).toMatch(/café → cafe-[\da-f]{8}/);
  expect((await move(chat, folder)).notes).toEqual(['Custom emoji: 4 already here.']);
});
