import { openDB, type DBSchema, type IDBPDatabase } from 'idb';
import type { PersistedBlobs } from '../../../../src/client/outbox/outbox-files.js';
import { inTime, isClosed, openDatabase } from '../../session/storage/database.js';
import { OfflineCache } from '../../session/storage/offline-cache.js';
import { onlyHere } from '../../session/storage/page-outbox.js';

interface Schema extends DBSchema {
  /** By `clientFileId`. */
  contents: { key: string; value: { readonly content: Blob | Bytes; readonly addTime: number } };
}

/** For Safari's private windows, which store no Blob. */
type Bytes = { readonly bytes: ArrayBuffer; readonly type: string };

/** Larger files are not read into memory for that. */
const mostBytes = 32 * 1_024 * 1_024;

/** Milliseconds after which a file without a message is left over: the tab was closed before the message was sent. */
const leftAfter = 24 * 3_600_000;
/** The same for a chosen file. Its conversation may be gone, so that nobody can send or remove it. */
const chosenLeftAfter = 30 * leftAfter;

/** Whether a content goes, unless a waiting message has it. `age`: milliseconds. */
export function isLeftOver(age: number, isChosen: boolean): boolean {
  return age > (isChosen ? chosenLeftAfter : leftAfter);
}

/**
 * The content of files that are in the outbox, or about to be. They are in a database of their own, which all tabs
 * share, so that messages with files survive a reload.
 */
export class PendingBlobs implements PersistedBlobs<Blob> {
  private readonly here = new Map<string, Blob>();
  private database: Promise<IDBPDatabase<Schema>> | undefined;

  /** `patience`: milliseconds for which a new file waits for the database to open. */
  constructor(
    private readonly name = 'holdfast-files',
    private readonly patience?: number,
  ) {}

  /** Returns the id under which the content is kept. */
  async add(id: string, content: Blob): Promise<string> {
    try {
      // Later messages wait for this one, also those without files.
      await inTime(this.open(), () => undefined, this.patience);
      await this.put(id, content).catch(async (error: unknown) => {
        if (content.size > mostBytes) throw error;
        if ((error as Error).name === 'QuotaExceededError') await new OfflineCache().eraseCopy();
        await this.put(id, { bytes: await content.arrayBuffer(), type: content.type });
      });
      return id;
    } catch {
      // There is no space, the browser does not allow storage, or the database does not open.
      this.here.set(onlyHere + id, content);
      return onlyHere + id;
    }
  }

  async get(id: string): Promise<Blob | undefined> {
    if (id.startsWith(onlyHere)) return this.here.get(id);
    const content = (await this.use((database) => database.get('contents', id)))?.content;
    return !content || content instanceof Blob ? content : new Blob([content.bytes], { type: content.type });
  }

  async remove(id: string): Promise<void> {
    if (!this.here.delete(id)) await this.use((database) => database.delete('contents', id));
  }

  /** Removes what no waiting message has any more, of any account that has used this browser. `chosen`: ids that stay longer. */
  async tidy(chosen: readonly string[] = []): Promise<void> {
    const old: string[] = [];
    const { store } = (await this.open()).transaction('contents');
    for (let at = await store.openCursor(); at; at = await at.continue())
      if (isLeftOver(Date.now() - at.value.addTime, chosen.includes(at.key))) old.push(at.key);
    if (old.length === 0) return;
    const database = await openDatabase(this.patience);
    const waiting = await database.use(async (connection) =>
      connection.getAll('outbox').finally(() => connection.close()),
    );
    const used = new Set(waiting.flatMap(({ files = [] }) => files.map(({ clientFileId }) => clientFileId)));
    for (const id of old) if (!used.has(id)) await this.remove(id);
  }

  private async put(id: string, content: Blob | Bytes): Promise<void> {
    await this.use((database) => database.put('contents', { content, addTime: Date.now() }, id));
  }

  /** Browsers close connections by themselves, and tell of it later or never. The action then runs with a new one. */
  private async use<T>(action: (database: IDBPDatabase<Schema>) => Promise<T>): Promise<T> {
    const database = await this.open();
    try {
      return await action(database);
    } catch (error) {
      if (!isClosed(error)) throw error;
      this.database = undefined;
      return action(await this.open());
    }
  }

  private async open(): Promise<IDBPDatabase<Schema>> {
    const forget = () => (this.database = undefined);
    this.database ??= openDB<Schema>(this.name, 1, {
      upgrade: (database) => void database.createObjectStore('contents'),
      terminated: forget,
    });
    try {
      return await this.database;
    } catch (error) {
      forget();
      throw error;
    }
  }
}
