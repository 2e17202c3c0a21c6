import { keyAfter } from '../../storage/kv/key-codec.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Store } from '../../storage/kv/store.js';
import { UnreadablePack } from '../errors/unreadable-pack.js';
import { readRange } from '../store-access/read-all.js';
import { tables } from '../tables/tables.js';
import { PackFence } from './pack-fence.js';
import type { PackFiles } from './pack-files.js';
import { firstIn, messageSeries, numberOf, packOf, packSize, type Axis } from './pack-keys.js';
import { emptyMark, indexName, readMark } from './pack-mark.js';
import { packTables } from './pack-tables.js';
import type { SideRange } from './side-keys.js';
import { collectSideRows, lastOldTurn, scanSideRows } from './side-scan.js';
import { SideUpdate, type SideChanges } from './side-update.js';
import { SideCache, SideView, StaleSnapshot } from './side-view.js';
import { decodeRanges } from './tombstones.js';

/** The watermark rises by at most this much before a scan. Each scan visits every member's rows, so it serves many packs. */
const stride = 16 * packSize;

export type ConversationPackerDependencies = {
  /** Without the packed rows. */
  readonly store: Store;
  readonly files: Pick<PackFiles, 'bytes' | 'blockBytes'>;
  /** As `PackWriter.write`. Returns whether it has succeeded. */
  readonly write: (number: number, side: SideUpdate) => Promise<boolean>;
  /** Called between two steps. It may wait, or end the work by throwing. */
  readonly rest: () => Promise<void>;
};

/** One visit to a conversation: decides which of its packs to write. Methods throw StoreError or BlobError. */
export class ConversationPacker {
  private isDone = true;
  /** An unreadable pack must not hold up the others. */
  private failure: UnreadablePack | undefined;

  constructor(
    private readonly dependencies: ConversationPackerDependencies,
    private readonly id: string,
    /** Number of the last message that is in a pack, and of the last one that belongs into one. */
    private readonly packed: number,
    private readonly upTo: number,
  ) {}

  /** Whether there is anything to do. Writes nothing. */
  async isDue(): Promise<boolean> {
    const { id, packed } = this;
    const { store, rest } = this.dependencies;
    if (this.upTo > packed || (await this.firstInStore(1, packed)) !== undefined) return true;
    if (this.upTo === 0) return false;
    const mark = (await readMark(store, id))?.record ?? emptyMark;
    if (mark.cleared.length > 0) return true;
    for (const axis of ['seq', 'turn'] as const) {
      const to = axis === 'seq' ? packed : await lastOldTurn(store, id, mark.turn, packed);
      for await (const rows of scanSideRows(store, id, { axis, from: 1, to })) {
        if (rows.length > 0) return true;
        await rest();
      }
    }
    return false;
  }

  /** Returns false if a pack could not be written because something has changed meanwhile. */
  async run(): Promise<boolean> {
    const isComplete = await this.packAll();
    if (this.failure) throw this.failure;
    return isComplete && this.isDone;
  }

  private async packAll(): Promise<boolean> {
    const { id, upTo } = this;
    const { store } = this.dependencies;
    const fence = await PackFence.take(store, id);
    if (!fence) return false;
    const mark = (await readMark(store, id))?.record ?? emptyMark;
    return (
      (await this.packAxis(fence, 'seq', Math.min(mark.seq, this.packed), upTo)) &&
      (await this.packAxis(fence, 'turn', mark.turn, await lastOldTurn(store, id, mark.turn, upTo))) &&
      (await this.foldRangeTombstones(fence))
    );
  }

  /** Packs the rows with anchors up to `last`. Up to `known`, the store has only those that have changed. */
  private async packAxis(fence: PackFence, axis: Axis, known: number, last: number): Promise<boolean> {
    const { store, rest } = this.dependencies;
    for (let from = 1; from <= last;) {
      const base = Math.floor(Math.max(from, known) / packSize) * packSize;
      const window = { axis, from, to: Math.min(last, base + stride) };
      if (!(await fence.raise({ [axis]: window.to }))) return false;
      const found = await collectSideRows(store, this.id, window, rest);
      const cleared = decodeRanges(await readRange(store, packTables.rangeTombstone.range(this.id)));
      const numbers = [...found.keys(), ...(axis === 'seq' ? await this.dueByMessages(from, window.to) : [])];
      const changesOf = (number: number) => ({ fence, axis, number, rows: found.get(number) ?? [], cleared });
      if (!(await this.writePacks(numbers, changesOf))) return false;
      from = window.to + 1;
    }
    return !fence.isLost;
  }

  /** Returns false if the visit has to end. */
  private async writePacks(
    numbers: readonly number[],
    changesOf: (number: number) => SideChanges,
  ): Promise<boolean> {
    for (const number of [...new Set(numbers)].sort((a, b) => a - b)) {
      const changes = changesOf(number);
      if (await this.write(number, changes)) continue;
      this.isDone = false;
      // Packs have no gaps.
      const grows = this.upTo > this.packed && number >= packOf(messageSeries, this.packed + 1);
      if (grows || changes.fence.isLost) return false;
    }
    return true;
  }

  private async write(number: number, changes: SideChanges): Promise<boolean> {
    const { write, rest } = this.dependencies;
    const side = new SideUpdate(changes, rest);
    try {
      return await (changes.axis === 'turn' ? this.writeTurns(number, side) : write(number, side));
    } catch (error) {
      if (!(error instanceof UnreadablePack)) throw error;
      this.failure ??= error;
      return false;
    }
  }

  /** A pack of turns has no file: at most 2,048 short rows always fit into its index. */
  private async writeTurns(number: number, side: SideUpdate): Promise<boolean> {
    const { store, files } = this.dependencies;
    const [[index] = []] = (await store.read([{ key: packTables.index.key(this.id, 'turn', number) }]))
      .results;
    await side.prepare(files, index);
    if (side.isFileChanged) throw new StoreError('CORRUPT', 'the stored activities of threads are too long');
    if (side.isIndexChanged && !(await side.commit())) return false;
    await side.release();
    return true;
  }

  /** Removes their rows from all packs, and then the tombstones themselves. */
  private async foldRangeTombstones(fence: PackFence): Promise<boolean> {
    const { id } = this;
    const all = packTables.rangeTombstone.range(id);
    const rows = await readRange(this.dependencies.store, all);
    const last = rows.at(-1);
    if (!last) return true;
    const cleared = decodeRanges(rows);
    const packs = await this.packsWith(cleared);
    let isFolded = packs !== undefined;
    for (const pack of packs ?? [])
      if (fence.isLost || !(await this.write(pack.number, { ...pack, fence, rows: [], cleared })))
        isFolded = false;
    if (!isFolded) return false;
    return fence.commitWithMark(
      [],
      [{ type: 'deleteRange', start: all.start, end: keyAfter(last.key) }],
      (mark) => (mark.lastTombstone === numberOf(last.key) ? { ...mark, cleared: [] } : mark),
    );
  }

  /** The packs that may have rows in these ranges; undefined if the fence is lost. */
  private async packsWith(
    ranges: readonly SideRange[],
  ): Promise<Pick<SideChanges, 'axis' | 'number'>[] | undefined> {
    const { store, files } = this.dependencies;
    const { revision } = await store.read([]);
    const mark = await readMark(store, this.id);
    if (!mark) return undefined;
    const view = new SideView(store, new SideCache(files), this.id, mark, { atLeast: revision });
    const packs = new Map<string, Pick<SideChanges, 'axis' | 'number'>>();
    try {
      for (const range of ranges) {
        const { axis } = range.kind;
        for await (const { number } of view.blocks(range, false))
          packs.set(indexName(axis, number), { axis, number });
      }
    } catch (error) {
      if (error instanceof StaleSnapshot) return undefined;
      throw error;
    }
    return [...packs.values()];
  }

  /** The packs of these messages that grow, have changed messages, or were not released completely. */
  private async dueByMessages(from: number, to: number): Promise<number[]> {
    const numbers: number[] = [];
    const take = (seq: number) => {
      numbers.push(packOf(messageSeries, seq));
      return firstIn(messageSeries, packOf(messageSeries, seq) + 1);
    };
    const last = Math.min(to, this.packed);
    for (let seq = await this.firstInStore(from, last); seq !== undefined;)
      seq = await this.firstInStore(take(seq), last);
    for (let seq = Math.max(from, this.packed + 1); seq <= to;) seq = take(seq);
    return numbers;
  }

  private async firstInStore(from: number, last: number): Promise<number | undefined> {
    if (from > last) return undefined;
    const range = { ...tables.message.between([this.id, from], [this.id, last + 1]), limit: 1 };
    const [[row] = []] = (await this.dependencies.store.read([range])).results;
    return row && numberOf(row.key);
  }
}
