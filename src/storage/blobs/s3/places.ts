import { BlobError, putCopy, type BlobStore, type FoundChunk, type Chunk } from '../blob-store.js';

/** Two places for files: the disks of the nodes, and a bucket that all nodes can reach. */
export type Places = {
  /** This node's own disk. */
  readonly disk: BlobStore;
  /** The disks of all nodes. On a single server, the same as `disk`. */
  readonly nodes: BlobStore;
  readonly bucket: BlobStore;
  /** Whether this node is the one that looks through the bucket. */
  readonly isMyTurn: () => boolean;
};

/**
 * Reads from the first place that has the chunk. If that fails, the next one continues. Throws MISSING only if every place
 * says so.
 */
export async function* readInTurn(
  places: readonly Pick<BlobStore, 'read'>[],
  chunk: Chunk,
  from: number,
  to: number,
): AsyncGenerator<Uint8Array, undefined> {
  let at = from;
  let failure: unknown;
  for (const place of places) {
    try {
      for await (const bytes of place.read(chunk, at, to)) {
        yield bytes;
        at += bytes.length;
      }
      return;
    } catch (error) {
      if (!(error instanceof BlobError)) throw error;
      if (failure === undefined || isMissing(failure)) failure = error;
    }
  }
  throw failure;
}

export async function copyChunk(chunk: Chunk, from: BlobStore, to: BlobStore): Promise<void> {
  await putCopy(chunk, from.read(chunk, 0, chunk.size), to);
}

/** Deletes in one place even if the other one fails. */
export async function removeFromBoth({ nodes, bucket }: Places, names: readonly string[]): Promise<void> {
  const results = await Promise.allSettled([nodes.remove(names), bucket.remove(names)]);
  for (const result of results) if (result.status === 'rejected') throw result.reason;
}

/** What this node has on its disk. The node whose turn it is adds what is in the bucket. */
export async function* listBoth({ disk, bucket, isMyTurn }: Places): AsyncGenerator<FoundChunk, undefined> {
  yield* disk.list();
  if (!isMyTurn()) return;
  try {
    yield* bucket.list();
  } catch (error) {
    // What is on the disk counts all the same. The next look comes soon enough.
    if (!(error instanceof BlobError)) throw error;
  }
}

export function isMissing(error: unknown): boolean {
  return error instanceof BlobError && error.code === 'MISSING';
}
