import { openDB, type IDBPDatabase } from 'idb';
import { closeOnDeletion } from '../../../src/client/encryption/close-on-deletion.js';
import { deleteKeys, type DeviceStore } from '../../../src/client/encryption/device-store.js';
import { isClosed } from '../session/storage/database.js';
import { keyDatabases, keysPrefix, supportsEncryption } from './key-databases.js';

const records = 'records';
/** The record with the name of the library's database. */
const databaseRecord = 'database';
/** Milliseconds for which a sign-out waits for work in other tabs. */
const clearTimeout = 3_000;

if (supportsEncryption()) closeOnDeletion(indexedDB, keysPrefix);

/** One account's encryption keys in this browser, shared by all tabs. */
export class BrowserStore implements DeviceStore {
  private readonly name: string;
  private connection: Promise<IDBPDatabase> | undefined;

  constructor(accountId: string) {
    this.name = keysPrefix + accountId;
  }

  async lock(signal: AbortSignal): Promise<() => Promise<void>> {
    return new Promise((resolve, reject) => {
      const hold = async () =>
        new Promise<void>((release) =>
          resolve(async () => {
            release();
            await held;
          }),
        );
      const held: Promise<void> = navigator.locks.request(this.name, { signal }, hold).catch(reject);
    });
  }

  async get(name: string): Promise<string | undefined> {
    return this.use(async (database) => (await database.get(records, name)) as string | undefined);
  }

  async set(name: string, value: string | undefined, { mayBeLost = false } = {}): Promise<void> {
    await this.use(async (database) => {
      const durability = mayBeLost ? 'relaxed' : 'strict';
      const { store, done } = database.transaction(records, 'readwrite', { durability });
      await Promise.all([value === undefined ? store.delete(name) : store.put(value, name), done]);
    });
  }

  async loadDatabase(): Promise<string> {
    const known = await this.get(databaseRecord);
    if (known !== undefined) return known;
    const name = `${this.name}/${crypto.randomUUID()}`;
    await this.set(databaseRecord, name);
    return name;
  }

  /** The library's transactions don't wait for the disk. A strict one in the same database flushes them too. */
  async saveDatabase(): Promise<void> {
    const name = await this.get(databaseRecord);
    if (name === undefined) return;
    const database = await openDB(`${name}::matrix-sdk-crypto`);
    try {
      const { store, done } = database.transaction('core', 'readwrite', { durability: 'strict' });
      await Promise.all([store.put(Date.now(), 'holdfast-flush'), done]);
    } finally {
      database.close();
    }
  }

  /** A frozen tab can delay the deletion, so nothing waits for it, and the next database gets a new name. */
  async deleteDatabase(): Promise<void> {
    await this.set(databaseRecord, undefined);
    for (const name of await keyDatabases())
      if (name.startsWith(`${this.name}/`)) indexedDB.deleteDatabase(name);
  }

  /** After a sign-out. `keepTrust`: the session has ended without the user's doing, so only the secrets are removed. */
  async clear({ keepTrust }: { readonly keepTrust: boolean }): Promise<void> {
    const release = await this.lock(AbortSignal.timeout(clearTimeout)).catch(() => undefined);
    try {
      await deleteKeys(this);
      if (!keepTrust) await this.use(async (database) => database.clear(records));
      if ((await this.use(async (database) => database.count(records))) === 0)
        indexedDB.deleteDatabase(this.name);
    } finally {
      await release?.();
    }
  }

  /** Browsers close connections by themselves. The action then runs again with a new one. */
  private async use<T>(action: (database: IDBPDatabase) => Promise<T>, isRepeated = false): Promise<T> {
    const used = (this.connection ??= openDB(this.name, 1, {
      upgrade: (database) => void database.createObjectStore(records),
    }));
    try {
      return await action(await used);
    } catch (error) {
      if (this.connection === used) this.connection = undefined;
      if (isRepeated || !isClosed(error)) throw error;
      return this.use(action, true);
    }
  }
}
