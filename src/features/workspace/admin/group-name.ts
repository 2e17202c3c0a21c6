import type { Store } from '../../../storage/kv/store.js';
import { isGroupId } from '../../../chat/context/ids.js';
import type { GroupRecord } from '../../../chat/tables/group-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { readRow } from '../../../chat/store-access/read-rows.js';

/** How administrators see a group named, also in the audit log. */
export function shownName({ handle, title }: Pick<GroupRecord, 'handle' | 'title'>): string {
  return handle === '' ? title : `#${handle}`;
}

/** The same for a conversation's id; '' for one between two people, and a group that does not exist. */
export async function readGroupName(store: Pick<Store, 'read'>, id: string): Promise<string> {
  const group = isGroupId(id) ? await readRow(store, tables.group.at(id)) : undefined;
  return group ? shownName(group.record) : '';
}
