import { isGroupId } from '../../../../chat/context/ids.js';
import { readRow } from '../../../../chat/store-access/read-rows.js';
import { tables } from '../../../../chat/tables/tables.js';
import { isEncryptedDirect } from '../../../../model/content/encryption.js';
import type { Store } from '../../../../storage/kv/store.js';

/** The channel's title for a notification. Undefined for a direct conversation, also an encrypted one. */
export async function groupTitle(store: Store, conversationId: string): Promise<string | undefined> {
  if (!isGroupId(conversationId) || isEncryptedDirect(conversationId)) return undefined;
  return (await readRow(store, tables.group.at(conversationId)))?.record.title;
}
