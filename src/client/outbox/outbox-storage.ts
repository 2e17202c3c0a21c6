import type { MessageIdentity } from '../rewind/kept-history.js';
import type { MessageExtras, OutboxTarget, Time } from '../types.js';
import type { MessageChange } from './outbox-change.js';
import type { WaitingFile } from './outbox-files.js';

/** Optional properties of an entry. */
export type OutboxExtras = Omit<MessageExtras, 'fileIds'> & {
  /** Are uploaded before the message is sent. */
  readonly files?: readonly WaitingFile[] | undefined;
};

/** An entry as it is stored: plain data. */
export type OutboxRecord = OutboxExtras & {
  /** Identifies the record. Stays the same when the entry is edited, so that one write replaces the old text. */
  readonly key: string;
  /** Entries of one conversation are sent in this order, equal ones in the order of their keys. */
  readonly order: number;
  readonly clientMessageId: string;
  readonly target: OutboxTarget;
  readonly text: string;
  readonly addTime: Time;
  /** The last known message number of the conversation before the first attempt; undefined until then. */
  readonly knownSeq?: number | undefined;
  /** Of the history that its message numbers come from. */
  readonly generation?: number | undefined;
  /** The messages that these numbers mean, as far as they were known. */
  readonly referents?: readonly MessageIdentity[] | undefined;
  /** It may have been sent. */
  readonly tried: boolean;
  /** Its texts before it was edited, oldest first. A server may have stored it with one of them. */
  readonly earlier?: readonly string[] | undefined;
  /** The entry has the files of an urgent message that was sent without them. */
  readonly followsUrgent?: boolean | undefined;
  /** The entry is this change and no new message. `text` is empty then. */
  readonly change?: MessageChange | undefined;
  /** Why a server has refused it for good. */
  readonly refusal?: { readonly reason: string; readonly message: string } | undefined;
};

/**
 * Keeps the outbox of one account when the process ends. Several processes or tabs can use one storage at the
 * same time, and each sees what the others have written. If the storage throws while an entry is added, the
 * caller gets the error. If it throws later, the outbox tries again.
 */
export interface OutboxStorage {
  /** All records, in any order. */
  load(): Promise<readonly OutboxRecord[]>;
  /** Returns undefined if there is none. */
  get(key: string): Promise<OutboxRecord | undefined>;
  /** Adds or replaces a record, whole or not at all; resolves once it is durable. */
  put(record: OutboxRecord): Promise<void>;
  /** Does nothing if there is none. */
  remove(key: string): Promise<void>;
  /** Runs `send` while no other process sends this change, so that a slow copy of a reaction can't undo the next one. */
  withLock?<T>(key: string, signal: AbortSignal, send: () => Promise<T>): Promise<T>;
}

/** Keeps entries only while the process runs: for tests, and for clients that may not store anything. */
export class MemoryOutboxStorage implements OutboxStorage {
  private readonly records = new Map<string, OutboxRecord>();

  load(): Promise<readonly OutboxRecord[]> {
    return Promise.resolve([...this.records.values()]);
  }

  get(key: string): Promise<OutboxRecord | undefined> {
    return Promise.resolve(this.records.get(key));
  }

  put(record: OutboxRecord): Promise<void> {
    this.records.set(record.key, record);
    return Promise.resolve();
  }

  remove(key: string): Promise<void> {
    this.records.delete(key);
    return Promise.resolve();
  }
}

/** Whether storages file the record under `change`. That is part of their format, which tabs and processes share. */
export function isFiledAsChange({ change, content }: OutboxRecord): boolean {
  return change !== undefined || content?.type === 'urgent';
}
