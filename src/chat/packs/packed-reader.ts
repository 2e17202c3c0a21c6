import { limits } from '../../storage/kv/limits.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Entry, ReadOptions, ReadRequest, Snapshot, Store } from '../../storage/kv/store.js';
import { readAll } from '../store-access/read-all.js';
import type { PackFiles } from './pack-files.js';
import { blockOf, endOf, messageSeries, numberOf, packOf, rowKey, rowsOf, type Rows } from './pack-keys.js';
import type { Mark } from './pack-mark.js';
import { packTables } from './pack-tables.js';
import { SideReader } from './side-reader.js';
import { UploadReader } from './upload-reader.js';

/** How often a read begins again because a pack was written in the middle of it. */
const attempts = 20;
/** No conversation gets this long. Readers name such numbers to find the end of one. */
const beyondAll = 2 ** 48;

/** A request for rows that packs may have. `at`: its index. `limit`: the most entries that it may get. */
type Wanted = Rows & { readonly at: number; readonly limit: number; readonly isRange: boolean };

/** The row of each pack that was looked for, by `nameOf`; undefined: there is no such pack. */
type Packs = Map<string, Entry | undefined>;

/**
 * Answers reads as if packed rows were still in the store, with the revisions that they had there. A row in the store
 * overrides its copy in a pack. Ranges that span more than one kind, such as a whole conversation, show only the store.
 */
export class PackedReader implements Pick<Store, 'read'> {
  /** The store with its packed side rows. */
  readonly side: SideReader;

  /** `onMark`: called with each mark that is read. */
  constructor(
    store: Pick<Store, 'read'>,
    private readonly files: Pick<PackFiles, 'block' | 'blockBytes'>,
    onMark?: (id: string, mark: Mark) => void,
  ) {
    this.side = new SideReader(new UploadReader(store), files, onMark);
  }

  async read(requests: readonly ReadRequest[], options?: ReadOptions): Promise<Snapshot> {
    const wanted = wantedBy(requests);
    if (wanted.length === 0) return this.side.read(requests, options);
    for (let i = 0; i < attempts; i += 1) {
      // After the first attempt, read the current state: an older one may predate the pack again.
      const snapshot = await this.attempt(requests, wanted, i === 0 ? options : withoutAge(options));
      if (snapshot) return snapshot;
    }
    throw new StoreError(
      'UNAVAILABLE',
      'packed messages were rewritten again and again while they were read',
    );
  }

  /** Undefined if a pack is newer than the snapshot. */
  private async attempt(
    requests: readonly ReadRequest[],
    wanted: readonly Wanted[],
    options: ReadOptions | undefined,
  ): Promise<Snapshot | undefined> {
    // A page of messages asks for its packs at once. Single rows are nearly always in the store, and ask only if not.
    const pages = wanted.filter(({ isRange, series }) => isRange && series === messageSeries);
    const along = [...packRequests(pages)].slice(0, Math.max(0, limits.readRequests - requests.length));
    const { revision, results: all } = await this.side.read(
      [...requests, ...along.map(([, request]) => request)],
      options,
    );
    const results = all.slice(0, requests.length);
    const incomplete = wanted.filter((one) => !isComplete(one, results[one.at] ?? []));
    if (incomplete.length === 0) return { revision, results };
    const packs: Packs = new Map(along.map(([name], i) => [name, all[requests.length + i]?.[0]]));
    const later = [...packRequests(incomplete)].filter(([name]) => !packs.has(name));
    const found = await readAll(
      this.side,
      later.map(([, request]) => request),
      { ...options, atLeast: revision },
    );
    for (const [i, [name]] of later.entries()) packs.set(name, found[i]?.[0]);
    // A row that was last written before the snapshot was the same in it.
    if (found.some(([row]) => row && row.revision > revision)) return undefined;
    await Promise.all(
      incomplete.map(async (one) => {
        results[one.at] = await this.complete(one, results[one.at] ?? [], packs);
      }),
    );
    return { revision, results };
  }

  /** Adds the rows that only packs have. */
  private async complete(wanted: Wanted, stored: readonly Entry[], packs: Packs): Promise<readonly Entry[]> {
    const { id, series, from, to, limit } = wanted;
    const inStore = new Set(stored.map(({ key }) => numberOf(key)));
    const packed: Entry[] = [];
    for (let at = from; at < to; at += series.perBlock - ((at - series.first) % series.perBlock)) {
      const row = packs.get(nameOf(id, packOf(series, at)));
      const pack = row && packTables.pack.decode(row.value);
      if (!pack || at >= endOf(series, pack.last)) continue;
      for (const { number, revision, value } of await this.files.block(pack, blockOf(series, at))) {
        if (number >= from && number < to && !inStore.has(number))
          packed.push({ key: rowKey(id, series, number), value, revision });
      }
    }
    if (packed.length === 0 || stored.length === 0) return packed.length === 0 ? stored : packed;
    return [...packed, ...stored].sort((a, b) => Buffer.compare(a.key, b.key)).slice(0, limit);
  }
}

function wantedBy(requests: readonly ReadRequest[]): readonly Wanted[] {
  const wanted: Wanted[] = [];
  for (const [at, request] of requests.entries()) {
    const rows = rowsOf(request);
    if (!rows || rows.from >= Math.min(rows.to, beyondAll)) continue;
    const isRange = !('key' in request);
    if (isRange && request.reverse) throw new StoreError('INVALID', 'packed rows cannot be read in reverse');
    const limit = isRange ? Math.min(request.limit ?? limits.readEntries, limits.readEntries) : 1;
    // Numbers have no gaps, so the limit says where the answer ends.
    wanted.push({ ...rows, to: Math.min(rows.to, rows.from + limit), at, limit, isRange });
  }
  return wanted;
}

function isComplete({ from, to }: Rows, entries: readonly Entry[]): boolean {
  const last = entries[to - from - 1];
  return last !== undefined && numberOf(last.key) === to - 1;
}

function packRequests(wanted: readonly Rows[]): ReadonlyMap<string, ReadRequest> {
  const requests = new Map<string, ReadRequest>();
  for (const { id, series, from, to } of wanted) {
    for (let pack = packOf(series, from); pack <= packOf(series, to - 1); pack += 1)
      requests.set(nameOf(id, pack), { key: packTables.pack.key(id, pack) });
  }
  return requests;
}

function nameOf(id: string, pack: number): string {
  return `${id} ${pack}`;
}

function withoutAge(options: ReadOptions | undefined): ReadOptions | undefined {
  return options?.signal && { signal: options.signal };
}
