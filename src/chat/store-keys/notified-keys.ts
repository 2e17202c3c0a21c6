import { encodeKey, rangeOf } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';

/** The people whose devices may show an urgent message. */
export const notifiedKeys = {
  person: (id: string, seq: number, accountId: string): Key =>
    encodeKey(['s', 'service', 'un', id, seq, accountId]),
  of: (id: string, seq: number): KeyRange => rangeOf(['s', 'service', 'un', id, seq]),
  all: (): KeyRange => rangeOf(['s', 'service', 'un']),
};
