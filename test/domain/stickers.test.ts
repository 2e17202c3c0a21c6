import { expect, it } from 'vitest';
import type { Caller, Message } from '../../src/chat/context/types.js';
import { partitions } from '../../src/chat/tables/partitions.js';
import { tables } from '../../src/chat/tables/tables.js';
import { maxStickers } from '../../src/features/messaging/stickers/sticker-store.js';
import { raiseSchema } from '../../src/chat/store-access/schema.js';
import type { Chat } from '../../src/features/create-chat.js';
import { stickerTables } from '../../src/features/messaging/stickers/tables.js';
import { backupOf, restoreText, storeInFolder } from '../testkit/data/backup.js';
import { exportText, importText, openStore } from '../testkit/data/transfer.js';
import { literalPictures, startWithKinds } from '../testkit/domain/file-kinds.js';
import { bytesOf } from '../testkit/domain/files.js';
import { MemoryContents, packedText, packing, sendMany } from '../testkit/domain/packs.js';
import { Subscriber, login, password, startChat } from '../testkit/domain/test-chat.js';
import { FaultyStore } from '../testkit/store/faulty-store.js';
import { MemoryStore } from '../testkit/store/memory-store.js';

const idOf = (number: number) => String(number).padStart(8, '0');
const notFound = { reason: 'FILE_NOT_FOUND' };

async function start(options?: Parameters<typeof startWithKinds>[0]) {
  const world = await startWithKinds(options);
  const { chat, clock, ann, upload, send } = world;
  return {
    ...world,
    make: async (number: number) => (await upload(ann, '', { type: 'sticker', id: idOf(number) })).id,
    /** Adds a sticker as the page of 0.3 does. */
    note: async (number: number, text = '') =>
      send(ann, 'ann', { text, fileIds: [(await upload(ann, `Sticker ${idOf(number)}.png`)).id] }),
    isDeleted: async ({ conversationId, seq }: Message) =>
      (await chat.changes.get(ann, { conversationId, seqs: [seq] }))[0]?.deleted,
    collect: async () => {
      await chat.collector.collect();
      clock.now += 7_200_000;
      return chat.collector.collect();
    },
  };
}

async function numbers(chat: Chat, caller: Caller) {
  return (await chat.stickers.list(caller)).map(({ kind }) => kind?.type === 'sticker' && Number(kind.id));
}

it('keeps the sticker of a deleted message for whoever has added it, until it is removed', async () => {
  const { chat, ann, ben, join, make, send, collect } = await start();
  const cat = await join('cat');
  const device = new Subscriber(chat, ben, { personal: true });
  await device.caughtUp();
  const fileId = await make(1);
  const message = await send(ann, 'ben', { fileIds: [fileId] });
  await expect(chat.stickers.add(cat, { fileId, message })).rejects.toMatchObject(notFound);
  for (const added of [true, false])
    expect(await chat.stickers.add(ben, { fileId, message })).toMatchObject({ added });
  await device.until(({ body }) => body.type === 'listChanged' && body.list === 'stickers');
  const again = await send(ben, 'ann', { fileIds: [fileId] });
  expect(again.files).toEqual(message.files);
  for (const [sender, { conversationId, seq }] of [
    [ann, message],
    [ben, again],
  ] as const)
    await chat.messages.delete(sender, { conversationId, seqs: [seq], forEveryone: true });
  expect(await collect()).toBe(0);
  expect(String(await bytesOf((await chat.files.open(ben, { fileId })).read(0, 9)))).toBe('image/png');
  await expect(chat.files.open(cat, { fileId })).rejects.toMatchObject(notFound);
  await expect(send(cat, 'ann', { fileIds: [fileId] })).rejects.toMatchObject(notFound);
  await chat.stickers.remove(ben, idOf(1));
  await expect(chat.files.open(ben, { fileId })).rejects.toMatchObject(notFound);
  expect(await collect()).toBe(1);
});

it('erases stickers with their account', async () => {
  const { chat, store, ann, make, collect } = await start();
  await chat.stickers.add(ann, { fileId: await make(1) });
  await chat.accounts.delete(ann, { password });
  await expect.poll(async () => store.count(partitions.user.of(ann.accountId))).toBe(0);
  expect(await collect()).toBe(1);
});

it('holds the limit when two nodes add at once, but drops no sticker of 0.3', async () => {
  const store = new MemoryStore();
  await raiseSchema(store);
  const { chat, clock, files, ann, make, note } = await start({ store });
  await chat.stickers.add(ann, { fileId: await make(1) });
  for (let order = 2; order < maxStickers; order += 1) {
    const file = [idOf(order), `Sticker ${idOf(order)}.png`, 'image/png', 9, 0, 0, 0] as const;
    const [key, value] = [
      stickerTables.sticker.key(ann.accountId, file[0]),
      stickerTables.sticker.encode({ file, order }),
    ];
    await store.commit({ checks: [], writes: [{ type: 'put', key, value }] });
  }
  const other = await startChat({ store, clock, files });
  const [one, two] = [await make(901), await make(902)];
  const results = await Promise.allSettled([
    chat.stickers.add(ann, { fileId: one }),
    other.chat.stickers.add(ann, { fileId: two }),
  ]);
  expect(results.filter(({ status }) => status === 'rejected')).toMatchObject([
    { reason: { reason: 'STICKERS_TOO_MANY' } },
  ]);
  await note(903);
  expect(await numbers(chat, ann)).toHaveLength(maxStickers + 1);
});

it('takes over a sticker among the notes before retention deletes it', async () => {
  const { chat, ann, note, send, isDeleted } = await start({
    retention: { first: 1, interval: 5, maxMessages: 1 },
  });
  const [sticker, captioned] = [await note(1), await note(2, 'look')];
  await send(ann, 'ann', { text: 'last' });
  await expect.poll(async () => isDeleted(captioned)).toBe(true);
  await expect.poll(async () => isDeleted(sticker)).toBe(true);
  expect(await numbers(chat, ann)).toEqual([1]);
});

it('takes over each note once, also across an export and a backup', async () => {
  const { store, folder } = await storeInFolder();
  const { chat, ann, make, note, send } = await start({ store });
  for (let i = 0; i < 27; i += 1) await note(i % 2);
  const old = await exportText(store);
  await chat.stickers.remove(ann, idOf(0));
  await note(2);
  await chat.stickers.add(ann, { fileId: await make(3) });
  await send(ann, 'ann', { fileIds: [await make(4)] });
  const [fromOld, imported, restored] = [await openStore(), await openStore(), await openStore()];
  await importText(fromOld, old);
  await importText(imported, await exportText(store));
  await restoreText(restored, await backupOf(folder));
  for (const copy of [store, fromOld, imported, restored]) {
    const node = await startChat({ store: copy });
    expect(await numbers(node.chat, await login(node.chat, 'ann'))).toEqual(
      copy === fromOld ? [1, 0] : [3, 2, 1],
    );
  }
});

it('keeps a sticker whose uploader has deleted the account, also in an export', async () => {
  const { chat, store, files, ann, ben, make, send, collect } = await start();
  const fileId = await make(1);
  const message = await send(ann, 'ben', { fileIds: [fileId] });
  await chat.stickers.add(ben, { fileId, message });
  await chat.messages.delete(ann, {
    conversationId: message.conversationId,
    seqs: [message.seq],
    forEveryone: true,
  });
  await chat.accounts.delete(ann, { password });
  await expect.poll(async () => store.count(partitions.user.of(ann.accountId))).toBe(0);
  expect(await collect()).toBe(0);
  const [copy, contents] = [await openStore(), new MemoryContents()];
  await importText(copy, await exportText(store, { contents: files.contents }), { contents });
  const { chat: moved } = await startChat({ store: copy, files: { ...files, contents } });
  const opened = await moved.files.open(await login(moved, 'ben'), { fileId });
  expect(String(await bytesOf(opened.read(0, 9)))).toBe('image/png');
});

it('does not add a file of somebody else by its id', async () => {
  const { chat, ann, ben, make } = await start();
  const fileId = await make(1);
  await expect(chat.stickers.add(ben, { fileId })).rejects.toMatchObject(notFound);
  await chat.stickers.add(ann, { fileId });
  for (const place of [{ fileId }, { fileId, accountId: ann.accountId }])
    await expect(chat.stickers.add(ben, place)).rejects.toMatchObject(notFound);
});

it('finds notes and kinds in packs', async () => {
  const contents = new MemoryContents();
  const { files, packs } = packing(contents);
  const { chat, store, clock, ann, note, upload, send } = await start({
    files: { ...files, pictures: literalPictures },
    packs,
  });
  await note(1);
  await chat.stickers.remove(ann, idOf(1));
  await note(2);
  const voice = await upload(ann, '', { type: 'voice', seconds: 1, waveform: [3] }, 'audio/ogg');
  const { conversationId, seq } = await send(ann, 'ann', { fileIds: [voice.id] });
  await sendMany(chat, [ann], conversationId, 600);
  clock.now += 8 * 86_400_000;
  await chat.packer.survey();
  expect(await packedText(store, contents, conversationId)).toContain('waveform');
  expect(await store.count(tables.filesOfMessage.range(conversationId))).toBe(0);
  expect(await numbers(chat, ann)).toEqual([2]);
  expect(await chat.changes.get(ann, { conversationId, seqs: [seq] })).toMatchObject([{ files: [voice] }]);
});

it('continues an interrupted takeover, and needs no commits for other notes', async () => {
  const memory = new MemoryStore();
  await raiseSchema(memory);
  let commits = 0;
  const { clock, files, ann, note } = await start({ store: memory });
  const store = new FaultyStore(memory, (_, { checks }) => {
    const isTakeover = checks.some(
      ({ key }) => Buffer.compare(key, stickerTables.head.key(ann.accountId)) === 0,
    );
    return isTakeover && (commits += 1) === 2 ? 'unavailable' : 'done';
  });
  const { chat } = await startChat({ store, clock, files });
  for (let i = 1; i <= 60; i += 1) await note(i, i % 2 === 0 ? '' : 'look');
  await expect(chat.stickers.list(ann)).rejects.toMatchObject({ code: 'UNAVAILABLE' });
  expect(await numbers(chat, ann)).toEqual(Array.from({ length: 30 }, (_, i) => 60 - 2 * i));
  expect(commits).toBe(3);
});
