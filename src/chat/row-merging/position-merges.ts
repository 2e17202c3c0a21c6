import { decodeKey } from '../../storage/kv/key-codec.js';
import { limits } from '../../storage/kv/limits.js';
import type { Commit, Entry, Store } from '../../storage/kv/store.js';
import { decodePositions, encodePositions, mergedKeyOf } from '../message-log/thread-positions.js';
import { tables } from '../tables/tables.js';
import { readPages } from '../store-access/read-pages.js';
import { mergeCommit } from './merge-commit.js';

/** Each row takes a check and a write, as does the merged one. */
const maxRows = limits.commitOperations / 2 - 1;

/** Yields the commits that merge a person's positions in threads. Apply each before asking for the next. */
export async function* positionMerges(store: Pick<Store, 'read'>, accountId: string): AsyncGenerator<Commit> {
  for await (const { entries } of readPages(store, tables.position.range(accountId), maxRows)) {
    const blocks: { readonly key: Uint8Array; readonly rows: Entry[] }[] = [];
    for (const row of entries) {
      const [, , , id, root] = decodeKey(row.key);
      const key = mergedKeyOf(accountId, String(id), Number(root));
      const last = blocks.at(-1);
      if (last && Buffer.compare(last.key, key) === 0) last.rows.push(row);
      else blocks.push({ key, rows: [row] });
    }
    for (const { key, rows } of blocks) {
      const [merged = []] = (await store.read([{ key }])).results;
      const value = encodePositions(decodePositions([...merged, ...rows]));
      yield mergeCommit(rows, { key, revision: merged[0]?.revision ?? null }, value);
    }
  }
}
