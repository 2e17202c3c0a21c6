import type { IDBPObjectStore } from 'idb';
import {
  isFiledAsChange,
  type OutboxRecord,
  type OutboxStorage,
} from '../../../../src/client/outbox/outbox-storage.js';
import { isEncrypted } from '../../../../src/model/content/encryption.js';
import type { HoldfastDatabase, HoldfastSchema } from './database.js';

type Writable = IDBPObjectStore<HoldfastSchema, ['outbox'], 'outbox', 'readwrite'>;

const strict = { durability: 'strict' } as const;

/** An account's outbox in IndexedDB, shared by all tabs. */
export class DatabaseOutbox implements OutboxStorage {
  /** `onChange`: called after each change by this tab, to notify the others. `onFull`: frees space on the device. */
  constructor(
    private readonly database: HoldfastDatabase,
    private readonly accountId: string,
    private readonly onChange: () => void = () => undefined,
    private readonly onFull?: () => Promise<void>,
  ) {}

  async load(): Promise<readonly OutboxRecord[]> {
    // In IndexedDB, arrays are sorted after strings.
    return this.read((prefix) => IDBKeyRange.bound(prefix, [...prefix, []]));
  }

  async get(key: string): Promise<OutboxRecord | undefined> {
    return (await this.read((prefix) => IDBKeyRange.only([...prefix, key])))[0];
  }

  async put(record: OutboxRecord): Promise<void> {
    const key: [string, string] = [this.accountId, record.key];
    const section = isEncrypted(record.target.conversationId)
      ? 'encrypted'
      : isFiledAsChange(record) && 'change';
    const put = async (): Promise<void> =>
      this.change((outbox) => outbox.put(record, section ? [section, ...key] : key));
    try {
      await put();
    } catch (error) {
      if (!this.onFull || (error as Error).name !== 'QuotaExceededError') throw error;
      await this.onFull();
      await put();
    }
  }

  async remove(key: string): Promise<void> {
    const { accountId } = this;
    await this.change((outbox) =>
      Promise.all([
        outbox.delete([accountId, key]),
        outbox.delete(['change', accountId, key]),
        outbox.delete(['encrypted', accountId, key]),
      ]),
    );
  }

  /** Reads messages and changes in one transaction. */
  private async read(range: (prefix: string[]) => IDBKeyRange): Promise<readonly OutboxRecord[]> {
    const { accountId } = this;
    return this.database.use(async (connection) => {
      const { store, done } = connection.transaction('outbox');
      const [messages, changes, encrypted] = await Promise.all([
        store.getAll(range([accountId])),
        store.getAll(range(['change', accountId])),
        store.getAll(range(['encrypted', accountId])),
        done,
      ]);
      return [...messages, ...changes, ...encrypted];
    });
  }

  private async change(act: (outbox: Writable) => Promise<unknown>): Promise<void> {
    await this.database.use(async (connection) => {
      const { store, done } = connection.transaction('outbox', 'readwrite', strict);
      await Promise.all([act(store), done]);
    });
    this.onChange();
  }
}
