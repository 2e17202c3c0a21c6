import { openDB, type DBSchema, type IDBPDatabase, type IDBPTransaction } from 'idb';
import type { CacheStore } from '../../../../src/client/cache/cached-chat.js';
import { inTime, isClosed } from './database.js';
import { seal, unseal, type SealedText } from './sealed-text.js';

/** Whose texts these are, and who has written them last. */
type Holder = {
  readonly accountId: string;
  /** Different for each login: tabs of an earlier one can't write any more. */
  readonly login: string;
  /** Different after each change. */
  readonly version: string;
};

interface KeptSchema extends DBSchema {
  texts: { key: string; value: SealedText };
  /**
   * One with the key `holder`, the pictures of `files/pictures/thumbnail-cache.ts`, the texts of `DatabaseCopy`, and
   * the list of `cached-pending.ts`. They are in this store because all versions of the page empty it at logout, and none reads it as a whole.
   */
  holder: { key: string; value: Holder & { readonly picture?: SealedText; readonly text?: SealedText } };
}

type Connection = IDBPDatabase<KeptSchema>;
type Transaction = IDBPTransaction<KeptSchema, ['texts', 'holder'], 'readwrite'>;

const key = 'holder';
export const copyPrefix = 'offline-copy/';
export const copyKeys = (): IDBKeyRange => IDBKeyRange.bound(copyPrefix, `${copyPrefix}\uffff`);
/** They begin with a digit. */
export const pictureKeys = (): IDBKeyRange => IDBKeyRange.upperBound(key, true);

/** Where the browser keeps what an account has read: sealed, and until the account logs out. */
export interface OfflineStorage {
  /** Removes what was kept for other accounts. Undefined if the browser can't keep anything. */
  open(accountId: string): Promise<CacheStore | undefined>;
  clear(): Promise<void>;
}

/** For pages without HTTPS. Browsers offer them no keys, and what others have written must not be on a disk in plain text. */
export const noOfflineStorage: OfflineStorage = {
  open: () => Promise.resolve(undefined),
  clear: () => Promise.resolve(),
};

/**
 * A database of its own, because nothing is lost with it. Its format can change, while the login and the outbox stay
 * readable for other versions of the page.
 */
export class OfflineCache implements OfflineStorage {
  private connection: Promise<Connection> | undefined;

  async open(accountId: string): Promise<CacheStore | undefined> {
    try {
      const held = await this.change(async (transaction) => {
        const known = await transaction.objectStore('holder').get(key);
        if (known?.accountId === accountId) return known;
        const held = { accountId, login: crypto.randomUUID(), version: '' };
        await transaction.objectStore('texts').clear();
        await transaction.objectStore('holder').clear();
        await transaction.objectStore('holder').put(held, key);
        return held;
      });
      return new DatabaseTexts(this, held);
    } catch {
      return undefined;
    }
  }

  async clear(): Promise<void> {
    await this.change(async (transaction) => {
      await transaction.objectStore('texts').clear();
      await transaction.objectStore('holder').clear();
    });
  }

  /** Erases the offline copy, and stops its writer. */
  async eraseCopy(): Promise<void> {
    await this.change(async (transaction) => transaction.objectStore('holder').delete(copyKeys()));
  }

  /** Runs an action in a transaction. Browsers close connections by themselves; then it runs again with a new one. */
  async change<T>(act: (transaction: Transaction) => Promise<T>, isAgain = false): Promise<T> {
    const used = (this.connection ??= inTime(connect(), (late) => late.close()));
    try {
      const transaction = (await used).transaction(['texts', 'holder'], 'readwrite');
      const [result] = await Promise.all([act(transaction), transaction.done]);
      return result;
    } catch (error) {
      if (this.connection === used) this.connection = undefined;
      if (isAgain || !isClosed(error)) throw error;
      return this.change(act, true);
    }
  }
}

/** The texts of one login. */
class DatabaseTexts implements CacheStore {
  private version: string;

  constructor(
    private readonly database: OfflineCache,
    private readonly held: Holder,
  ) {
    this.version = held.version;
  }

  readonly isInFront = (): boolean => document.visibilityState === 'visible';

  async load(): Promise<ReadonlyMap<string, string>> {
    const [names, sealed] = await this.database.change(async (transaction) => {
      this.version = (await transaction.objectStore('holder').get(key))?.version ?? '';
      const texts = transaction.objectStore('texts');
      return Promise.all([texts.getAllKeys(), texts.getAll()]);
    });
    const { version } = this;
    const texts = await Promise.all(sealed.map(unseal));
    const loaded = new Map(names.map((name, at) => [name, texts[at] ?? '']));
    // If that fails, the next page does it.
    this.eraseLeftPictures(loaded, version).catch(() => undefined);
    return loaded;
  }

  /** Versions of the page that keep no pictures erase a text without them. */
  private async eraseLeftPictures(texts: ReadonlyMap<string, string>, version: string): Promise<void> {
    await this.database.change(async (transaction) => {
      const now = await transaction.objectStore('holder').get(key);
      if (now?.version === version) await erasePictures(transaction, texts, true);
    });
  }

  async save(texts: ReadonlyMap<string, string | undefined>, isWhole: boolean): Promise<boolean> {
    const sealed = await Promise.all(
      [...texts].map(async ([name, text]) => [name, text === undefined ? text : await seal(text)] as const),
    );
    return this.database.change(async (transaction) => {
      const store = transaction.objectStore('texts');
      const now = await transaction.objectStore('holder').get(key);
      // This login is over, so nothing of it is kept any more.
      if (now?.login !== this.held.login) return true;
      if (!isWhole && now.version !== this.version) return false;
      const version = crypto.randomUUID();
      if (isWhole) await store.clear();
      await Promise.all([
        ...sealed.map(([name, text]) => (text ? store.put(text, name) : store.delete(name))),
        transaction.objectStore('holder').put({ ...now, version }, key),
        erasePictures(transaction, texts, isWhole),
      ]);
      this.version = version;
      return true;
    });
  }

  async clear(): Promise<void> {
    await this.database.change(async (transaction) => {
      const now = await transaction.objectStore('holder').get(key);
      if (now?.login !== this.held.login) return;
      await transaction.objectStore('texts').clear();
      await erasePictures(transaction, new Map(), true);
    });
  }
}

/** Erases each picture together with the mention of its file in a text. Its key has the names of both, in lines. */
async function erasePictures(
  transaction: Transaction,
  texts: ReadonlyMap<string, string | undefined>,
  isWhole: boolean,
): Promise<void> {
  const store = transaction.objectStore('holder');
  for (const place of await store.getAllKeys(pictureKeys())) {
    const [, name = '', fileId] = place.split('\n');
    if (fileId && (isWhole || texts.has(name)) && !texts.get(name)?.includes(fileId))
      await store.delete(place);
  }
}

async function connect(): Promise<Connection> {
  return openDB<KeptSchema>('holdfast-kept', 1, {
    upgrade(database) {
      database.createObjectStore('texts');
      database.createObjectStore('holder');
    },
    // Close the database if another tab needs to upgrade it.
    blocking: (_current, _blocked, event) => (event.target as IDBDatabase).close(),
  });
}
