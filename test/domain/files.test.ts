import { randomBytes } from 'node:crypto';
import { expect, it } from 'vitest';
import { BlobError } from '../../src/storage/blobs/blob-store.js';
import { bytesOf, filesOnDisk, inChunks, uploadTo } from '../testkit/domain/files.js';
import { startChat } from '../testkit/domain/test-chat.js';

async function startWithFiles(limits?: { file: number; person: number }) {
  const files = await filesOnDisk(limits);
  const started = await startChat({ files });
  const { chat, join } = started;
  const [ann, ben, cat] = [await join('ann'), await join('ben'), await join('cat')];
  const send = async (fileIds: string[], text = '') =>
    chat.messages.send(ann, {
      target: { username: 'ben' },
      text,
      clientMessageId: fileIds.join(),
      knownSeq: undefined,
      fileIds,
    });
  return { ...started, ...files, ann, ben, cat, send };
}

it('sends a file to those who can read its message, and to nobody else', async () => {
  const { chat, ann, ben, cat, send } = await startWithFiles();
  const content = randomBytes(20_000_000);
  const file = await uploadTo(chat, ann, content, '../../a\nb.bin');
  expect(file).toMatchObject({ name: 'ab.bin', size: content.length, complete: true });
  await expect(chat.files.get(ben, { fileId: file.id })).rejects.toMatchObject({ reason: 'FILE_NOT_FOUND' });
  expect(await chat.files.get(ann, { fileId: file.id })).toMatchObject({ id: file.id });
  const sent = await send([file.id]);
  expect(sent).toMatchObject({ text: 'ab.bin', withoutText: true, files: [{ id: file.id }] });
  const { conversationId, seq } = sent;
  const place = { fileId: file.id, message: { conversationId, seq } };
  for (const reader of [ann, ben]) {
    const opened = await chat.files.open(reader, place);
    expect(content.equals(await bytesOf(opened.read(0, content.length)))).toBe(true);
    const part = await bytesOf(opened.read(8_388_600, 8_388_620));
    expect(part).toEqual(content.subarray(8_388_600, 8_388_620));
  }
  for (const wrong of [place, { fileId: file.id }])
    await expect(chat.files.open(cat, wrong)).rejects.toMatchObject({
      reason: expect.stringMatching(/^(FILE|MESSAGE|CONVERSATION)_NOT_FOUND$/) as string,
    });
  await chat.messages.delete(ann, { conversationId, seqs: [seq], forEveryone: true });
  for (const reader of [ann, ben])
    for (const gone of [place, { fileId: file.id }])
      await expect(chat.files.open(reader, gone)).rejects.toMatchObject({ reason: 'FILE_NOT_FOUND' });
});

it('goes on with an interrupted upload where it was, and takes no wrong lengths', async () => {
  const { chat, ann } = await startWithFiles();
  const content = randomBytes(9_000_000);
  const create = async () =>
    chat.files.create(ann, { name: 'a', size: content.length, clientFileId: 'one', keepDetails: false });
  const { id } = await create();
  async function* interrupted() {
    yield* inChunks(content.subarray(0, 8_800_000));
    throw new Error('the network is gone');
  }
  await expect(chat.files.upload(ann, { fileId: id, offset: 0 }, interrupted())).rejects.toThrow('network');
  const { storedBytes, complete } = await create();
  expect([storedBytes, complete]).toEqual([8_800_000, false]);
  const upload = async (offset: number, bytes: Uint8Array) =>
    chat.files.upload(ann, { fileId: id, offset }, inChunks(bytes));
  await expect(upload(8_900_000, content)).rejects.toMatchObject({ reason: 'FILE_OFFSET_WRONG' });
  await expect(upload(8_800_000, randomBytes(300_000))).rejects.toMatchObject({
    reason: 'FILE_LENGTH_WRONG',
  });
  // Some of it is there already.
  expect(await upload(8_700_000, content.subarray(8_700_000))).toMatchObject({ complete: true });
  const { read } = await chat.files.open(ann, { fileId: id });
  expect(content.equals(await bytesOf(read(0, content.length)))).toBe(true);
});

it('leaves nothing of a piece that arrived while the one before it could not be stored', async () => {
  const { chat, contents, ann } = await startWithFiles();
  const content = randomBytes(30_000_000);
  const request = { name: 'a', size: content.length, clientFileId: 'a', keepDetails: false };
  const { id: fileId } = await chat.files.create(ann, request);
  const put = contents.put.bind(contents);
  let arrived = 0;
  let nextArrives = (): void => undefined;
  const next = new Promise<void>((resolve) => (nextArrives = resolve));
  contents.put = async (name, bytes) => {
    const number = (arrived += 1);
    if (number === 3) nextArrives();
    const piece = await put(name, bytes);
    if (number !== 2) return piece;
    await next;
    await contents.remove([name]);
    throw new BlobError('UNAVAILABLE', 'the other nodes are away');
  };
  const upload = async (offset: number) =>
    chat.files.upload(ann, { fileId, offset }, inChunks(content.subarray(offset)));
  await expect(upload(0)).rejects.toMatchObject({ reason: 'FILES_UNAVAILABLE' });
  const { storedBytes } = await chat.files.get(ann, { fileId });
  expect(storedBytes).toBe(8_388_608);
  const names = async () => {
    const all = [];
    for await (const { name } of contents.list()) all.push(name);
    return all;
  };
  await expect.poll(names).toHaveLength(1);
  contents.put = put;
  expect(await upload(storedBytes)).toMatchObject({ complete: true });
  const { read } = await chat.files.open(ann, { fileId });
  expect(content.equals(await bytesOf(read(0, content.length)))).toBe(true);
});
