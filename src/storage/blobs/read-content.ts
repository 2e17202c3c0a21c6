import type { BlobStore, Chunk } from './blob-store.js';

/** Reads the bytes of a file with from <= position < to. A part is only valid until the next one is requested. */
export type ReadContent = (from: number, to: number) => AsyncIterable<Uint8Array, unknown>;

/** Reads across the chunks of a file. */
export function contentOf(contents: Pick<BlobStore, 'read'>, chunks: readonly Chunk[]): ReadContent {
  return async function* read(from, to) {
    let start = 0;
    for (const chunk of chunks) {
      const end = start + chunk.size;
      if (end > from && start < to)
        yield* contents.read(chunk, Math.max(0, from - start), Math.min(to, end) - start);
      start = end;
    }
  };
}
