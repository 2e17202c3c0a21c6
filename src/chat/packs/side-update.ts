import type { Check, Entry, Write } from '../../storage/kv/store.js';
import type { PackFence } from './pack-fence.js';
import type { PackFiles } from './pack-files.js';
import { seriesBlocks, type Axis } from './pack-keys.js';
import { indexName, withRewritten } from './pack-mark.js';
import { packTables, type PackRecord } from './pack-tables.js';
import { sortRows } from './side-block.js';
import { SideIndex, buildIndex, type RowsByKind } from './side-index.js';
import { packOfAnchor, sideKey, sideKinds, type SideRange } from './side-keys.js';
import { maxKindWeight, weightOf, type FoundRow } from './side-scan.js';
import { isCovered, isTombstone } from './tombstones.js';

/** Number of rows that the store lets go of in one commit. Each takes a check and a write, and so does the fence. */
const together = 255;

export type SideChanges = {
  readonly fence: PackFence;
  readonly axis: Axis;
  readonly number: number;
  /** Rows and tombstones of the store, read under the fence and below its watermark. */
  readonly rows: readonly FoundRow[];
  /** The ranges of all range tombstones, read after the rows. */
  readonly cleared: readonly SideRange[];
};

/** The next version of one pack's side rows: `prepare`, then `commit` if anything has changed, then `release`. */
export class SideUpdate {
  /** The blocks that follow the messages in the file. */
  fileBlocks: readonly Buffer[] = [];
  isFileChanged = false;
  private readonly writes: Write[] = [];
  /** The rows of the store that the new version makes unnecessary. */
  private readonly folded: FoundRow[] = [];

  constructor(
    private readonly changes: SideChanges,
    private readonly rest: () => Promise<void>,
  ) {}

  get isIndexChanged(): boolean {
    return this.writes.length > 0;
  }

  /** `index`, `pack`: the current version. Throws StoreError. */
  async prepare(files: Pick<PackFiles, 'bytes'>, index: Entry | undefined, pack?: PackRecord): Promise<void> {
    const { fence, axis, number } = this.changes;
    const first = pack ? seriesBlocks(pack.last) : 0;
    const file = pack && pack.ends.length > first ? await files.bytes(pack) : Buffer.alloc(0);
    const blockBytes = async ({ ends }: PackRecord, at: number) =>
      Promise.resolve(file.subarray(ends[at - 1], ends[at]));
    const all = this.fold(
      index && (await new SideIndex(index.value, pack).allRows({ blockBytes }, this.rest)),
    );
    if (!index && [...all.values()].every((rows) => rows.length === 0)) return;
    const { value, fileBlocks } = await buildIndex(all, this.rest);
    this.fileBlocks = fileBlocks;
    this.isFileChanged = !Buffer.concat(fileBlocks).equals(file.subarray(pack?.ends[first - 1]));
    if (!index || Buffer.compare(value, index.value) !== 0)
      this.writes.push({
        type: 'put',
        key: packTables.index.key(fence.id, axis, number),
        value,
        erase: index !== undefined,
      });
  }

  /** Makes the new version current, together with the writes that do the same for its file. */
  async commit(checks: readonly Check[] = [], writes: readonly Write[] = []): Promise<boolean> {
    const { fence, axis, number } = this.changes;
    return fence.commitWithMark(checks, [...writes, ...this.writes], (mark) =>
      withRewritten(mark, indexName(axis, number)),
    );
  }

  /** Rows that share a commit with one that has changed stay until the next time. */
  async release(): Promise<void> {
    const { fence } = this.changes;
    for (let at = 0; at < this.folded.length && !fence.isLost; at += together) {
      const checks = this.folded
        .slice(at, at + together)
        .map(({ kind, suffix, revision }) => ({ key: sideKey(fence.id, kind, suffix), revision }));
      await fence.commit(
        checks,
        checks.map(({ key }) => ({ type: 'delete', key })),
      );
      await this.rest();
    }
  }

  private fold(packed: RowsByKind | undefined): RowsByKind {
    const { number, rows: found, cleared } = this.changes;
    const near = cleared.filter(
      ({ low, high }) => packOfAnchor(low) <= number && number <= packOfAnchor(high),
    );
    const all: RowsByKind = new Map();
    for (const kind of sideKinds) {
      const ranges = near.filter((range) => range.kind === kind);
      const left = (packed?.get(kind.name) ?? []).filter(({ suffix }) => !isCovered(ranges, suffix));
      const rows = new Map(left.map((row) => [row.suffix, row]));
      const own = found.filter((row) => row.kind === kind);
      for (const { suffix } of own) rows.delete(suffix);
      let weight = [...rows.values()].reduce((sum, row) => sum + weightOf(row), 0);
      for (const row of own) {
        if (!isTombstone(row.value)) {
          // A range tombstone would hide the packed copy, even if the row is newer.
          if (isCovered(ranges, row.suffix) || weight + weightOf(row) > maxKindWeight) continue;
          weight += weightOf(row);
          rows.set(row.suffix, row);
        }
        this.folded.push(row);
      }
      all.set(kind.name, sortRows([...rows.values()]));
    }
    return all;
  }
}
