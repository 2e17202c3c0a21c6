import type { Store } from '../../../../storage/kv/store.js';
import type { Time } from '../../../../chat/context/types.js';
import { hasSchema } from '../../../../chat/store-access/schema.js';

/** The version in which to write a record with a refresh token. Version 1 leaves the token's expiry out. */
export async function tokenVersion(
  store: Pick<Store, 'read'>,
  { refreshExpireTime }: { readonly refreshExpireTime: Time },
): Promise<number> {
  return refreshExpireTime > 0 && (await hasSchema(store, 6)) ? 2 : 1;
}
