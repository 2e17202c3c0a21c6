import type { BlobStore, FoundChunk, Chunk } from '../blob-store.js';
import { copyChunk, listBoth, readInTurn, removeFromBoth, type Places } from './places.js';

/**
 * Keeps files in the bucket. What the nodes still have on their disks, from before there was a bucket, is read there, and
 * each node moves its own copies: `repair` deletes a copy once the bucket has the chunk. In the bucket, a chunk stays until
 * nothing refers to it, so no file is lost, whatever other nodes do meanwhile, and whenever this one stops.
 */
export class ToBucket implements BlobStore {
  constructor(private readonly places: Places) {}

  async put(name: string, bytes: AsyncIterable<Uint8Array, unknown>): Promise<Chunk> {
    return this.places.bucket.put(name, bytes);
  }

  read(chunk: Chunk, from: number, to: number): AsyncIterable<Uint8Array, unknown> {
    const { disk, nodes, bucket } = this.places;
    // In the order in which chunks move, so that none is missed.
    return readInTurn([disk, bucket, nodes], chunk, from, to);
  }

  /** For nodes that do not know the bucket yet, because they run with an earlier configuration. */
  readForOthers(chunk: Chunk, from: number, to: number): AsyncGenerator<Uint8Array, undefined> {
    const { disk, bucket } = this.places;
    return readInTurn([disk, bucket], chunk, from, to);
  }

  /** Whether this node has nothing to move. */
  async has(chunk: Chunk): Promise<boolean> {
    return !(await this.places.disk.has(chunk));
  }

  async repair(chunk: Chunk): Promise<boolean> {
    const { disk, nodes, bucket } = this.places;
    if (await this.has(chunk)) return false;
    // Another node may have been faster.
    if (!(await bucket.has(chunk))) await copyChunk(chunk, nodes, bucket);
    await disk.remove([chunk.name]);
    return true;
  }

  async remove(names: readonly string[]): Promise<void> {
    await removeFromBoth(this.places, names);
  }

  list(): AsyncIterable<FoundChunk, unknown> {
    return listBoth(this.places);
  }

  async room(): Promise<number | undefined> {
    return this.places.bucket.room();
  }

  close(): void {
    this.places.bucket.close?.();
  }
}
