import { keyAfter } from '../../../storage/kv/key-codec.js';
import type { KeyRange } from '../../../storage/kv/store.js';
import { mailTables } from './mail-tables.js';

/** Keys in the partition of notifications. */
export const mailKeys = {
  /** Everything about one account. */
  of: (accountId: string): readonly KeyRange[] =>
    [mailTables.box.key(accountId), mailTables.code.key(accountId)].map((start) => ({
      start,
      end: keyAfter(start),
    })),
};
