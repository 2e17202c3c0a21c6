import type { Store } from '../../storage/kv/store.js';
import type { FileInfo } from '../../chat/context/types.js';
import type { FileRecord, ChunkRecord } from '../../chat/tables/file-tables.js';
import { tables } from '../../chat/tables/tables.js';
import { withKind } from '../../chat/tables/stored-kind.js';
import { storedRecord } from '../../chat/store-access/optimistic.js';
import type { Stored } from '../../chat/store-access/optimistic.js';
import { readRange } from '../../chat/store-access/read-all.js';

/** A file with its chunks in their order, which were read after the record. */
export type StoredFile = Stored<FileRecord> & {
  readonly id: string;
  readonly chunks: readonly ChunkRecord[];
  /** Bytes in all chunks. */
  readonly storedBytes: number;
};

export async function readFile(store: Pick<Store, 'read'>, id: string): Promise<StoredFile | undefined> {
  const { results } = await store.read([{ key: tables.file.key(id) }, tables.piece.range(id)]);
  const file = storedRecord(results[0]?.[0], tables.file);
  if (!file) return undefined;
  const first = results[1] ?? [];
  // A file of 2 GB has 250 chunks, and a few more for each interruption of its upload.
  const rows = first.length < 1_000 ? first : await readRange(store, tables.piece.range(id));
  const chunks = rows.map(({ value }) => tables.piece.decode(value));
  return { ...file, id, chunks, storedBytes: chunks.reduce((sum, { size }) => sum + size, 0) };
}

export function fileView({ id, record, storedBytes }: Omit<StoredFile, 'revision' | 'chunks'>): FileInfo {
  const { name, type, size, width, height, preview: hasPreview, state } = record;
  const complete = state === 'complete';
  return withKind({ id, name, type, size, width, height, hasPreview, storedBytes, complete }, record.kind);
}
