import { compareKeys, isWithin, keyAfter } from '../../storage/kv/key-codec.js';
import { limits } from '../../storage/kv/limits.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type {
  Entry,
  Key,
  KeyRange,
  ReadOptions,
  ReadRequest,
  Snapshot,
  Store,
} from '../../storage/kv/store.js';
import { partitions } from '../tables/partitions.js';
import { latin1 } from './side-keys.js';
import { UploadBlock, allBlocks, blockRequest, lastId } from './upload-block.js';

const allFiles = partitions.file.all();
/** The rows of uploads that are in the store itself. */
export const unpackedUploads: KeyRange = { start: allFiles.start, end: allBlocks.start };

/**
 * Answers reads as if the rows of packed uploads were still in the store, and hides their blocks. Those rows can be
 * newer than the other results of the read. A range that reaches beyond the partitions of files shows only the store.
 */
export class UploadReader implements Pick<Store, 'read'> {
  constructor(private readonly store: Pick<Store, 'read'>) {}

  read(requests: readonly ReadRequest[], options?: ReadOptions): Promise<Snapshot> {
    return requests.some(isOfUploads)
      ? this.readUploads(requests, options)
      : this.store.read(requests, options);
  }

  private async readUploads(requests: readonly ReadRequest[], options?: ReadOptions): Promise<Snapshot> {
    const wanted = requests.flatMap((request, at) => (isOfUploads(request) ? wantedBy(request, at) : []));
    const [only] = wanted;
    if (only && only.id === undefined && requests.length === 1) return this.scan(only, only.limit, options);
    const { revision, results: stored } = await this.store.read(requests, options);
    const [results, near] = [[...stored], { ...options, atLeast: revision }];
    // The rows of an upload are either all in the store, or all in a block.
    const unpacked = new Set(wanted.filter(({ at }) => stored[at]?.length).map(({ id }) => id));
    const packed = new Map<string, readonly Entry[]>();
    for (const { at, id, limit, ...range } of wanted) {
      if (id === undefined) results[at] = (await this.scan(range, limit, near)).results.flat();
      else if (!unpacked.has(id)) {
        const all =
          packed.get(id) ?? (await this.scan(partitions.file.of(id), Infinity, near)).results.flat();
        packed.set(id, all);
        results[at] = all.filter(({ key }) => isWithin(key, range)).slice(0, limit);
      }
    }
    return { revision, results };
  }

  /** Reads each block in one snapshot with the store's rows for the same IDs, so that it misses no upload that moves. */
  private async scan(range: KeyRange, limit: number, options: ReadOptions | undefined): Promise<Snapshot> {
    const end = lowest(range.end, unpackedUploads.end);
    const found: Entry[] = [];
    for (let [start, age] = [range.start, options]; ;) {
      const first = partitions.file.idOf(start) ?? '';
      const most = Math.min(limit - found.length, limits.readEntries);
      const { revision, results } = await this.store.read(
        [{ start, end, limit: most }, blockRequest(first)],
        age,
      );
      const [stored = [], [entry] = []] = results;
      const block = new UploadBlock(entry);
      const edge = stored[most - 1];
      const known = { start, end: lowest(end, edge ? keyAfter(edge.key) : end, idsAfter(block.last)) };
      const rows = [...block.entries(first, partitions.file.idOf(known.end) ?? lastId), ...stored];
      const byKey = new Map(
        rows.filter(({ key }) => isWithin(key, known)).map((row) => [latin1(row.key), row]),
      );
      found.push(...[...byKey.values()].sort((a, b) => compareKeys(a.key, b.key)));
      if (found.length >= limit || compareKeys(known.end, end) >= 0)
        return { revision, results: [found.slice(0, limit)] };
      [start, age] = [known.end, { ...options, atLeast: revision }];
    }
  }
}

/** Compares bytes, because every read and commit passes through here. */
export function isOfUploads(rows: { readonly key: Key } | KeyRange): boolean {
  const key = 'key' in rows ? rows.key : rows.start;
  if (key[1] !== allFiles.start[1] || !isWithin(key, unpackedUploads)) return false;
  return 'key' in rows || compareKeys(rows.end, allFiles.end) <= 0;
}

/** `id`: undefined if the request spans several uploads. */
function wantedBy(request: ReadRequest, at: number) {
  if ('key' in request) {
    const { key } = request;
    return { at, id: partitions.file.idOf(key), start: key, end: keyAfter(key), limit: 1 };
  }
  const { start, end, limit = limits.readEntries, reverse } = request;
  if (reverse) throw new StoreError('INVALID', 'packed rows cannot be read in reverse');
  const id = partitions.file.idOf(start);
  return { at, id: id === partitions.file.idOf(end) ? id : undefined, start, end, limit };
}

/** The lowest key of any upload with a higher ID. */
function idsAfter(id: string): Key {
  return partitions.file.of(`${id}\x01`).start;
}

function lowest(...keys: readonly Key[]): Key {
  return keys.reduce((a, b) => (compareKeys(a, b) <= 0 ? a : b));
}
