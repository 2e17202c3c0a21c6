import { randomBytes } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { blockBytes, hashOf, chunkBytes, type BlobStore } from '../blob-store.js';

export type Location = {
  readonly contents: BlobStore;
  /** Replaces what is stored of a chunk, behind the back of `contents`. */
  readonly damage: (name: string, bytes: Uint8Array) => Promise<void>;
};

/** Tests for every adapter of `BlobStore`. `open`: returns one without any chunks. */
export function blobsContract(name: string, open: () => Promise<Location>): void {
  describe(name, () => {
    it('reads any part of what was stored', async () => {
      const { contents } = await open();
      for (const size of [1, blockBytes, 3 * blockBytes + 7]) {
        const bytes = randomBytes(size);
        const chunk = await contents.put(newName(), inChunks(bytes, 100_000));
        expect(chunk.size).toBe(size);
        expect(Buffer.from(chunk.hashes.subarray(0, 32))).toEqual(hashOf(bytes.subarray(0, blockBytes)));
        const middle = Math.floor(size / 2);
        for (const [from, to] of [
          ...[
            [0, size],
            [middle, size],
            [0, middle],
            [middle, middle + 1],
          ],
          ...[
            [size - 1, size],
            [size, size],
            [middle, 2 * size],
            [blockBytes - 1, blockBytes + 1],
          ],
        ] as [number, number][])
          expect((await bytesOf(contents.read(chunk, from, to))).equals(bytes.subarray(from, to))).toBe(true);
      }
    });

    it('stores an empty chunk, and one of the maximum size', async () => {
      const { contents } = await open();
      const empty = await contents.put(newName(), inChunks(new Uint8Array()));
      expect(empty).toMatchObject({ size: 0, hashes: Buffer.alloc(0) });
      expect(await bytesOf(contents.read(empty, 0, 0))).toHaveLength(0);
      const bytes = randomBytes(chunkBytes);
      const chunk = await contents.put(newName(), inChunks(bytes));
      expect((await bytesOf(contents.read(chunk, 0, chunkBytes))).equals(bytes)).toBe(true);
    });

    it('keeps nothing of a chunk whose bytes end with an error', async () => {
      const { contents } = await open();
      async function* interrupted() {
        yield* inChunks(randomBytes(blockBytes + 5));
        throw new Error('the network is gone');
      }
      await expect(contents.put(newName(), interrupted())).rejects.toThrow('the network is gone');
      expect(await all(contents.list())).toEqual([]);
    });

    it('finds and lists what there is, and removes it', async () => {
      const { contents } = await open();
      const names = [newName(), newName(), newName()];
      const chunks = await Promise.all(
        names.map(async (name, i) => contents.put(name, inChunks(randomBytes(i + 1)))),
      );
      const found = await all(contents.list());
      expect(found.map(({ name, size }) => ({ name, size }))).toEqual(
        expect.arrayContaining(chunks.map(({ name, size }) => ({ name, size }))),
      );
      expect(found).toHaveLength(3);
      const [first, second, third] = chunks;
      if (!first || !second || !third) throw new Error('there are three pieces');
      await contents.remove([first.name, newName(), third.name]);
      expect(await Promise.all(chunks.map(async (chunk) => contents.has(chunk)))).toEqual([
        false,
        true,
        false,
      ]);
      expect(await all(contents.list())).toMatchObject([{ name: second.name }]);
      await expect(bytesOf(contents.read(first, 0, 1))).rejects.toMatchObject({ code: 'MISSING' });
    });

    it('never returns a damaged block', async () => {
      const { contents, damage } = await open();
      const bytes = randomBytes(2 * blockBytes);
      const chunk = await contents.put(newName(), inChunks(bytes));
      const wrong = Buffer.from(bytes);
      wrong[blockBytes + 1] = (wrong[blockBytes + 1] ?? 0) + 1;
      await damage(chunk.name, wrong);
      expect((await bytesOf(contents.read(chunk, 0, blockBytes))).equals(bytes.subarray(0, blockBytes))).toBe(
        true,
      );
      await expect(bytesOf(contents.read(chunk, 0, 2 * blockBytes))).rejects.toMatchObject({
        code: 'MISSING',
      });
      await expect(contents.repair(chunk)).rejects.toMatchObject({ code: 'MISSING' });
      await damage(chunk.name, bytes.subarray(0, blockBytes + 1));
      expect(await contents.has(chunk)).toBe(false);
      await expect(bytesOf(contents.read(chunk, 0, 2 * blockBytes))).rejects.toMatchObject({
        code: 'MISSING',
      });
    });

    it('touches nothing but chunks', async () => {
      const { contents } = await open();
      for (const name of ['', '.', '../secret', `${newName()}/../x`]) {
        const chunk = { name, size: 1, hashes: randomBytes(32) };
        await expect(contents.put(name, inChunks(randomBytes(1)))).rejects.toMatchObject({ code: 'MISSING' });
        await expect(bytesOf(contents.read(chunk, 0, 1))).rejects.toMatchObject({ code: 'MISSING' });
        await expect(contents.remove([name])).rejects.toMatchObject({ code: 'MISSING' });
      }
    });
  });
}

/** Of a chunk that nobody has stored. */
export function newName(): string {
  return `${randomBytes(16).toString('base64url')}-${randomBytes(8).toString('base64url')}`;
}

async function* inChunks(bytes: Uint8Array, size = 65_536): AsyncGenerator<Uint8Array, undefined> {
  for (let at = 0; at < bytes.length; at += size) yield await Promise.resolve(bytes.subarray(at, at + size));
}

async function bytesOf(buffers: AsyncIterable<Uint8Array, unknown>): Promise<Buffer> {
  const copies: Buffer[] = [];
  // The next buffer can use the same memory.
  for await (const buffer of buffers) copies.push(Buffer.from(buffer));
  return Buffer.concat(copies);
}

async function all<T>(items: AsyncIterable<T, unknown>): Promise<T[]> {
  const found: T[] = [];
  for await (const item of items) found.push(item);
  return found;
}
