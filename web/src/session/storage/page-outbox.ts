import { systemClock } from '../../../../src/client/async/clock.js';
import { Observable } from '../../../../src/client/async/observable.js';
import { withTimeout } from '../../../../src/client/async/timeout.js';
import type { OutboxRecord, OutboxStorage } from '../../../../src/client/outbox/outbox-storage.js';
import { isClosed } from './database.js';

/** Begins the id of a file that only this tab has, because the browser could not store it. */
export const onlyHere = 'here-';

/** Milliseconds to wait for another tab, which the browser may have suspended. */
const lockTimeout = 10_000;

/** Describes whether an outbox is durable. */
export type Persistence = {
  /** Whether the browser stores new messages. */
  readonly lasts: boolean;
  /** Keys of the records that are lost when the tab closes. */
  readonly forgettable: ReadonlySet<string>;
};

/**
 * An account's outbox in this tab. It is stored by the browser. If the browser does not allow storage or has
 * no space, it is in memory, and the page says so, because messages would be lost with the tab. This also happens if Safari
 * closes the storage of a page in the background, and does not open it again until the page is loaded anew.
 */
export class PageOutbox implements OutboxStorage {
  private readonly view = new Observable(() => this.build());
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;
  private readonly forgettable = new Map<string, OutboxRecord>();
  private refused = false;
  private isMoving = false;
  /** What the browser stores, as last read and changed here. */
  private known: Map<string, OutboxRecord> | undefined;

  /** `kept`: undefined if the browser does not allow storage. */
  constructor(private kept: OutboxStorage | undefined) {}

  /** The browser allows storage after all. */
  async keepIn(storage: OutboxStorage): Promise<void> {
    this.kept = storage;
    this.refused = false;
    this.isMoving = true;
    for (const key of [...this.forgettable.keys()]) {
      const record = this.forgettable.get(key);
      // If that fails, it stays in memory.
      if (record) await this.put(record);
    }
    this.isMoving = false;
    this.view.changed();
  }

  async load(): Promise<readonly OutboxRecord[]> {
    const kept = await this.loadKept();
    const here = [...this.forgettable.values()];
    return [...kept.filter(({ key }) => !this.forgettable.has(key)), ...here];
  }

  async get(key: string): Promise<OutboxRecord | undefined> {
    return this.forgettable.get(key) ?? this.kept?.get(key);
  }

  /**
   * Only throws an error if the browser stores an earlier version of the record. The next page would use that
   * version, would not know the attempts since, and could send the message twice.
   */
  async put(record: OutboxRecord): Promise<void> {
    const { key } = record;
    try {
      // The content of its files may be only in this tab.
      const isHere = record.files?.some(({ clientFileId }) => clientFileId.startsWith(onlyHere));
      if (!this.kept || isHere) throw new Error('this browser keeps nothing');
      await this.kept.put(record);
      this.known?.set(key, record);
      this.refused = false;
      this.forgettable.delete(key);
    } catch (error) {
      if (await this.keepsOther(key, error)) throw error;
      this.refused = true;
      this.forgettable.set(key, record);
    }
    this.view.changed();
  }

  async remove(key: string): Promise<void> {
    const isHere = this.forgettable.delete(key);
    if (isHere) this.view.changed();
    // `keepIn` may be storing it now.
    if (!isHere || this.isMoving) {
      await this.kept?.remove(key);
      this.known?.delete(key);
    }
  }

  async withLock<T>(key: string, signal: AbortSignal, send: () => Promise<T>): Promise<T> {
    let sending: Promise<T> | undefined;
    try {
      return await withTimeout(systemClock, lockTimeout, signal, async (waiting) =>
        navigator.locks.request(`holdfast/outbox/${key}`, { signal: waiting }, () => (sending = send())),
      );
    } catch {
      // Also without the lock, which pages have only with TLS.
      return await (sending ?? send());
    }
  }

  private async loadKept(): Promise<readonly OutboxRecord[]> {
    try {
      const kept = (await this.kept?.load()) ?? [];
      this.known = new Map(kept.map((record) => [record.key, record]));
      return kept;
    } catch (error) {
      if (!this.known || !isClosed(error)) throw error;
      return [...this.known.values()];
    }
  }

  /** `error`: why the record could not be stored. Also true if the storage can't be read. */
  private async keepsOther(key: string, error: unknown): Promise<boolean> {
    if (!this.kept || this.forgettable.has(key)) return false;
    if (this.known && isClosed(error)) return this.known.has(key);
    return (await this.kept.get(key)) !== undefined;
  }

  private build(): Persistence {
    const lasts = this.kept !== undefined && !this.refused;
    return { lasts, forgettable: new Set(this.forgettable.keys()) };
  }
}
