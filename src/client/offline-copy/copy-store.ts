import { parseCached } from '../cache/parse-cached.js';
import type { StreamPosition } from '../event-stream.js';
import type { Time } from '../types.js';
import type { ConversationCopy } from './conversation-copy.js';
import type { IndexEntry } from './copy-index.js';

/** Where a device stores the offline copy: texts by name, with one writer at a time. */
export interface CopyStore {
  names(): Promise<readonly string[]>;
  read(name: string): Promise<string | undefined>;
  /** Makes this the only writer. */
  claim(): Promise<void>;
  /** Replaces texts atomically; undefined removes one. Throws if the store was claimed by another writer, or erased. */
  write(texts: ReadonlyMap<string, string | undefined>): Promise<void>;
  /** Removes all texts, unless another writer has claimed the store. */
  clear(): Promise<void>;
  /** Bytes that the device has left. */
  freeBytes(): Promise<number>;
}

/** All events up to a position, which was the newest one at this time. */
export type Checkpoint = { readonly position: StreamPosition; readonly time: Time };

export type CopyIndex = {
  /** The list of conversations was read. Events report later ones. */
  readonly isListed: boolean;
  readonly entries: readonly IndexEntry[];
};

/** The names begin with the format. A writer removes the texts of other formats. */
export const copyNames = {
  checkpoint: '1/checkpoint',
  index: '1/index',
  onCall: '1/on-call',
  conversation: (id: string): string => `1/conversation/${id}`,
} as const;

export async function readCheckpoint(store: CopyStore): Promise<Checkpoint | undefined> {
  return (await readJson(store, copyNames.checkpoint)) as Checkpoint | undefined;
}

/** After a rewind, the message numbers of an older copy can name other messages. */
export function isOfGeneration(checkpoint: Checkpoint | undefined, generation: number): boolean {
  return (checkpoint?.position.generation ?? 0) === generation;
}

export async function readIndex(store: CopyStore): Promise<CopyIndex | undefined> {
  return (await readJson(store, copyNames.index)) as CopyIndex | undefined;
}

export async function readCopy(store: CopyStore, id: string): Promise<ConversationCopy | undefined> {
  const stored = (await readJson(store, copyNames.conversation(id))) as StoredCopy | undefined;
  if (!stored?.writableGroup) return stored;
  const { writableGroup: group, ...copy } = stored;
  return { ...copy, conversation: { ...copy.conversation, group } };
}

/** Older clients stored an encrypted conversation as read-only, and its real state in `writableGroup`. */
type StoredCopy = ConversationCopy & { readonly writableGroup?: ConversationCopy['conversation']['group'] };

async function readJson(store: CopyStore, name: string): Promise<unknown> {
  const text = await store.read(name);
  return text === undefined ? undefined : parseCached(text);
}
