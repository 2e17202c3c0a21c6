import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import sharp from 'sharp';
import { expect, it } from 'vitest';
import { grpcFiles } from '../../src/client/files/grpc-file-transfer.js';
import { StickerClient } from '../../src/client/files/sticker-client.js';
import { PersistedFiles } from '../../src/client/outbox/outbox-files.js';
import { startPeople } from '../testkit/cli/cli-people.js';
import { bytesOf, inChunks } from '../testkit/domain/files.js';

async function newSticker(id: string, width = 64) {
  const bytes = await sharp({ create: { width, height: 64, channels: 3, background: 'red' } })
    .png()
    .toBuffer();
  const content = { size: bytes.length, read: (from: number) => inChunks(bytes.subarray(from)) };
  return { name: `Sticker ${id}.png`, clientFileId: id, kind: { type: 'sticker', id } as const, content };
}

it('adds, lists and removes stickers', async () => {
  const { people } = await startPeople('ann', 'ben');
  const { ann, ben } = people;
  const { client } = ann;
  const files = grpcFiles(client);
  const stickers = StickerClient.of(client);
  expect(await stickers.list()).toEqual([]);
  const own = await files.upload(await newSticker('00000001'));
  const other = await grpcFiles(ben.client).upload(await newSticker('00000002'));
  const { conversationId, seq } = await ben.client.sendMessage({
    target: { username: 'ann' },
    text: '',
    clientMessageId: 'm',
    fileIds: [other.id],
  });
  for (const place of [{ fileId: own.id }, { fileId: other.id, conversationId, seq }])
    expect([await stickers.add(place), await stickers.add(place)]).toEqual([true, false]);
  const listed = await stickers.list();
  expect(listed.map(({ file }) => file)).toEqual([other, own]);
  for (const { place, file } of listed)
    expect(await bytesOf(files.download({ place }))).toHaveLength(file.size);
  await stickers.remove('00000002');
  expect(await stickers.list()).toMatchObject([{ file: own }]);
  const captioned = await ben.client.sendMessage({
    target: { conversationId },
    text: 'look',
    clientMessageId: 'n',
    fileIds: [other.id],
  });
  expect(await stickers.add({ fileId: other.id, conversationId, seq: captioned.seq })).toBe(true);
});

it('uploads a sticker again only if it was removed, and has it in the download of an account', async () => {
  const { home, people } = await startPeople('ann');
  const { client, run } = people.ann;
  const files = grpcFiles(client);
  const stickers = StickerClient.of(client);
  await expect(files.upload(await newSticker('00000002', 513))).rejects.toMatchObject({
    reason: 'FILE_KIND_INVALID',
  });
  const { content, ...sticker } = await newSticker('00000001');
  const { id } = await files.upload({ ...sticker, content });
  await stickers.add({ fileId: id });
  await run(['account', 'export', join(home, 'ann.jsonl'), '--files', join(home, 'all')]);
  expect(await readdir(join(home, 'all'))).toEqual([sticker.name]);
  const outbox = new PersistedFiles(files, {
    get: async () => Promise.resolve(content),
    remove: async () => Promise.resolve(),
  });
  const waiting = { ...sticker, clientFileId: 'again', size: content.size, stickerFileId: id };
  const options = { signal: new AbortController().signal, onSent: () => undefined };
  expect(await outbox.upload(waiting, options)).toBe(id);
  await stickers.remove(sticker.kind.id);
  expect(await outbox.upload(waiting, options)).not.toBe(id);
});
