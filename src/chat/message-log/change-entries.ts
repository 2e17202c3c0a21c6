// The two stored forms of the change log: a row for each entry, and merged rows for the older ones.
import type { Revision } from '../../storage/kv/store.js';
import { changeTables, type ChangeRecord } from '../tables/change-tables.js';
import { fromDeltas, toDeltas } from '../tables/deltas.js';
import type { RowOf } from '../tables/table.js';

/** A merged row covers this many numbers of the log. Part of the format. */
export const changeBlockSize = 128;

/** An entry of the change log. */
export type ChangeEntry = ChangeRecord & { readonly number: number; readonly revision: Revision };

export function changeBlockOf(number: number): number {
  return Math.floor(number / changeBlockSize);
}

export function toChangeEntry({ parts, record, revision }: RowOf<typeof changeTables.deletion>): ChangeEntry {
  return { ...record, number: parts[1], revision };
}

export function encodeMergedChanges(entries: readonly ChangeEntry[]): Uint8Array {
  return changeTables.mergedChanges.encode({
    numbers: toDeltas(entries.map(({ number }) => number)),
    revisions: toDeltas(entries.map(({ revision }) => revision)),
    deleted: entries.map(({ changed, seqs }) => (changed ? null : seqs.length)),
    seqs: toDeltas(entries.flatMap(({ seqs }) => seqs)),
  });
}

export function decodeMergedChanges(row: RowOf<typeof changeTables.mergedChanges>): ChangeEntry[] {
  const { record } = row;
  const [revisions, seqs] = [fromDeltas(record.revisions), fromDeltas(record.seqs)];
  let end = 0;
  return fromDeltas(record.numbers).map((number, i) => {
    const [start, deleted] = [end, record.deleted[i]];
    end += deleted ?? 1;
    // A restored row has the revisions of another store. No entry is newer than its row, which is written only once.
    const revision = Math.min(revisions[i] ?? 0, row.revision);
    return { seqs: seqs.slice(start, end), changed: deleted === null, number, revision };
  });
}
