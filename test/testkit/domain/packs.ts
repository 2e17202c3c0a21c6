import type { Caller, Message } from '../../../src/chat/context/types.js';
import { noPictures } from '../../../src/features/messaging/files/pictures.js';
import { readAllPacks, readPacks } from '../../../src/chat/packs/conversation-packs.js';
import { decodeBlock } from '../../../src/chat/packs/pack-block.js';
import { seriesBlocks } from '../../../src/chat/packs/pack-keys.js';
import { packFileOf } from '../../../src/chat/packs/pack-tables.js';
import type { PacksOptions } from '../../../src/chat/packs/packs.js';
import { decodeSideBlock } from '../../../src/chat/packs/side-block.js';
import { tables } from '../../../src/chat/tables/tables.js';
import type { Chat } from '../../../src/features/create-chat.js';
import {
  BlobError,
  hashOf,
  inBlocks,
  type BlobStore,
  type FoundChunk,
  type Chunk,
} from '../../../src/storage/blobs/blob-store.js';
import type { Store } from '../../../src/storage/kv/store.js';
import { bytesOf, inChunks } from './files.js';
import { groupOf } from './group-requests.js';
import { allPages } from './test-chat.js';

/** Pieces in memory, for tests that write thousands. */
export class MemoryContents implements BlobStore {
  /** Called before each piece is stored. It may wait or throw. */
  beforePut: () => Promise<void> | void = () => undefined;

  constructor(readonly pieces = new Map<string, Buffer>()) {}

  async put(name: string, bytes: AsyncIterable<Uint8Array, unknown>): Promise<Chunk> {
    await this.beforePut();
    const all = await bytesOf(bytes);
    const hashes: Buffer[] = [];
    for await (const block of inBlocks(inChunks(all))) hashes.push(hashOf(block));
    this.pieces.set(name, all);
    return { name, size: all.length, hashes: Buffer.concat(hashes) };
  }

  async *read({ name }: Chunk, from: number, to: number): AsyncGenerator<Uint8Array> {
    const bytes = this.pieces.get(name);
    if (!bytes) throw new BlobError('MISSING', `piece ${name} is missing`);
    yield* inChunks(bytes.subarray(from, to));
  }

  async has({ name }: Chunk): Promise<boolean> {
    return Promise.resolve(this.pieces.has(name));
  }

  async repair(piece: Chunk): Promise<boolean> {
    await bytesOf(this.read(piece, 0, 0));
    return false;
  }

  async remove(names: readonly string[]): Promise<void> {
    for (const name of names) this.pieces.delete(name);
    return Promise.resolve();
  }

  async *list(): AsyncGenerator<FoundChunk> {
    for (const [name, { length: size }] of [...this.pieces]) yield await Promise.resolve({ name, size });
  }

  async room(): Promise<undefined> {
    return Promise.resolve(undefined);
  }
}

/** Contents whose reads can fail or hang. */
export class Bucket extends MemoryContents {
  beforeRead = () => Promise.resolve();

  override async *read(chunk: Chunk, from: number, to: number) {
    await this.beforeRead();
    yield* super.read(chunk, from, to);
  }

  refuse() {
    this.beforeRead = async () => Promise.reject(new BlobError('UNAVAILABLE', 'the bucket is down'));
  }

  /** Returns the function that ends the silence. */
  hang() {
    let resume: () => void = () => undefined;
    const resumed = new Promise<void>((resolve) => (resume = resolve));
    this.beforeRead = async () => resumed;
    return resume;
  }

  repairAll() {
    this.beforeRead = () => Promise.resolve();
  }
}

/** Options of `startChat` for a node that packs when the test says so, and without rests. */
export function packing(contents: BlobStore, packs: PacksOptions = {}) {
  const limits = { file: 1_000_000, person: 1_000_000 };
  return {
    files: { contents, pictures: noPictures, limits, reconciler: { first: 3_600_000 } },
    packs: { keep: 4, gentleness: 0, poll: 3_600_000, ...packs },
  };
}

/** Returns the id of a group whose members read only what is sent after they have joined. */
export async function newGroup(chat: Chat, owner: Caller, usernames: readonly string[]): Promise<string> {
  return (await chat.groups.create(owner, groupOf({ usernames, history: 'sinceJoining' }))).id;
}

let sent = 0;

/** Sends `count` texts at once, from the callers in turn. */
export async function sendMany(
  chat: Chat,
  callers: readonly Caller[],
  conversationId: string,
  count: number,
  textOf = (i: number) => `text ${i}`,
): Promise<void> {
  for (let at = 0; at < count; at += 500) {
    await Promise.all(
      Array.from({ length: Math.min(500, count - at) }, async (_, i) => {
        const caller = callers[(at + i) % callers.length];
        const request = { target: { conversationId }, text: textOf(at + i), knownSeq: undefined };
        if (caller) await chat.messages.send(caller, { ...request, clientMessageId: `many-${(sent += 1)}` });
      }),
    );
  }
}

/** All messages that the caller sees, from the first one on. */
export async function historyOf(chat: Chat, caller: Caller, conversationId: string): Promise<Message[]> {
  const query = { target: { conversationId }, pageSize: 200, beforeSeq: undefined, afterSeq: 0 };
  return allPages((pageToken) => chat.messages.list(caller, { ...query, pageToken }));
}

/** Number of a conversation's messages that are in the store itself. */
export async function inStore(store: Store, id: string): Promise<number> {
  return store.count(tables.message.range(id));
}

/** Everything that the current packs of a conversation contain, decompressed. */
export async function packedText(store: Store, contents: MemoryContents, id: string): Promise<string> {
  const values: Uint8Array[] = [];
  for (const { fileId, ends, last } of (await readPacks(store, id)).packs) {
    const parts = [...contents.pieces].filter(([name]) => name.startsWith(fileId));
    const bytes = Buffer.concat(parts.map(([, part]) => part));
    for (const [i, end] of ends.entries()) {
      const block = bytes.subarray(ends[i - 1] ?? 0, end);
      const rows = i < seriesBlocks(last) ? await decodeBlock(block) : decodeSideBlock(block);
      for (const { value } of rows) values.push(value);
    }
  }
  return Buffer.concat(values).toString('latin1');
}

/** Names of the pieces of packs that are no current pack. */
export async function leftOver(store: Store, contents: MemoryContents): Promise<string[]> {
  const needed = new Set(
    (await readAllPacks(store, new AbortController().signal)).chunks.map(({ name }) => name),
  );
  return [...contents.pieces.keys()].filter((name) => packFileOf(name) !== undefined && !needed.has(name));
}
