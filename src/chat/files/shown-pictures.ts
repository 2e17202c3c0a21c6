import type { Store } from '../../storage/kv/store.js';
import { hasSticker, ownPicture } from '../attachments/attachments.js';
import { isGroupId } from '../context/ids.js';
import { foldUsername } from '../people/username.js';
import { records } from '../records/records.js';
import { readRecord } from '../store-access/optimistic.js';
import { emojiKeys, emojiUse } from '../store-keys/emoji-keys.js';
import { keys } from '../store-keys/keys.js';

/** Whether a file is the picture of a person. */
export async function isPersonsPicture(
  store: Pick<Store, 'read'>,
  accountId: string,
  fileId: string,
): Promise<boolean> {
  const profile = await readRecord(store, keys.profile(accountId), records.profile);
  if (!profile) return false;
  const folded = foldUsername(profile.record.username);
  const account = await readRecord(store, keys.account(folded), records.account);
  return account?.record.id === accountId && account.record.picture === fileId;
}

/** Whether a file is the picture of a group. */
export async function isGroupsPicture(
  store: Pick<Store, 'read'>,
  groupId: string,
  fileId: string,
): Promise<boolean> {
  const group = await readRecord(store, keys.group(groupId), records.group);
  return group?.record.picture === fileId;
}

/** Whether a file is the picture of one of the service's emoji. */
export async function isEmojiPicture(store: Pick<Store, 'read'>, fileId: string): Promise<boolean> {
  const { results } = await store.read([{ ...emojiKeys.withFile(fileId), limit: 1 }]);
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
