import { limits } from '../../storage/kv/limits.js';
import type { Key, Store } from '../../storage/kv/store.js';
import { read } from '../store-access/read-rows.js';
import { deleteRows } from '../store-access/transaction.js';
import type { RowOf } from '../tables/table.js';
import { tables } from '../tables/tables.js';

/** Number of reactions removed per commit. */
const together = 200;

/**
 * Removes the reactions to deleted messages. There may be any number of them, so this takes several commits.
 * Nobody can see or add reactions to a deleted message.
 */
export async function deleteReactions(store: Store, id: string, seqs: readonly number[]): Promise<void> {
  // All messages share each read: with a round trip for each, a deletion between sites would outlast its call.
  for (let left = seqs; left.length > 0;) {
    const limit = Math.ceil(limits.readEntries / left.length);
    const found = await read(
      store,
      left.map((seq) => tables.reaction.range(id, seq).first(limit)),
    );
    const rows = found.flat();
    for (let at = 0; at < rows.length; at += together) {
      await deleteRows(store, rows.slice(at, at + together).flatMap(withIndexRow));
    }
    left = left.filter((_, i) => found[i]?.length === limit);
  }
}

function withIndexRow(reaction: RowOf<typeof tables.reaction>): readonly { readonly key: Key }[] {
  const [id, seq, emoji, , accountId] = reaction.parts;
  return [reaction, tables.reacted.at(id, accountId, seq, emoji)];
}
