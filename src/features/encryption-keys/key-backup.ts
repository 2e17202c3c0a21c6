import type { Core } from '../../chat/chat-host.js';
import { isGroupId } from '../../chat/context/ids.js';
import type { Caller, Page } from '../../chat/context/types.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import { Paging } from '../../chat/paging/paging.js';
import { transactAs } from '../../chat/people/account-lookup.js';
import { read, readRow } from '../../chat/store-access/read-rows.js';
import type { RowOf } from '../../chat/tables/table.js';
import { tables } from '../../chat/tables/tables.js';
import { isEncrypted } from '../../model/content/encryption.js';
import { requireKeyProof } from './account-keys.js';
import { encryptionTables } from './tables.js';
import { checkBatch, checkName, checkOpaque, maxBytes } from './validation.js';

const { backupKey, identity } = encryptionTables;

const pageSize = 200;
/** Each identity can have a copy of a key. A response has this many, and always the current identity's. */
const copiesPerKey = 5;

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
    const { store } = this.core.context;
    // A device can upload a key late. Nothing would delete it once its conversation is gone.
    const heads = await read(
      store,
      keys.map(({ conversationId }) => tables.groupHead.at(conversationId)),
    );
    const wanted = keys.filter((_, i) => heads[i]?.record.closed !== true);
    await transactAs(store, accountId, async (tx) => {
      const { id } = await requireKeyProof(tx, accountId, keyProof);
      const placeOf = ({ conversationId, keyId }: BackupKey) =>
        backupKey.at(accountId, conversationId, keyId, id);
      const stored = await tx.read(wanted.map(placeOf));
      for (const [i, key] of wanted.entries()) {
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
      const current = (await readRow(store, identity.at(accountId)))?.record.id ?? '';
      const [own, some] = await read(store, [
        keyIds.map((keyId) => backupKey.at(accountId, id, keyId, current)),
        keyIds.map((keyId) => backupKey.range(accountId, id, keyId).first(copiesPerKey)),
      ]);
      const earlier = some.flat().filter(({ parts }) => parts[3] !== current);
      return { items: [...own.filter((row) => row !== undefined), ...earlier].map(toKey), nextPageToken: '' };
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
