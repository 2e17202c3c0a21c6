import type { MessageExtras, Target } from '../types.js';
import type { MessageIdentity } from './kept-history.js';

/** `generation`: of the history in which the message has this number. */
export type SentKey = MessageIdentity & { readonly generation: number };

/** A message that a server has acknowledged, with its latest text: plain data. `content`: only urgency that is open. */
export type SentRecord = SentKey &
  Omit<MessageExtras, 'fileIds'> & {
    readonly clientMessageId: string;
    readonly target: Target;
    readonly text: string;
    readonly fileNames: readonly string[];
    /** The messages that it replies to or forwards, as far as they were known. */
    readonly referents?: readonly MessageIdentity[] | undefined;
  };

/** Keeps the sent messages of one account. Several processes or tabs can use it at the same time. */
export interface SentStorage {
  /** In any order. */
  keys(): Promise<readonly SentKey[]>;
  /** Undefined if there is none, or if it is damaged. */
  get(key: SentKey): Promise<SentRecord | undefined>;
  put(record: SentRecord): Promise<void>;
  remove(key: SentKey): Promise<void>;
  clear(): Promise<void>;
}

export function sentName({ generation, conversationId, seq, createTime }: SentKey): string {
  return [generation, seq, createTime, conversationId].join('.');
}

/** Keeps messages only while the process runs. */
export class MemorySentStorage implements SentStorage {
  private readonly records = new Map<string, SentRecord>();

  keys(): Promise<readonly SentKey[]> {
    return Promise.resolve([...this.records.values()]);
  }

  get(key: SentKey): Promise<SentRecord | undefined> {
    return Promise.resolve(this.records.get(sentName(key)));
  }

  put(record: SentRecord): Promise<void> {
    this.records.set(sentName(record), record);
    return Promise.resolve();
  }

  remove(key: SentKey): Promise<void> {
    this.records.delete(sentName(key));
    return Promise.resolve();
  }

  clear(): Promise<void> {
    this.records.clear();
    return Promise.resolve();
  }
}
