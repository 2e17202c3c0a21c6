import type { Entry, Put, Write } from '../../storage/kv/store.js';
import type { FileInfo } from '../context/types.js';
import { fileTables, type FileRecord } from './file-tables.js';
import { latestFirst } from './latest-first.js';
import { isStoredKind, withKind, type StoredKind } from './stored-kind.js';

/**
 * A file in the record of a message, so that reading messages needs no further reads: id, name, type, size,
 * width, height, 1 if there are smaller pictures of it, and its kind if its record has one.
 */
export type AttachedFile = readonly [
  id: string,
  name: string,
  type: string,
  size: number,
  width: number,
  height: number,
  preview: 0 | 1,
  kind?: StoredKind,
];

export function isAttachedFile(value: unknown): value is AttachedFile {
  if (!Array.isArray(value) || value.length !== (isStoredKind(value[7]) ? 8 : 7)) return false;
  const [id, name, type, ...numbers] = (value as readonly unknown[]).slice(0, 7);
  const isText = [id, name, type].every((one) => typeof one === 'string');
  return isText && numbers.every((one) => Number.isSafeInteger(one));
}

export function toAttached(
  id: string,
  { name, type, size, width, height, preview, kind }: FileRecord,
): AttachedFile {
  const file = [id, name, type, size, width, height, preview ? 1 : 0] as const;
  return kind ? [...file, kind] : file;
}

export function toFile([id, name, type, size, width, height, preview, kind]: AttachedFile): FileInfo {
  const whole = { storedBytes: size, complete: true };
  return withKind({ id, name, type, size, width, height, hasPreview: preview === 1, ...whole }, kind);
}

/** A file as an account file shows it. */
export function accountFileFields({ id, name, type, size, kind }: FileInfo): object {
  return { id, name, type, size, kind };
}

/** The rows by which the files of a conversation are found. */
export function fileWrites(id: string, seq: number, fileIds: readonly string[]): readonly Put[] {
  const list = fileTables.filesOfMessage.encode({ fileIds });
  return [
    { type: 'put', key: fileTables.filesOfMessage.key(id, latestFirst(seq)), value: list },
    ...fileIds.map((fileId) => ({
      type: 'put' as const,
      key: fileTables.messageOfFile.key(id, fileId, seq),
      value: fileTables.messageOfFile.encode({ seq }),
    })),
  ];
}

/** Removes the rows of a deleted message whose files a legal hold has kept. `row`: the list of its files. */
export function heldFileErasures(id: string, seq: number, row: Entry | undefined): readonly Write[] {
  if (!row) return [];
  const { fileIds } = fileTables.filesOfMessage.decode(row.value);
  return erasures(id, seq, fileIds);
}

/** Removes these rows. The files themselves are deleted later, once no message has them any more. */
export function fileErasures(id: string, seq: number, files: readonly AttachedFile[]): readonly Write[] {
  return files.length === 0
    ? []
    : erasures(
        id,
        seq,
        files.map(([fileId]) => fileId),
      );
}

function erasures(id: string, seq: number, fileIds: readonly string[]): readonly Write[] {
  return [
    { type: 'delete', key: fileTables.filesOfMessage.key(id, latestFirst(seq)) },
    ...fileIds.map((fileId) => ({
      type: 'delete' as const,
      key: fileTables.messageOfFile.key(id, fileId, seq),
    })),
  ];
}
