import { encodeKey, rangeOf } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';

/** A person's folders of conversations, in the user's partition. */
export const folderKeys = {
  head: (accountId: string): Key => encodeKey(['u', accountId, 'lh']),
  folder: (accountId: string, folderId: string): Key => encodeKey(['u', accountId, 'lf', folderId]),
  folders: (accountId: string): KeyRange => rangeOf(['u', accountId, 'lf']),
  entry: (accountId: string, folderId: string, conversationId: string): Key =>
    encodeKey(['u', accountId, 'le', folderId, conversationId]),
  entriesOf: (accountId: string, folderId: string): KeyRange => rangeOf(['u', accountId, 'le', folderId]),
  entries: (accountId: string): KeyRange => rangeOf(['u', accountId, 'le']),
};
