import { createHash } from 'node:crypto';

/**
 * A part of a file's content. Its bytes never change, so copies of it need no agreement between nodes: a copy
 * is right if its hashes are.
 */
export type Chunk = {
  /** The id of the file, '-' and 11 more characters. Never used for anything else. */
  readonly name: string;
  readonly size: number;
  /** The SHA-256 of each block, one after the other. */
  readonly hashes: Uint8Array;
};

/** Maximum size of a chunk. An interrupted upload continues after its last chunk. */
export const chunkBytes = 8 * 1_024 * 1_024;
/** What is read and checked at once. The last block of a chunk can be shorter. */
export const blockBytes = 256 * 1_024;
/** Names of chunks. The first group is the id of the file. */
export const chunkName = /^([A-Za-z0-9_-]{22})-[A-Za-z0-9_-]{11}$/;
/** Length of a SHA-256. */
export const hashBytes = 32;

export type BlobErrorCode =
  /** There is no space for further chunks. */
  | 'FULL'
  /** Too few nodes have answered. Nothing was promised, and another attempt may succeed. */
  | 'UNAVAILABLE'
  /** No reachable copy of the chunk is whole. */
  | 'MISSING';

export class BlobError extends Error {
  override readonly name = 'BlobError';

  constructor(
    readonly code: BlobErrorCode,
    message: string,
    options?: { cause?: unknown },
  ) {
    super(message, options);
  }
}

/** A stored chunk, as `list` finds it. */
export type FoundChunk = { readonly name: string; readonly size: number };

/** Stores the content of files, next to the `Store`, which knows what belongs to whom. Throws BlobError. */
export interface BlobStore {
  /**
   * Stores at most `chunkBytes` under a new name. Resolves once they are durable: on the disk of a single
   * server, or on those of a majority of the nodes. An error of `bytes` ends it, and is thrown.
   */
  put(name: string, bytes: AsyncIterable<Uint8Array, unknown>): Promise<Chunk>;
  /**
   * The bytes with from <= position < to. Every block is checked before it is returned, and only valid until the next one is
   * requested: all can use the same memory.
   */
  read(chunk: Chunk, from: number, to: number): AsyncIterable<Uint8Array, unknown>;
  /** Whether this node has a copy of the chunk, without reading all of it. */
  has(chunk: Chunk): Promise<boolean>;
  /**
   * Reads this node's copy of the chunk, and replaces a missing or damaged one. Returns whether it had to.
   * Throws MISSING if there is none to copy from.
   */
  repair(chunk: Chunk): Promise<boolean>;
  /** Deletes chunks that nothing refers to any more. Ignores missing ones. */
  remove(names: readonly string[]): Promise<void>;
  /** All chunks that this node has, in any order. */
  list(): AsyncIterable<FoundChunk>;
  /** Bytes that can still be stored; undefined: unknown. */
  room(): Promise<number | undefined>;
  /** Ends running and later requests to a bucket with UNAVAILABLE, so that a hanging one does not delay a stop. */
  close?(): void;
}

export function hashOf(block: Uint8Array): Buffer {
  return createHash('sha256').update(block).digest();
}

/** The expected hash of the block with this number. */
function hashAt({ hashes }: Chunk, block: number): Uint8Array {
  return hashes.subarray(block * hashBytes, (block + 1) * hashBytes);
}

/** Whether these are the bytes of the block with this number. */
export function isBlock(chunk: Chunk, block: number, bytes: Uint8Array): boolean {
  return hashOf(bytes).equals(hashAt(chunk, block));
}

/**
 * Cuts a stream into blocks. Every one but the last has `blockBytes`. All use the same memory, so a block is only
 * valid until the next one is requested.
 */
export async function* inBlocks(
  bytes: AsyncIterable<Uint8Array, unknown>,
): AsyncGenerator<Buffer, undefined> {
  const block = Buffer.allocUnsafe(blockBytes);
  let length = 0;
  for await (const buffer of bytes) {
    for (let at = 0; at < buffer.length;) {
      const taken = Math.min(buffer.length - at, blockBytes - length);
      block.set(buffer.subarray(at, at + taken), length);
      at += taken;
      length += taken;
      if (length < blockBytes) continue;
      yield block;
      length = 0;
    }
  }
  if (length > 0) yield block.subarray(0, length);
}

/** Stores a copy of a chunk. Throws MISSING if `bytes` are not those of the chunk. */
export async function putCopy(
  chunk: Chunk,
  bytes: AsyncIterable<Uint8Array, unknown>,
  to: Pick<BlobStore, 'put' | 'remove'>,
): Promise<void> {
  const copy = await to.put(chunk.name, bytes);
  if (copy.size === chunk.size && Buffer.from(copy.hashes).equals(chunk.hashes)) return;
  await to.remove([chunk.name]);
  throw new BlobError('MISSING', `the copy of chunk ${chunk.name} is incomplete`);
}
