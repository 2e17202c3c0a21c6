import { LRUCache } from 'lru-cache';
import { decodeKey } from '../../storage/kv/key-codec.js';
import { mapChanges } from '../../storage/kv/map-changes.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type {
  Change,
  ChangeBatch,
  Check,
  Commit,
  CommitResult,
  KeyRange,
  ReadOptions,
  ReadRequest,
  RequestOptions,
  Revision,
  Snapshot,
  Store,
  Write,
} from '../../storage/kv/store.js';
import type { PackFiles } from './pack-files.js';
import { decodeMark, reachesPacks, type Mark } from './pack-mark.js';
import { packTables, type Watermark } from './pack-tables.js';
import { PackedReader } from './packed-reader.js';
import { sideKindOf, sideRangeOf, type SideRange } from './side-keys.js';
import { encodeRanges, isTombstone, tombstone } from './tombstones.js';
import { commitToUpload, uploadOf } from './upload-commits.js';

/** How often a commit begins again because the packer has changed a row that it checks. */
const attempts = 50;

/** The marks of the conversations in which a commit deletes or checks side rows. */
type Marks = ReadonlyMap<string, Mark | undefined>;

/** A store as if nothing were packed. Ranges that span several kinds of rows read and delete what is really stored. */
export class PackedStore implements Store {
  private readonly reader: PackedReader;
  /** They may be out of date, because each commit checks those that it relies on. */
  private readonly marks = new LRUCache<string, Mark>({ maxSize: 4_096, sizeCalculation: () => 1 });

  constructor(
    private readonly store: Store,
    files: Pick<PackFiles, 'block' | 'blockBytes'>,
  ) {
    this.reader = new PackedReader(store, files, (id, mark) => this.marks.set(id, mark));
  }

  read(requests: readonly ReadRequest[], options?: ReadOptions): Promise<Snapshot> {
    return this.reader.read(requests, options);
  }

  count(range: KeyRange, options?: ReadOptions): Promise<number> {
    const side = sideRangeOf(range);
    return side ? this.reader.side.count(side, this.store, options) : this.store.count(range, options);
  }

  commit(commit: Commit, options?: RequestOptions): Promise<CommitResult> {
    const upload = uploadOf(commit);
    if (upload !== undefined) return commitToUpload(this.store, upload, commit, options);
    const isPlain = !commit.writes.some(deletedBy) && !commit.checks.some(isSideCheck);
    return isPlain ? this.store.commit(commit, options) : this.commitWithMarks(commit, options);
  }

  /** Of a deleted range, the feed has only the rows that were not packed. */
  changes(after: Revision, options?: RequestOptions): AsyncIterable<ChangeBatch> {
    return mapChanges(this.store.changes(after, options), (batch) =>
      batch.changes.some(isOfPacking) ? withoutPacking(batch) : batch,
    );
  }

  close(): Promise<void> {
    return this.store.close();
  }

  private async commitWithMarks(commit: Commit, options: RequestOptions | undefined): Promise<CommitResult> {
    const sideChecks = commit.checks.filter(isSideCheck);
    const others = commit.checks.filter((check) => !isSideCheck(check));
    const ranges = [...commit.writes.map(deletedBy), ...sideChecks.map(sideRangeOf)];
    const ids = [...new Set(ranges.flatMap((range) => range?.id ?? []))];
    const keys = [...ids.map((id) => packTables.mark.key(id)), ...sideChecks.map(({ key }) => key)].map(
      (key) => ({ key }),
    );
    let marks: Marks = new Map(ids.map((id) => [id, this.marks.get(id)]));
    let guards = [...marks].map(([id, mark]): Check => ({
      key: packTables.mark.key(id),
      revision: mark?.revision ?? null,
    }));
    let failure: CommitResult | undefined;
    for (let i = 0; i < attempts; i += 1) {
      if (failure || sideChecks.length > 0) {
        const age = failure?.revision === undefined ? options : { ...options, atLeast: failure.revision };
        const { revision, results } = await this.store.read(keys, age);
        const current = keys.map(({ key }, at) => ({ key, revision: results[at]?.[0]?.revision ?? null }));
        // A checked row may have been written and deleted again, and then the failure was right too.
        if (failure && current.every((check, at) => check.revision === guards[at]?.revision)) return failure;
        guards = current;
        marks = new Map(ids.map((id, at) => [id, decodeMark(results[at]?.[0])]));
        for (const [id, mark] of marks) this.marks.set(id, mark);
        // A packed row stays as it is while neither its key in the store nor the mark changes.
        if (!(await this.holds(sideChecks, { ...options, atLeast: revision }))) return { ok: false };
      }
      const writes = withTombstones(commit.writes, marks);
      const result = await this.store.commit({ ...commit, checks: [...others, ...guards], writes }, options);
      if (result.ok) return result;
      failure = result;
    }
    throw new StoreError('UNAVAILABLE', 'packed rows were rewritten again and again while they were changed');
  }

  private async holds(checks: readonly Check[], options: ReadOptions): Promise<boolean> {
    if (checks.length === 0) return true;
    const { results } = await this.read(
      checks.map(({ key }) => ({ key })),
      options,
    );
    return checks.every(({ revision }, at) => revision === (results[at]?.[0]?.revision ?? null));
  }
}

function isSideCheck({ key }: Check): boolean {
  return sideKindOf(key) !== undefined;
}

function deletedBy(write: Write): SideRange | undefined {
  return write.type === 'put' ? undefined : sideRangeOf(write);
}

/** Adds at most two writes for a conversation. */
function withTombstones(writes: readonly Write[], marks: Marks): Write[] {
  const cleared: SideRange[] = [];
  const all = writes.map((write): Write => {
    const range = deletedBy(write);
    if (!range || !reachesPacks(range, marks.get(range.id)?.record)) return write;
    if (write.type !== 'deleteRange') return { type: 'put', key: write.key, value: tombstone, erase: true };
    cleared.push(range);
    return write;
  });
  for (const [id, mark] of marks) {
    const ranges = cleared.filter((range) => range.id === id);
    if (!mark || ranges.length === 0) continue;
    const lastTombstone = mark.record.lastTombstone + 1;
    const kinds = new Set([...mark.record.cleared, ...ranges.map(({ kind }) => kind.name)]);
    const value = packTables.mark.encode({ ...mark.record, lastTombstone, cleared: [...kinds] });
    all.push(
      { type: 'put', key: packTables.rangeTombstone.key(id, lastTombstone), value: encodeRanges(ranges) },
      { type: 'put', key: packTables.mark.key(id), value },
    );
  }
  return all;
}

function isOfPacking(change: Change): boolean {
  return change.type === 'put' && (isTombstone(change.value) || packTables.fence.has(change.key));
}

/** Other commits can share the packer's revision. Their deletions below the fence's watermark are tombstones. */
function withoutPacking({ revision, changes }: ChangeBatch): ChangeBatch {
  const fences = new Map<unknown, Watermark>();
  for (const change of changes) {
    if (change.type === 'put' && packTables.fence.has(change.key))
      fences.set(decodeKey(change.key)[1], packTables.fence.decode(change.value));
  }
  const shown = changes.flatMap((change): Change | [] => {
    const range = sideRangeOf(change);
    if (!range) return change;
    if (change.type === 'put')
      return isTombstone(change.value) ? { type: 'delete', key: change.key } : change;
    return reachesPacks(range, fences.get(range.id)) ? [] : change;
  });
  return { revision, changes: shown };
}
