import { randomBytes } from 'node:crypto';
import type { Caller, FileInfo } from '../../../src/chat/context/types.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { noPictures } from '../../../src/features/messaging/files/pictures.js';
import { DiskBlobs } from '../../../src/storage/blobs/disk-blobs.js';
import { temporaryFolder } from '../temporary-folder.js';

/** Files on a folder of their own, for `startChat`. */
export async function filesOnDisk(limits = { file: 100_000_000, person: 1_000_000_000 }) {
  const contents = await DiskBlobs.open(await temporaryFolder());
  return { contents, pictures: noPictures, limits, reconciler: { first: 3_600_000 } };
}

export async function* inChunks(bytes: Uint8Array, size = 65_536): AsyncGenerator<Uint8Array, undefined> {
  for (let at = 0; at < bytes.length; at += size) yield await Promise.resolve(bytes.subarray(at, at + size));
}

let created = 0;

/** Uploads a whole file. */
export async function uploadTo(
  chat: Chat,
  caller: Caller,
  bytes: Uint8Array = randomBytes(1_000),
  name = 'notes.bin',
): Promise<FileInfo> {
  created += 1;
  const request = { name, size: bytes.length, clientFileId: `file-${created}`, keepDetails: false };
  const { id } = await chat.files.create(caller, request);
  return chat.files.upload(caller, { fileId: id, offset: 0 }, inChunks(bytes));
}

export async function bytesOf(chunks: AsyncIterable<Uint8Array, unknown>): Promise<Buffer> {
  const all: Uint8Array[] = [];
  for await (const chunk of chunks) all.push(Buffer.from(chunk));
  return Buffer.concat(all);
}

/** For a `FileCollector` in a store without stickers and custom emoji. */
export const nothingKept = { isKept: async () => Promise.resolve(false) };
