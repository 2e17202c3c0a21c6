// Writes one pack, or a new version of it, in steps. The work can end after any of them, and several nodes can do it at
// the same time (docs/development/design/history.md#writing-a-pack):
//
// 1. A row says that the new file is loose, so that no node deletes it.
// 2. The file is stored on a majority of the nodes.
// 3. One commit makes it the pack and its predecessor loose. It fails if the row of step 1 or the pack has changed.
// 4. The store lets go of the rows, each only if it is still the one in the pack. Until then, they override their copies.
import { chunkBytes, type BlobStore } from '../../storage/blobs/blob-store.js';
import { decodeKey, keyAfter } from '../../storage/kv/key-codec.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Check, Entry, Put, Write } from '../../storage/kv/store.js';
import type { ChatContext } from '../context/chat-context.js';
import type { RowOf } from '../tables/table.js';
import { decodeBlock, encodeBlock, type PackedRow } from './pack-block.js';
import type { PackFiles } from './pack-files.js';
import {
  blockOf,
  endOf,
  firstIn,
  messageSeries,
  numberOf,
  rowKey,
  senderSeries,
  type Series,
} from './pack-keys.js';
import { chunkNames, packTables, sizeOf, type PackRecord } from './pack-tables.js';
import type { SideUpdate } from './side-update.js';

/** Number of rows in a read, and in a commit of step 4. Sends wait for such a commit, so it has to be short. */
const together = 256;
/** Senders first: only messages that are left in the store show that step 4 is unfinished. */
const allSeries = [senderSeries, messageSeries];

/** `store`: without the packed rows. */
export type PackWriterDependencies = Pick<ChatContext, 'store' | 'now' | 'random'> & {
  readonly contents: Pick<BlobStore, 'put' | 'remove'>;
  readonly files: Pick<PackFiles, 'whole' | 'bytes'>;
  /** Called between two steps. It may wait, or end the work by throwing. */
  readonly rest: () => Promise<void>;
};

/** By how much the packs of a conversation have grown. */
export type Growth = { readonly messages: number; readonly bytes: number };

/** The rows that the store has of one series. */
type Found = { readonly series: Series; readonly entries: readonly Entry[] };

/** What a new version of a pack is made from. */
type Base = {
  readonly id: string;
  readonly number: number;
  readonly before: RowOf<typeof packTables.pack> | undefined;
  /** A message in the store. Like `before`, it is gone before the deletion of a conversation ends. */
  readonly witness: Entry | undefined;
  readonly side: SideUpdate | undefined;
};

export class PackWriter {
  constructor(private readonly parts: PackWriterDependencies) {}

  /**
   * Brings a pack up to date with the store, and extends it up to the message `upTo`. Undefined if another node was faster,
   * or the conversation is being deleted. `side`: undefined while the schema has no packed side rows. Throws StoreError or BlobError.
   */
  async write(id: string, number: number, upTo: number, side?: SideUpdate): Promise<Growth | undefined> {
    const { store, files } = this.parts;
    // Read the pack first. If the store lets go of a row after this, the pack has changed too, and step 3 fails.
    const key = packTables.pack.key(id, number);
    const [[row] = [], [index] = []] = (
      await store.read([{ key }, { key: packTables.index.key(id, 'seq', number) }])
    ).results;
    // The schema has risen meanwhile.
    if (index && !side) return undefined;
    const before = row && packTables.pack.row(row);
    const first = firstIn(messageSeries, number);
    const known = before?.record.last ?? first - 1;
    const last = Math.max(known, Math.min(upTo, firstIn(messageSeries, number + 1) - 1));
    const found: Found[] = [];
    for (const series of allSeries)
      found.push({ series, entries: await this.readRows(id, series, number, last) });
    const witness = found.at(-1)?.entries.at(-1);
    if (!witness && !(side && before)) return last === known ? { messages: 0, bytes: 0 } : undefined;
    const { blocks, isChanged } = merge(before ? await files.whole(before.record) : [], found);
    const count = blocks.slice(messageSeries.firstBlock).reduce((sum, rows) => sum + rows.length, 0);
    if (count !== last - first + 1) return undefined;
    let bytes = 0;
    await side?.prepare(files, index, before?.record);
    if (isChanged || side?.isFileChanged) {
      const pack = await this.replace({ id, number, before, witness, side }, last, blocks);
      if (!pack) return undefined;
      bytes = sizeOf(pack) - (before ? sizeOf(before.record) : 0);
    } else if (side?.isIndexChanged) {
      if (!(await side.commit([{ key, revision: row?.revision ?? null }]))) return undefined;
    }
    for (const { entries } of found) await this.release(entries);
    await side?.release();
    return { messages: last - known, bytes };
  }

  /** Deletes a loose file. Its row goes first, because then no pack can ever refer to the file. */
  async discard({ key, value, revision }: Entry): Promise<void> {
    const { store, contents } = this.parts;
    const writes = [{ type: 'delete' as const, key }];
    const { ok } = await store.commit({ reserve: true, checks: [{ key, revision }], writes });
    // What can't be deleted now is found by each node's reconciler.
    if (ok) await contents.remove(chunkNames(String(decodeKey(key)[3]), packTables.loose.decode(value).size));
  }

  private async readRows(id: string, series: Series, number: number, last: number): Promise<Entry[]> {
    const all: Entry[] = [];
    const end = endOf(series, last);
    for (let from = firstIn(series, number); from < end; from += together) {
      const range = {
        start: rowKey(id, series, from),
        end: rowKey(id, series, Math.min(from + together, end)),
      };
      all.push(...((await this.parts.store.read([range])).results[0] ?? []));
      await this.parts.rest();
    }
    return all;
  }

  /** Steps 1 to 3. */
  private async replace(
    base: Base,
    last: number,
    blocks: readonly (readonly PackedRow[])[],
  ): Promise<PackRecord | undefined> {
    const { store, random, rest } = this.parts;
    const { id, number, before, witness, side } = base;
    const { bytes, ends } = await this.encode(blocks, side?.fileBlocks ?? []);
    const fileId = Buffer.from(random(16)).toString('base64url');
    const [key, loose] = [packTables.pack.key(id, number), this.loose(id, fileId, bytes.length)];
    const checks: Check[] = [
      { key, revision: before?.revision ?? null },
      ...(witness ? [{ key: witness.key, revision: witness.revision }] : []),
    ];
    const announced = await store.commit({ reserve: true, checks, writes: [loose] });
    if (!announced.ok) return undefined;
    const pack = { last, fileId, ends, hashes: await this.put(fileId, bytes), restored: false };
    await rest();
    const writes: Write[] = [
      { type: 'put', key, value: packTables.pack.encode(pack) },
      { type: 'delete', key: loose.key },
      ...(before ? [this.loose(id, before.record.fileId, sizeOf(before.record))] : []),
    ];
    const all = [...checks, { key: loose.key, revision: announced.revision }];
    const ok = side
      ? await side.commit(all, writes)
      : (await store.commit({ reserve: true, checks: all, writes })).ok;
    if (ok) return pack;
    await this.discard({ ...loose, revision: announced.revision });
    return undefined;
  }

  /** Decodes each block again, because it will be the only copy of its rows. */
  private async encode(blocks: readonly (readonly PackedRow[])[], sideBlocks: readonly Buffer[]) {
    const parts: Buffer[] = [];
    for (const rows of blocks) {
      const bytes = await encodeBlock(rows);
      const again = await decodeBlock(bytes);
      if (again.length !== rows.length || !rows.every((row, i) => isSame(row, again[i])))
        throw new StoreError('CORRUPT', 'a new pack does not give back what was put into it');
      parts.push(bytes);
      await this.parts.rest();
    }
    parts.push(...sideBlocks);
    let end = 0;
    return { bytes: Buffer.concat(parts), ends: parts.map(({ length }) => (end += length)) };
  }

  /** Returns the hashes. */
  private async put(fileId: string, bytes: Buffer): Promise<Uint8Array> {
    const hashes: Uint8Array[] = [];
    for (const [i, name] of chunkNames(fileId, bytes.length).entries()) {
      const chunk = await this.parts.contents.put(
        name,
        once(bytes.subarray(i * chunkBytes, (i + 1) * chunkBytes)),
      );
      hashes.push(chunk.hashes);
    }
    return Buffer.concat(hashes);
  }

  /** Step 4. Rows that share a commit with one that has changed stay until the next time. */
  private async release(entries: readonly Entry[]): Promise<void> {
    for (let at = 0; at < entries.length; at += together) {
      const some = entries.slice(at, at + together);
      const checks = some.map(({ key, revision }) => ({ key, revision }));
      await this.parts.store.commit({ reserve: true, checks, writes: deletions(some) });
      await this.parts.rest();
    }
  }

  private loose(id: string, fileId: string, size: number): Put {
    const value = packTables.loose.encode({ size, time: this.parts.now() });
    return { type: 'put', key: packTables.loose.key(id, fileId), value };
  }
}

/** The blocks of a pack with the rows of the store in them. */
function merge(packed: readonly (readonly PackedRow[])[], found: readonly Found[]) {
  const blocks = packed.map((rows) => new Map(rows.map((row) => [row.number, row])));
  let isChanged = false;
  for (const { series, entries } of found) {
    for (const { key, value, revision } of entries) {
      const row = { number: numberOf(key), revision, value };
      const index = blockOf(series, row.number);
      while (blocks.length <= index) blocks.push(new Map());
      isChanged ||= !isSame(row, blocks[index]?.get(row.number));
      blocks[index]?.set(row.number, row);
    }
  }
  return { blocks: blocks.map((rows) => [...rows.values()].sort((a, b) => a.number - b.number)), isChanged };
}

function isSame(row: PackedRow, other: PackedRow | undefined): boolean {
  return (
    row.number === other?.number &&
    row.revision === other.revision &&
    Buffer.compare(row.value, other.value) === 0
  );
}

/** One range if the rows have no gaps. In a gap, a row may have appeared that the pack does not have. */
function deletions(entries: readonly Entry[]): readonly Write[] {
  const [first, last] = [entries[0]?.key, entries.at(-1)?.key];
  if (first && last && numberOf(last) - numberOf(first) === entries.length - 1)
    return [{ type: 'deleteRange', start: first, end: keyAfter(last) }];
  return entries.map(({ key }) => ({ type: 'delete', key }));
}

async function* once(bytes: Uint8Array): AsyncGenerator<Uint8Array, undefined> {
  yield await Promise.resolve(bytes);
}
