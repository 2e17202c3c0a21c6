import type { BlobStore, FoundChunk, Chunk } from '../blob-store.js';
import { copyChunk, isMissing, listBoth, readInTurn, removeFromBoth, type Places } from './places.js';

/**
 * Keeps files on the disks of the nodes. What is still in the bucket is read there, and each node copies it to its own disk.
 * The bucket keeps its chunks until nothing refers to them, so that no file is lost if some nodes still move files there.
 */
export class FromBucket implements BlobStore {
  constructor(private readonly places: Places) {}

  async put(name: string, bytes: AsyncIterable<Uint8Array, unknown>): Promise<Chunk> {
    return this.places.nodes.put(name, bytes);
  }

  read(chunk: Chunk, from: number, to: number): AsyncIterable<Uint8Array, unknown> {
    const { nodes, bucket } = this.places;
    return readInTurn([nodes, bucket], chunk, from, to);
  }

  /** Other nodes look into the bucket by themselves. */
  readForOthers(chunk: Chunk, from: number, to: number): AsyncGenerator<Uint8Array, undefined> {
    return readInTurn([this.places.disk], chunk, from, to);
  }

  async has(chunk: Chunk): Promise<boolean> {
    return this.places.nodes.has(chunk);
  }

  async repair(chunk: Chunk): Promise<boolean> {
    const { disk, nodes, bucket } = this.places;
    try {
      return await nodes.repair(chunk);
    } catch (error) {
      if (!isMissing(error)) throw error;
      await copyChunk(chunk, bucket, disk);
      return true;
    }
  }

  async remove(names: readonly string[]): Promise<void> {
    await removeFromBoth(this.places, names);
  }

  list(): AsyncIterable<FoundChunk, unknown> {
    return listBoth(this.places);
  }

  async room(): Promise<number | undefined> {
    return this.places.nodes.room();
  }

  close(): void {
    this.places.bucket.close?.();
  }
}
