import { limits } from '../../storage/kv/limits.js';
import type { Commit, Store } from '../../storage/kv/store.js';
import { decodePositions, encodePositions, mergedPlaceOf } from '../message-log/thread-positions.js';
import { readRow, readRowPages } from '../store-access/read-rows.js';
import type { RefOf, RowOf } from '../tables/table.js';
import { tables } from '../tables/tables.js';
import { mergeCommit } from './merge-commit.js';

/** Each row takes a check and a write, as does the merged one. */
const maxRows = limits.commitOperations / 2 - 1;

/** Yields the commits that merge a person's positions in threads. Apply each before asking for the next. */
export async function* positionMerges(store: Pick<Store, 'read'>, accountId: string): AsyncGenerator<Commit> {
  for await (const page of readRowPages(store, tables.position.range(accountId), maxRows)) {
    const blocks: {
      readonly place: RefOf<typeof tables.mergedPositions>;
      readonly rows: RowOf<typeof tables.position>[];
    }[] = [];
    for (const row of page) {
      const place = mergedPlaceOf(...row.parts);
      const last = blocks.at(-1);
      if (last && Buffer.compare(last.place.key, place.key) === 0) last.rows.push(row);
      else blocks.push({ place, rows: [row] });
    }
    for (const { place, rows } of blocks) {
      const merged = await readRow(store, place);
      const value = encodePositions(decodePositions([rows, [merged]]));
      yield mergeCommit(rows, { key: place.key, revision: merged?.revision ?? null }, value);
    }
  }
}
