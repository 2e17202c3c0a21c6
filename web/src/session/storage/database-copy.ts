import type { CopyStore } from '../../../../src/client/offline-copy/copy-store.js';
import { copyKeys, copyPrefix, type OfflineCache } from './offline-cache.js';
import { seal, unseal } from './sealed-text.js';

/** Has the current writer as its `version`. It is erased with the copy, so that no tab writes on after a logout. */
const claimKey = copyPrefix;

/** An account's offline copy in IndexedDB, sealed, and shared by all tabs. */
export class DatabaseCopy implements CopyStore {
  private readonly writer = crypto.randomUUID();

  constructor(
    private readonly database: OfflineCache,
    private readonly accountId: string,
    private readonly onChange: () => void = () => undefined,
  ) {}

  async names(): Promise<readonly string[]> {
    const keys = await this.database.change(async (all) => all.objectStore('holder').getAllKeys(copyKeys()));
    return keys.filter((key) => key !== claimKey).map((key) => key.slice(copyPrefix.length));
  }

  async read(name: string): Promise<string | undefined> {
    const found = await this.database.change(async (all) => all.objectStore('holder').get(copyPrefix + name));
    return found?.text && found.accountId === this.accountId ? unseal(found.text) : undefined;
  }

  async claim(): Promise<void> {
    await this.database.change(async (transaction) => {
      const store = transaction.objectStore('holder');
      const holder = await store.get('holder');
      if (holder?.accountId !== this.accountId) throw new Error('the account has logged out');
      await store.put({ ...holder, version: this.writer }, claimKey);
    });
  }

  async write(texts: ReadonlyMap<string, string | undefined>): Promise<void> {
    const sealed = await Promise.all(
      [...texts].map(async ([name, text]) => [copyPrefix + name, text && (await seal(text))] as const),
    );
    await this.database.change(async (transaction) => {
      const store = transaction.objectStore('holder');
      const claim = await store.get(claimKey);
      if (claim?.version !== this.writer) throw new Error('the copy was erased, or has another writer');
      await Promise.all(
        sealed.map(async ([key, text]) => (text ? store.put({ ...claim, text }, key) : store.delete(key))),
      );
    });
    this.onChange();
  }

  async clear(): Promise<void> {
    await this.database.change(async (transaction) => {
      const store = transaction.objectStore('holder');
      if ((await store.get(claimKey))?.version === this.writer)
        await store.delete(IDBKeyRange.bound(claimKey, copyKeys().upper, true));
    });
    this.onChange();
  }

  async freeBytes(): Promise<number> {
    try {
      const { quota = Infinity, usage = 0 } = await navigator.storage.estimate();
      return Math.max(0, quota - usage);
    } catch {
      // Not all browsers tell it.
      return Infinity;
    }
  }
}
