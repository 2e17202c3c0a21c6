import { isoTime } from '../../../chat/context/iso-time.js';
import { toAttached } from '../../../chat/tables/attached-file.js';
import { partitions } from '../../../chat/tables/partitions.js';
import type { Row, Table } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import type { BlobStore } from '../../../storage/blobs/blob-store.js';
import { contentOf } from '../../../storage/blobs/read-content.js';
import { decodeKey, type KeyPart } from '../../../storage/kv/key-codec.js';
import type { Entry } from '../../../storage/kv/store.js';
import type { MomentReader } from '../../store-io/moment-reader.js';
import { requireLost } from '../../store-io/require-lost.js';
import type { LineOf } from '../../../export-format/export-line.js';
import { contentBytes, describeFile } from '../../../export-format/file-line.js';

/** Exports all files that were sent, with their content. `contents`: undefined leaves the content out. */
export async function* exportFiles(
  reader: MomentReader,
  contents: Pick<BlobStore, 'read'> | undefined,
): AsyncGenerator<LineOf<'file' | 'content'>> {
  for await (const { id, rows } of files(reader)) {
    const rowsOf = <K extends KeyPart[], T>(table: Table<K, T>): Row<K, T>[] =>
      rows.filter(({ key }) => table.has(key)).map((entry) => table.row(entry));
    const record = rowsOf(tables.file)[0]?.record;
    const uses = rowsOf(tables.fileUse).map(({ parts: [, use] }) => use);
    // It is being uploaded, or was never sent.
    if (record?.state !== 'complete' || uses.length === 0) continue;
    const { size, ownerId, createTime, keepsDetails, reach } = record;
    yield {
      type: 'file',
      ...describeFile(toAttached(id, record)),
      owner_id: ownerId,
      create_time: isoTime(createTime),
      ...(keepsDetails && { keeps_details: true }),
      ...(reach && { reach }),
      conversation_ids: uses,
    };
    const pieces = rowsOf(tables.piece).map((piece) => piece.record);
    if (size > 0) yield* contentLines(id, contents && contentOf(contents, pieces)(0, size));
  }
}

async function* contentLines(
  id: string,
  content: AsyncIterable<Uint8Array> | undefined,
): AsyncGenerator<LineOf<'content'>> {
  const missing = { type: 'content', file_id: id, data: null } as const;
  if (!content) {
    yield missing;
    return;
  }
  try {
    for await (const bytes of content) {
      const block = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
      // A block has two lines. Only the last block of a piece is shorter.
      for (let at = 0; at < block.length; at += contentBytes) {
        const data = block.subarray(at, at + contentBytes).toString('base64');
        yield { type: 'content', file_id: id, data };
      }
    }
  } catch (error) {
    requireLost(error);
    yield missing;
  }
}

/** The rows of each file, file by file. */
async function* files(
  reader: MomentReader,
): AsyncGenerator<{ readonly id: string; readonly rows: readonly Entry[] }> {
  let id: string | undefined;
  let rows: Entry[] = [];
  for await (const entry of reader.entries(partitions.file.all())) {
    const next = String(decodeKey(entry.key)[1]);
    if (id !== undefined && next !== id) {
      yield { id, rows };
      rows = [];
    }
    id = next;
    rows.push(entry);
  }
  if (id !== undefined) yield { id, rows };
}
