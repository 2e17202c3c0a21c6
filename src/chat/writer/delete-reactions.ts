import { decodeKey } from '../../storage/kv/key-codec.js';
import { limits } from '../../storage/kv/limits.js';
import type { Entry, Store, Write } from '../../storage/kv/store.js';
import { tables } from '../tables/tables.js';
import { readAll } from '../store-access/read-all.js';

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
    const found = await readAll(
      store,
      left.map((seq) => ({ ...tables.reaction.range(id, seq), limit })),
    );
    const rows = found.flat();
    for (let at = 0; at < rows.length; at += together) {
      const writes = rows.slice(at, at + together).flatMap((row) => erasures(id, row));
      await store.commit({ reserve: true, checks: [], writes });
    }
    left = left.filter((_, i) => found[i]?.length === limit);
  }
}

function erasures(id: string, { key }: Entry): readonly Write[] {
  const [, , , seq, emoji, , accountId] = decodeKey(key);
  return [
    { type: 'delete', key },
    { type: 'delete', key: tables.reacted.key(id, String(accountId), Number(seq), String(emoji)) },
  ];
}
