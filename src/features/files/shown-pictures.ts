import type { Store } from '../../storage/kv/store.js';
import { hasSticker, ownPicture } from '../../chat/attachments/attachments.js';
import { isGroupId } from '../../chat/context/ids.js';
import { foldUsername } from '../../chat/people/username.js';
import { tables } from '../../chat/tables/tables.js';
import { readRecord } from '../../chat/store-access/optimistic.js';
import { emojiUse } from '../../chat/tables/emoji-tables.js';

/** Whether a file is the picture of a person. */
export async function isPersonsPicture(
  store: Pick<Store, 'read'>,
  accountId: string,
  fileId: string,
): Promise<boolean> {
  const profile = await readRecord(store, tables.profile.key(accountId), tables.profile);
  if (!profile) return false;
  const folded = foldUsername(profile.record.username);
  const account = await readRecord(store, tables.account.key(folded), tables.account);
  return account?.record.id === accountId && account.record.picture === fileId;
}

/** Whether a file is the picture of a group. */
export async function isGroupsPicture(
  store: Pick<Store, 'read'>,
  groupId: string,
  fileId: string,
): Promise<boolean> {
  const group = await readRecord(store, tables.group.key(groupId), tables.group);
  return group?.record.picture === fileId;
}

/** Whether a file is the picture of one of the service's emoji. */
export async function isEmojiPicture(store: Pick<Store, 'read'>, fileId: string): Promise<boolean> {
  const { results } = await store.read([{ ...tables.emojiFile.range(fileId), limit: 1 }]);
  return results[0]?.[0] !== undefined;
}

/** The same for any of these, and for a person's stickers. `user`: as in `Attachments.attachPicture`. */
export async function isPicture(store: Pick<Store, 'read'>, user: string, fileId: string): Promise<boolean> {
  if (user === emojiUse) return isEmojiPicture(store, fileId);
  if (isGroupId(user)) return isGroupsPicture(store, user, fileId);
  const accountId = user.slice(1);
  if (user !== ownPicture(accountId)) return false;
  return (await hasSticker(store, accountId, fileId)) || isPersonsPicture(store, accountId, fileId);
}
