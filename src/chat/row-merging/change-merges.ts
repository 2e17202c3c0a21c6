import { limits } from '../../storage/kv/limits.js';
import type { Commit, Store } from '../../storage/kv/store.js';
import {
  changeBlockOf,
  changeBlockSize,
  encodeMergedChanges,
  toChangeEntry,
} from '../message-log/change-entries.js';
import { oldestLogged } from '../message-log/change-log.js';
import { decodeLogEnd, logEndRows } from '../message-log/log-ends.js';
import { read } from '../store-access/read-rows.js';
import { tables } from '../tables/tables.js';
import { mergeCommit } from './merge-commit.js';

/** The latest entries stay single, because further reactions are likely to replace them. */
const unmerged = 64;

/** Yields the commits that merge the older entries of a change log, and delete merged rows that have expired. */
export async function* changeMerges(store: Pick<Store, 'read'>, id: string): AsyncGenerator<Commit> {
  const [about, head] = await read(store, logEndRows(id));
  const last = decodeLogEnd(id, about, head)?.head.deletions ?? 0;
  const [first, end] = [changeBlockOf(oldestLogged(last)), changeBlockOf(last - unmerged)];
  const expired = tables.mergedChanges.between([id, 0], [id, first]);
  if (first > 0 && (await read(store, [expired.first(1)]))[0].length > 0)
    yield {
      reserve: true,
      checks: [],
      writes: [{ type: 'deleteRange', start: expired.start, end: expired.end }],
    };
  for (let block = first; block < end; block += 1) {
    const range = tables.deletion.between([id, block * changeBlockSize], [id, end * changeBlockSize]);
    const [rows] = await read(store, [range.first(changeBlockSize)]);
    const entries = rows.map(toChangeEntry);
    if (!entries[0]) return;
    const found = changeBlockOf(entries[0].number);
    const inBlock = entries.filter(({ number }) => changeBlockOf(number) === found);
    const value = encodeMergedChanges(inBlock);
    // Only deletions of very many scattered messages exceed a value. Their rows expire one by one.
    if (value.length <= limits.valueBytes)
      yield mergeCommit(
        rows.slice(0, inBlock.length),
        { key: tables.mergedChanges.key(id, found), revision: null },
        value,
      );
    block = found;
  }
}
