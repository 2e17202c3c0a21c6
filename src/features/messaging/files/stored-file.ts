import type { Revision, Store } from '../../../storage/kv/store.js';
import type { FileInfo } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { read, readRows } from '../../../chat/store-access/read-rows.js';
import { tryTransact } from '../../../chat/store-access/transaction.js';
import type { FileRecord, ChunkRecord } from '../../../chat/tables/file-tables.js';
import { partitions } from '../../../chat/tables/partitions.js';
import { tables } from '../../../chat/tables/tables.js';
import { withKind } from '../../../chat/tables/stored-kind.js';
import { fileSize } from '../../../model/file-size.js';
import { limits } from '../../../storage/kv/limits.js';
import { fileReasons } from './reasons.js';

/** A file with its chunks in their order, which were read after the record. */
export type StoredFile = {
  readonly id: string;
  readonly record: FileRecord;
  readonly revision: Revision;
  readonly chunks: readonly ChunkRecord[];
  /** Bytes in all chunks. */
  readonly storedBytes: number;
};

type NewFile = Pick<
  FileRecord,
  'ownerId' | 'name' | 'size' | 'kind' | 'reach' | 'keepsDetails' | 'createTime'
>;

export async function readFile(store: Pick<Store, 'read'>, id: string): Promise<StoredFile | undefined> {
  const [file, first] = await read(store, [tables.file.at(id), tables.piece.range(id)]);
  if (!file) return undefined;
  // A file of 2 GB has 250 chunks, and a few more for each interruption of its upload.
  const rows = first.length < limits.readEntries ? first : await readRows(store, tables.piece.range(id));
  const chunks = rows.map(({ record }) => record);
  const storedBytes = chunks.reduce((sum, { size }) => sum + size, 0);
  return { id, record: file.record, revision: file.revision, chunks, storedBytes };
}

/** Stores a file without content, unless a concurrent request has done so. Its space has to be taken first. */
export async function createFile(store: Store, id: string, file: NewFile): Promise<StoredFile> {
  await tryTransact(store, (tx) => {
    tx.check(tables.file.at(id), undefined);
    tx.put(tables.file.at(id), {
      ...file,
      type: '',
      width: 0,
      height: 0,
      preview: false,
      state: 'open',
      useTime: 0,
    });
  });
  const created = await readFile(store, id);
  if (!created) throw new ChatError('CONTENDED');
  return created;
}

/** Deletes all rows of a file. False if it has changed: somebody is about to send it, or has completed its upload. */
export async function deleteFile(
  store: Store,
  id: string,
  file: Pick<StoredFile, 'revision'>,
): Promise<boolean> {
  const { ok } = await tryTransact(store, (tx) => {
    tx.check(tables.file.at(id), file);
    tx.delete(partitions.file.of(id));
    tx.useReserve();
  });
  return ok;
}

/** Throws FILE_TOO_LARGE. */
export function checkFileSize(size: number, most: number): void {
  if (size > most) throw new ChatError(fileReasons.FILE_TOO_LARGE, { about: `More than ${fileSize(most)}` });
}

export function fileView({ id, record, storedBytes }: Omit<StoredFile, 'revision' | 'chunks'>): FileInfo {
  const { name, type, size, width, height, preview: hasPreview, state } = record;
  const complete = state === 'complete';
  return withKind({ id, name, type, size, width, height, hasPreview, storedBytes, complete }, record.kind);
}
