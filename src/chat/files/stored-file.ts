import type { BlobStore, Chunk } from '../../storage/blobs/blob-store.js';
import type { Store } from '../../storage/kv/store.js';
import type { FileInfo } from '../context/types.js';
import type { FileRecord, ChunkRecord } from '../records/file-records.js';
import { records } from '../records/records.js';
import { withKind } from '../records/stored-kind.js';
import { storedRecord } from '../store-access/optimistic.js';
import type { Stored } from '../store-access/optimistic.js';
import { readRange } from '../store-access/read-all.js';
import { keys } from '../store-keys/keys.js';
import type { ReadContent } from './pictures.js';

/** A file with its chunks in their order, which were read after the record. */
export type StoredFile = Stored<FileRecord> & {
  readonly id: string;
  readonly chunks: readonly ChunkRecord[];
  /** Bytes in all chunks. */
  readonly storedBytes: number;
};

export async function readFile(store: Pick<Store, 'read'>, id: string): Promise<StoredFile | undefined> {
  const { results } = await store.read([{ key: keys.file(id) }, keys.pieces(id)]);
  const file = storedRecord(results[0]?.[0], records.file);
  if (!file) return undefined;
  const first = results[1] ?? [];
  // A file of 2 GB has 250 chunks, and a few more for each interruption of its upload.
  const rows = first.length < 1_000 ? first : await readRange(store, keys.pieces(id));
  const chunks = rows.map(({ value }) => records.piece.decode(value));
  return { ...file, id, chunks, storedBytes: chunks.reduce((sum, { size }) => sum + size, 0) };
}

export function fileView({ id, record, storedBytes }: Omit<StoredFile, 'revision' | 'chunks'>): FileInfo {
  const { name, type, size, width, height, preview: hasPreview, state } = record;
  const complete = state === 'complete';
  return withKind({ id, name, type, size, width, height, hasPreview, storedBytes, complete }, record.kind);
}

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
