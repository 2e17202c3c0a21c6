import { openDB, type DBSchema, type IDBPDatabase } from 'idb';
import type { SentKey, SentRecord, SentStorage } from '../../../../src/client/rewind/sent-storage.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import { inTime } from './database.js';
import { seal, unseal, type SealedText } from './sealed-text.js';

type StoredKey = [
  accountId: string,
  generation: number,
  conversationId: string,
  seq: number,
  createTime: number,
];

interface SentSchema extends DBSchema {
  sent: { key: StoredKey; value: SealedText };
}

/** The messages that an account has sent lately from this browser, sealed like its token and shared by all tabs. */
export class DatabaseSent implements SentStorage {
  constructor(private readonly accountId: string) {}

  async keys(): Promise<readonly SentKey[]> {
    const keys = await withDatabase((database) =>
      Promise.all(this.ranges.map((range) => database.getAllKeys('sent', range))),
    );
    return keys.flat().map(([, generation, conversationId, seq, createTime]) => ({
      generation,
      conversationId,
      seq,
      createTime,
    }));
  }

  async get(key: SentKey): Promise<SentRecord | undefined> {
    const sealed = await withDatabase((database) => database.get('sent', this.keyOf(key)));
    try {
      return sealed && (JSON.parse(await unseal(sealed)) as SentRecord);
    } catch {
      return undefined;
    }
  }

  async put(record: SentRecord): Promise<void> {
    const sealed = await seal(JSON.stringify(record));
    await withDatabase((database) => database.put('sent', sealed, this.keyOf(record)));
  }

  async remove(key: SentKey): Promise<void> {
    await withDatabase((database) => database.delete('sent', this.keyOf(key)));
  }

  async clear(): Promise<void> {
    await withDatabase((database) => Promise.all(this.ranges.map((range) => database.delete('sent', range))));
  }

  private get ranges(): readonly IDBKeyRange[] {
    return [this.accountId, this.encryptedOwner].map((owner) => IDBKeyRange.bound([owner], [owner, []]));
  }

  /** The texts of encrypted conversations are stored under this name instead of the account's ID. */
  private get encryptedOwner(): string {
    return `encrypted ${this.accountId}`;
  }

  private keyOf({ generation, conversationId, seq, createTime }: SentKey): StoredKey {
    const owner = isEncrypted(conversationId) ? this.encryptedOwner : this.accountId;
    return [owner, generation, conversationId, seq, createTime];
  }
}

/** Each action has its own connection, because browsers close idle ones. */
async function withDatabase<T>(action: (database: IDBPDatabase<SentSchema>) => Promise<T>): Promise<T> {
  const opening = openDB<SentSchema>('holdfast-sent', 1, {
    upgrade: (created) => void created.createObjectStore('sent'),
  });
  const database = await inTime(opening, (late) => late.close());
  try {
    return await action(database);
  } finally {
    database.close();
  }
}
