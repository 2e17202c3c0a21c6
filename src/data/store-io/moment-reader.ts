import type { PackFiles } from '../../chat/packs/pack-files.js';
import { PackedReader } from '../../chat/packs/packed-reader.js';
import { UploadReader } from '../../chat/packs/upload-reader.js';
import type { Row, RowRange } from '../../chat/tables/table.js';
import type { RowReader } from '../../export-format/row-reader.js';
import { isWithin, keyAfter, type KeyPart } from '../../storage/kv/key-codec.js';
import type { Moment } from '../../storage/kv/moment.js';
import { StoreError } from '../../storage/kv/store-error.js';
import type { Entry, KeyRange, ReadRequest, Revision, Snapshot } from '../../storage/kv/store.js';
import { withRetries, type Wait } from './retry.js';

/** Entries from one snapshot. */
export type MomentPage = { readonly revision: Revision; readonly entries: readonly Entry[] };

/** Reads the state of a store at one moment, page by page. Packed uploads are read like those in the store. */
export class MomentReader implements RowReader {
  private readonly moment: Pick<Moment, 'read'>;

  constructor(
    moment: Pick<Moment, 'read'>,
    private readonly wait: Wait,
    /** Number of entries per read. */
    readonly pageSize: number,
    /** With these, packed messages are read like those in the store. */
    private readonly packs?: PackFiles,
  ) {
    this.moment = packs ? new PackedReader(moment, packs) : new UploadReader(moment);
  }

  /** A reader for entries that were already read. */
  of({ entries, revision }: MomentPage): MomentReader {
    return new MomentReader(new Excerpt(entries, revision), this.wait, this.pageSize, this.packs);
  }

  async read(requests: readonly ReadRequest[]): Promise<Snapshot> {
    return withRetries(this.wait, () => this.moment.read(requests));
  }

  /** The first page of a range. */
  async page(range: KeyRange, limit = this.pageSize): Promise<MomentPage> {
    const { revision, results } = await this.read([{ ...range, limit }]);
    return { revision, entries: results[0] ?? [] };
  }

  /** All pages of a range that contain entries. */
  async *pages(range: KeyRange, limit = this.pageSize): AsyncGenerator<MomentPage> {
    for (let { start } = range; ;) {
      const page = await this.page({ start, end: range.end }, limit);
      const last = page.entries.at(-1);
      if (!last) return;
      yield page;
      if (page.entries.length < limit) return;
      start = keyAfter(last.key);
    }
  }

  async *entries(range: KeyRange): AsyncGenerator<Entry> {
    for await (const { entries } of this.pages(range)) yield* entries;
  }

  /** All rows of a range. `first`: its first page, if it was already read. */
  async *rows<K extends KeyPart[], T>(
    range: RowRange<K, T>,
    first?: readonly Row<K, T>[],
  ): AsyncGenerator<Row<K, T>> {
    if (first) yield* first;
    if (first && first.length < this.pageSize) return;
    for await (const { entries } of this.pages(range.after(first?.at(-1))))
      for (const entry of entries) yield range.table.row(entry);
  }
}

export function corrupt(message: string): StoreError {
  return new StoreError('CORRUPT', message);
}

/**
 * All entries of a part of a store, read at once. Reading from it needs no further requests and returns one
 * snapshot.
 */
class Excerpt {
  constructor(
    /** Sorted by key. */
    private readonly entries: readonly Entry[],
    private readonly revision: Revision,
  ) {}

  async read(requests: readonly ReadRequest[]): Promise<Snapshot> {
    const results = requests.map((request) => this.answer(request));
    return Promise.resolve({ revision: this.revision, results });
  }

  private answer(request: ReadRequest): Entry[] {
    if ('key' in request) return this.entries.filter(({ key }) => Buffer.compare(key, request.key) === 0);
    const { reverse, limit } = request;
    const found = this.entries.filter(({ key }) => isWithin(key, request));
    if (reverse) found.reverse();
    return found.slice(0, limit);
  }
}
