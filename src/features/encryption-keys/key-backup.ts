import type { Core } from '../../chat/chat-host.js';
import { isGroupId } from '../../chat/context/ids.js';
import type { Caller, Page } from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { Paging } from '../../chat/paging/paging.js';
import { transactAs } from '../../chat/people/account-lookup.js';
import { read } from '../../chat/store-access/read-rows.js';
import type { RowOf } from '../../chat/tables/table.js';
import { isEncrypted } from '../../model/content/encryption.js';
import { requireKeyProof } from './account-keys.js';
import { encryptionTables } from './tables.js';
import { checkBatch, checkName, checkOpaque, maxBytes } from './validation.js';

const { backupKey } = encryptionTables;

const pageSize = 200;

export type BackupKey = {
  readonly conversationId: string;
  readonly keyId: string;
  readonly firstIndex: number;
  readonly data: string;
  readonly identityId: string;
};

/** Each person's message keys, encrypted with a key that only their devices have. */
export class KeyBackup {
  constructor(private readonly core: Pick<Core, 'context'>) {}

  async put({ accountId }: Caller, keyProof: string, keys: readonly BackupKey[]): Promise<void> {
    checkBatch(keys);
    for (const { conversationId, keyId, data } of keys) {
      checkConversation(conversationId);
      checkName(keyId);
      checkOpaque(data, maxBytes.key);
    }
    if (new Set(keys.map((one) => `${one.conversationId} ${one.keyId}`)).size < keys.length)
      throw new ChatError('ENCRYPTION_INVALID');
    await transactAs(this.core.context.store, accountId, async (tx) => {
      const { id } = await requireKeyProof(tx, accountId, keyProof);
      const placeOf = ({ conversationId, keyId }: BackupKey) =>
        backupKey.at(accountId, conversationId, keyId, id);
      const stored = await tx.read(keys.map(placeOf));
      for (const [i, key] of keys.entries()) {
        const { firstIndex, data } = key;
        if (firstIndex < (stored[i]?.record.firstIndex ?? Infinity))
          tx.put(placeOf(key), { firstIndex, data });
      }
    });
  }

  async list(
    { accountId }: Caller,
    request: {
      readonly conversationId: string;
      readonly keyIds: readonly string[];
      readonly pageToken: string;
    },
  ): Promise<Page<BackupKey>> {
    const { store } = this.core.context;
    const { conversationId: id, keyIds, pageToken } = request;
    checkConversation(id);
    checkBatch(keyIds);
    for (const keyId of keyIds) checkName(keyId);
    if (keyIds.length > 0) {
      const ranges = keyIds.map((keyId) => backupKey.range(accountId, id, keyId).first(5));
      return { items: (await read(store, ranges)).flat().map(toKey), nextPageToken: '' };
    }
    const paging = new Paging(['key backup', accountId, id], { pageSize, pageToken }, ['text', 'text']);
    const last = paging.position && backupKey.at(accountId, id, ...paging.position);
    const [rows] = await read(store, [
      backupKey
        .range(accountId, id)
        .after(last)
        .first(pageSize + 1),
    ]);
    return paging.page(
      rows.map(toKey),
      ({ keyId, identityId }) => [keyId, identityId],
      (some) => some,
    );
  }
}

function checkConversation(id: string): void {
  if (!isEncrypted(id) || !isGroupId(id)) throw new ChatError('ENCRYPTION_INVALID');
}

function toKey({ parts: [, conversationId, keyId, identityId], record }: RowOf<typeof backupKey>): BackupKey {
  return { conversationId, keyId, identityId, ...record };
}
