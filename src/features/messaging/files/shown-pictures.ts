import { accountOfUse } from '../../../chat/attachments/attachments.js';
import type { Store } from '../../../storage/kv/store.js';
import { isGroupId } from '../../../chat/context/ids.js';
import { foldUsername } from '../../../chat/people/username.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';

/** Whether a file is the picture of a person. */
export async function isPersonsPicture(
  store: Pick<Store, 'read'>,
  accountId: string,
  fileId: string,
): Promise<boolean> {
  const profile = await readRow(store, tables.profile.at(accountId));
  if (!profile) return false;
  const folded = foldUsername(profile.record.username);
  const account = await readRow(store, tables.account.at(folded));
  return account?.record.id === accountId && account.record.picture === fileId;
}

/** Whether a file is the picture of a group. */
export async function isGroupsPicture(
  store: Pick<Store, 'read'>,
  groupId: string,
  fileId: string,
): Promise<boolean> {
  const group = await readRow(store, tables.group.at(groupId));
  return group?.record.picture === fileId;
}

/** The same for either. `user`: as in `Attachments.attachPicture`. */
export async function isPicture(store: Pick<Store, 'read'>, user: string, fileId: string): Promise<boolean> {
  if (isGroupId(user)) return isGroupsPicture(store, user, fileId);
  const accountId = accountOfUse(user);
  return accountId !== undefined && isPersonsPicture(store, accountId, fileId);
}
