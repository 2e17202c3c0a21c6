import type { Core } from '../../../chat/chat-host.js';
import { isGroupId } from '../../../chat/context/ids.js';
import type { Caller, Page } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { Pagination } from '../../../chat/pagination/pagination.js';
import { transactAs } from '../../../chat/people/account-lookup.js';
import { read } from '../../../chat/store-access/read-rows.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { encryptionLimits, isEncrypted, maxOpaqueBytes } from '../../../model/content/encryption.js';
import { requireKeyProof } from './account-keys.js';
import { bytesOf } from './inboxes.js';
import { encryptionReasons } from './reasons.js';
import { encryptionTables } from './tables.js';
import { checkBatch, checkName, checkOpaque } from './validation.js';

const { backupKey, backupUsage } = encryptionTables;

const pageSize = 200;
/** Each identity can have a copy of a key. If one has more, all keys are listed, so that no copy can hide another. */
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
      checkOpaque(data, maxOpaqueBytes.key);
    }
    if (new Set(keys.map((one) => `${one.conversationId} ${one.keyId}`)).size < keys.length)
      throw new ChatError('ENCRYPTION_INVALID');
    const { store } = this.core.context;
    // A device can upload a key late. Nothing would delete it once its conversation is gone.
    const heads = await read(
      store,
      keys.map(({ conversationId }) => tables.groupHead.at(conversationId)),
    );
    const wanted = keys.filter((_, i) => heads[i] !== undefined && !heads[i].record.closed);
    await transactAs(store, accountId, async (tx) => {
      const { id } = await requireKeyProof(tx, accountId, keyProof);
      const placeOf = ({ conversationId, keyId }: BackupKey) =>
        backupKey.at(accountId, conversationId, keyId, id);
      const [stored, usage] = await tx.read([wanted.map(placeOf), backupUsage.range(accountId)]);
      const added = new Map<string, number>();
      for (const [i, key] of wanted.entries()) {
        const { conversationId, firstIndex, data } = key;
        const before = stored[i]?.record;
        if (before && before.firstIndex <= firstIndex) continue;
        tx.put(placeOf(key), { firstIndex, data });
        const growth = bytesOf([{ content: data }]) - (before ? bytesOf([{ content: before.data }]) : 0);
        if (growth > 0) added.set(conversationId, (added.get(conversationId) ?? 0) + growth);
      }
      // Each identity has its own limit, so that somebody with the password can't use up the real owner's.
      const own = usage.filter(({ parts }) => parts[2] === id);
      let total = own.reduce((sum, { record }) => sum + record.bytes, 0);
      for (const [conversationId, bytes] of added) {
        total += bytes;
        if (total > encryptionLimits.backupBytes)
          throw new ChatError(encryptionReasons.ENCRYPTION_BACKUP_FULL);
        const place = backupUsage.at(accountId, conversationId, id);
        const row = own.find(({ parts }) => parts[1] === conversationId);
        tx.check(place, row);
        tx.put(place, { bytes: (row?.record.bytes ?? 0) + bytes });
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
    if (keyIds.length > 0 && pageToken === '') {
      const copies = await read(
        store,
        keyIds.map((keyId) => backupKey.range(accountId, id, keyId).first(copiesPerKey + 1)),
      );
      if (copies.every(({ length }) => length <= copiesPerKey))
        return { items: copies.flat().map(toKey), nextPageToken: '' };
    }
    const pagination = new Pagination(['key backup', accountId, id], { pageSize, pageToken }, [
      'text',
      'text',
    ]);
    const last = pagination.position && backupKey.at(accountId, id, ...pagination.position);
    const [rows] = await read(store, [
      backupKey
        .range(accountId, id)
        .after(last)
        .first(pageSize + 1),
    ]);
    return pagination.page(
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
