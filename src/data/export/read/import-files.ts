import { createHash } from 'node:crypto';
import { tables } from '../../../chat/tables/tables.js';
import { blockBytes, hashOf, chunkBytes, type Chunk } from '../../../storage/blobs/blob-store.js';
import type { LineOf } from '../../../export-format/export-line.js';
import type { NewEntry } from '../../../storage/kv/store.js';

/** A piece of a file's content that has to be stored before the rows that refer to it. */
export type ImportedChunk = { readonly name: string; readonly bytes: readonly Buffer[] };

/** Converts the lines about files into rows and pieces. Expects them in their order. */
export class ImportedFiles {
  private file: LineOf<'file'> | undefined;
  private pieces = 0;
  private waiting: Buffer[] = [];
  private size = 0;
  /** Bytes of the file that have come. */
  private done = 0;

  begin(line: LineOf<'file'>): readonly NewEntry[] {
    this.file = line;
    [this.pieces, this.size, this.done, this.waiting] = [0, 0, 0, []];
    const { id, owner_id: ownerId, name, media: type, size, width = 0, height = 0 } = line;
    const createTime = Date.parse(line.create_time);
    const file = tables.file.at(id).with({
      ownerId,
      name,
      type,
      size,
      width,
      height,
      preview: line.preview ?? false,
      state: 'complete',
      keepsDetails: line.keeps_details ?? false,
      ...(line.reach && { reach: line.reach }),
      createTime,
      useTime: createTime,
      kind: line.kind ?? null,
    });
    return [
      file,
      ...line.conversation_ids.map((one) => tables.fileUse.at(id, one).with({ time: createTime })),
    ];
  }

  /** Returns a piece and its row once it is complete. */
  add({ data }: LineOf<'content'>): { readonly piece: ImportedChunk; readonly row: NewEntry } | undefined {
    const { file } = this;
    if (!file || data === null) return undefined;
    const bytes = Buffer.from(data, 'base64');
    this.waiting.push(bytes);
    this.size += bytes.length;
    this.done += bytes.length;
    if (this.size < chunkBytes && this.done < file.size) return undefined;
    const piece = { name: nameOf(file.id, this.pieces), bytes: this.waiting };
    const row = tables.piece.at(file.id, this.pieces).with({ ...described(piece), time: 0 });
    this.pieces += 1;
    [this.size, this.waiting] = [0, []];
    return { piece, row };
  }
}

/** The same in each run, so that an interrupted import can be continued. */
function nameOf(fileId: string, number: number): string {
  const hash = createHash('sha256').update(`${fileId} ${number}`).digest();
  return `${fileId}-${hash.subarray(0, 8).toString('base64url')}`;
}

function described({ name, bytes }: ImportedChunk): Chunk {
  const content = Buffer.concat(bytes);
  const hashes: Buffer[] = [];
  for (let at = 0; at < content.length; at += blockBytes)
    hashes.push(hashOf(content.subarray(at, at + blockBytes)));
  return { name, size: content.length, hashes: Buffer.concat(hashes) };
}
