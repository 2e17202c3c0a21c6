// Copies in-memory IndexedDB databases to and from text, through the standard interface alone.
import 'fake-indexeddb/auto';
import { deserialize, serialize } from 'node:v8';
import { closeOnDeletion } from '../client/encryption/close-on-deletion.js';

type KeyPath = string | string[] | null;

type Dump = {
  /** The part of the database's name after the common prefix. */
  readonly suffix: string;
  readonly version: number;
  readonly stores: readonly {
    readonly name: string;
    readonly keyPath: KeyPath;
    readonly autoIncrement: boolean;
    readonly indexes: readonly Index[];
    readonly keys: readonly unknown[];
    readonly values: readonly unknown[];
  }[];
};

// Node.js has no types for IndexedDB.
type Request<T> = { result: T; error: unknown; addEventListener(type: string, listener: () => void): void };
type Index = { name: string; keyPath: KeyPath; unique: boolean; multiEntry: boolean };
type Store = Pick<Dump['stores'][number], 'keyPath' | 'autoIncrement'> & {
  indexNames: Iterable<string>;
  index(name: string): Index;
  createIndex(name: string, keyPath: KeyPath, options: Index): void;
  getAll(): Request<unknown[]>;
  getAllKeys(): Request<unknown[]>;
  put(value: unknown, key: unknown): void;
};
type Database = {
  version: number;
  objectStoreNames: Iterable<string>;
  createObjectStore(name: string, options: Pick<Store, 'keyPath' | 'autoIncrement'>): Store;
  transaction(name: string): { objectStore(name: string): Store };
  close(): void;
  addEventListener(type: string, listener: () => void): void;
};
type Factory = {
  databases(): Promise<{ name: string }[]>;
  open(name: string, version?: number): Request<Database>;
  deleteDatabase(name: string): Request<unknown>;
};

const prepared = new WeakSet<Factory>();

/** All databases whose names begin with the prefix. Throws if there are none, which must not replace a saved copy. */
export async function dumpDatabases(prefix: string): Promise<string> {
  const names = await namesWith(prefix);
  if (names.length === 0) throw new Error('the global IndexedDB was replaced while the keys were in use');
  const dumps: Dump[] = [];
  for (const name of names) {
    const database = await resultOf(factory().open(name));
    const stores = await Promise.all(
      [...database.objectStoreNames].map(async (one) => dumpStore(database, one)),
    );
    dumps.push({ suffix: name.slice(prefix.length), version: database.version, stores });
    database.close();
  }
  return serialize(dumps).toString('base64');
}

/** Replaces those databases, which the library no longer uses. Undefined leaves none. */
export async function loadDatabases(prefix: string, saved: string | undefined): Promise<void> {
  for (const name of await namesWith(prefix)) await resultOf(factory().deleteDatabase(name));
  const dumps = saved === undefined ? [] : (deserialize(Buffer.from(saved, 'base64')) as readonly Dump[]);
  for (const { suffix, version, stores } of dumps) {
    const request = factory().open(prefix + suffix, version);
    request.addEventListener('upgradeneeded', () => {
      for (const { name, keyPath, autoIncrement, indexes, keys, values } of stores) {
        const store = request.result.createObjectStore(name, { keyPath, autoIncrement });
        for (const index of indexes) store.createIndex(index.name, index.keyPath, index);
        for (const [i, value] of values.entries()) store.put(value, keyPath === null ? keys[i] : undefined);
      }
    });
    (await resultOf(request)).close();
  }
}

/** The one that the library would use now. Another copy of fake-indexeddb in the same program replaces it when it loads. */
function factory(): Factory {
  const current = Reflect.get(globalThis, 'indexedDB') as unknown as Factory;
  if (!prepared.has(current)) closeOnDeletion(current);
  prepared.add(current);
  return current;
}

async function dumpStore(database: Database, name: string): Promise<Dump['stores'][number]> {
  const store = database.transaction(name).objectStore(name);
  const indexes = [...store.indexNames].map((one) => {
    const { keyPath, unique, multiEntry } = store.index(one);
    return { name: one, keyPath, unique, multiEntry };
  });
  const [keys, values] = await Promise.all([resultOf(store.getAllKeys()), resultOf(store.getAll())]);
  return { name, keyPath: store.keyPath, autoIncrement: store.autoIncrement, indexes, keys, values };
}

async function namesWith(prefix: string): Promise<readonly string[]> {
  return (await factory().databases()).map(({ name }) => name).filter((name) => name.startsWith(prefix));
}

async function resultOf<T>(request: Request<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.addEventListener('success', () => resolve(request.result));
    request.addEventListener('error', () => reject(new Error('IndexedDB failed', { cause: request.error })));
  });
}
