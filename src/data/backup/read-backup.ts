import { packTables, sizeOf } from '../../chat/packs/pack-tables.js';
import { tables } from '../../chat/tables/tables.js';
import { newestSchema } from '../../chat/store-access/schema.js';
import type { Key } from '../../storage/kv/store.js';
import { readLines, truncated } from '../store-io/line-reader.js';
import { MissingContent } from '../store-io/missing-content.js';
import { TransferError, damaged } from '../store-io/transfer-error.js';
import { backupParts, kindOf, recordOf, type BackupKind } from './backup-kind.js';
import {
  backupBlock,
  backupEntry,
  backupFormat,
  backupHeader,
  backupLineBytes,
  backupTrailer,
  backupVersion,
  versionWithoutFiles,
  type BackupHeader,
  type BackupTrailer,
} from './backup-line.js';
import { BackupTally } from './backup-tally.js';
import { RevocableRows } from './revocable-rows.js';

/** An entry and its line number, counted from 1. */
export type BackupEntry = {
  readonly key: Key;
  readonly value: Uint8Array;
  readonly kind: BackupKind;
  readonly line: number;
  /**
   * The content that follows a piece or a pack: its blocks, which are valid until the next entry is requested. Undefined if the
   * backup has no content, or it could not be read.
   */
  readonly content?: readonly Uint8Array[];
};

export type CheckedBackup = {
  readonly header: BackupHeader;
  readonly trailer: BackupTrailer;
  readonly missing: MissingContent;
  readonly revocable: RevocableRows['counts'];
};

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const order: readonly unknown[] = backupParts;

/**
 * Yields the entries of a backup. Checks each one and its order, and returns the first and the last line. The
 * file is only proven to be complete at the end. Throws TransferError.
 */
export async function* readBackup(
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<BackupEntry, CheckedBackup> {
  const tally = new BackupTally();
  const missing = new MissingContent();
  const revocable = new RevocableRows();
  let header: BackupHeader | undefined;
  let time = 0;
  let trailer: BackupTrailer | undefined;
  let last: BackupEntry | undefined;
  let number = 0;
  /** The piece whose blocks are being read. */
  let piece: { readonly entry: BackupEntry; readonly size: number; readonly blocks: Buffer[] } | undefined;
  for await (const bytes of readLines(chunks, { lineBytes: backupLineBytes, foreign })) {
    number += 1;
    if (trailer) throw damaged(number, 'comes after the end marker');
    const value = parse(bytes, number);
    if (!header) {
      header = readHeader(value);
      time = Date.parse(header.backup_time);
      tally.add(bytes);
    } else if (piece) {
      tally.add(bytes);
      const block = readBlock(value, number);
      if (block) piece.blocks.push(block);
      else {
        tally.addUnreadable();
        missing.add(piece.entry);
      }
      const { entry, blocks, size } = piece;
      const length = blocks.reduce((sum, one) => sum + one.length, 0);
      if (length > size) throw damaged(number, "has more content than the file's declared size");
      if (block && length < size) continue;
      piece = undefined;
      // It could not be read to its end.
      yield block ? { ...entry, line: number, content: blocks } : { ...entry, line: number };
    } else if (Array.isArray(value)) {
      const entry = readEntry(value, number);
      if (last && !follows(entry, last)) throw damaged(number, 'is out of order');
      last = entry;
      tally.add(bytes, entry);
      revocable.add(entry, time);
      const hasContent = header.version !== versionWithoutFiles && entry.kind.table === tables.piece;
      if (hasContent) piece = { entry, size: tables.piece.decode(entry.value).size, blocks: [] };
      else if (entry.kind.table === packTables.pack)
        piece = { entry, size: sizeOf(packTables.pack.decode(entry.value)), blocks: [] };
      else yield entry;
    } else {
      trailer = readTrailer(value, number, tally.trailer());
    }
  }
  if (!header || !trailer || piece) throw truncated();
  return { header, trailer, missing, revocable: revocable.counts };
}

/** Reads a backup to its end. Throws TransferError if it is damaged or incomplete. */
export async function checkBackup(chunks: AsyncIterable<Uint8Array>): Promise<CheckedBackup> {
  const entries = readBackup(chunks);
  for (;;) {
    const { done, value } = await entries.next();
    if (done) return value;
  }
}

function foreign(): TransferError {
  return new TransferError('FOREIGN', 'is not a Holdfast backup');
}

function parse(bytes: Uint8Array, number: number): unknown {
  try {
    return JSON.parse(utf8.decode(bytes));
  } catch {
    throw number === 1 ? foreign() : damaged(number, 'is not valid JSON');
  }
}

function readHeader(value: unknown): BackupHeader {
  const { format, version, schema } = (value ?? {}) as Record<string, unknown>;
  if (format !== backupFormat) throw foreign();
  const newer =
    (typeof version === 'number' && version > backupVersion) ||
    (typeof schema === 'number' && schema > newestSchema);
  if (newer)
    throw new TransferError(
      'NEWER',
      'was created by a newer version of Holdfast. Use that version or a later one.',
    );
  const parsed = backupHeader.safeParse(value);
  if (!parsed.success) throw damaged(1, 'is not a valid header');
  return parsed.data;
}

function readEntry(value: unknown, line: number): BackupEntry {
  const parsed = backupEntry.safeParse(value);
  if (!parsed.success) throw damaged(line, 'has an invalid format');
  const [key, stored] = parsed.data.map((text) => Buffer.from(text, 'base64'));
  try {
    const kind = key && kindOf(key);
    if (!key || !kind?.part || !stored) throw damaged(line, 'has an unknown key type');
    recordOf(kind, key, stored);
    return { key, value: stored, kind, line };
  } catch (cause) {
    if (cause instanceof TransferError) throw cause;
    throw damaged(line, `cannot be decoded: ${cause instanceof Error ? cause.message : String(cause)}`);
  }
}

/** Undefined if the content could not be read when the backup was made. */
function readBlock(value: unknown, line: number): Buffer | undefined {
  const parsed = backupBlock.safeParse(value);
  if (!parsed.success) throw damaged(line, 'is not a valid block of file content');
  return parsed.data === null ? undefined : Buffer.from(parsed.data, 'base64');
}

/**
 * Whether the entry may follow `before`. Parts and the keys in them are sorted, so this also excludes
 * duplicates.
 */
function follows(entry: BackupEntry, before: BackupEntry): boolean {
  const parts = order.indexOf(entry.kind.part) - order.indexOf(before.kind.part);
  return parts > 0 || (parts === 0 && Buffer.compare(entry.key, before.key) > 0);
}

function readTrailer(value: unknown, number: number, expected: BackupTrailer): BackupTrailer {
  const parsed = backupTrailer.safeParse(value);
  if (!parsed.success) throw damaged(number, 'has an invalid format');
  const { data: trailer } = parsed;
  if (trailer.sha256 !== expected.sha256) {
    throw new TransferError('DAMAGED', 'is damaged: its checksum does not match its content');
  }
  if (JSON.stringify(trailer) !== JSON.stringify(expected)) {
    throw new TransferError(
      'DAMAGED',
      'is damaged: the number of lines does not match the total in its last line',
    );
  }
  return trailer;
}
