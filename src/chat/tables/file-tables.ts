import type { Time } from '../context/types.js';
import { keyIn } from './partitions.js';
import { defineCompactRecord, defineRecord, kinds, optionalSince, since } from './record.js';
import { isStoredKind } from './stored-kind.js';
import type { StoredKind } from './stored-kind.js';
import { defineTable } from './table.js';

const { text, number, flag, bytes, oneOf, listOf, maybe } = kinds;

/** Partition file. */
export type FileRecord = {
  readonly ownerId: string;
  readonly name: string;
  /** Media type, found from the content; '' until the file is complete. */
  readonly type: string;
  /** While the state is 'open': as announced. Then that of the stored content. */
  readonly size: number;
  /** As a picture is shown; 0: unknown. */
  readonly width: number;
  readonly height: number;
  /** Whether smaller pictures can be made. */
  readonly preview: boolean;
  readonly state: 'open' | 'complete';
  /** Private details of pictures stay in the file. */
  readonly keepsDetails: boolean;
  readonly createTime: Time;
  /** When it was last put into a message, or was about to be; 0: never. */
  readonly useTime: Time;
  /** Null: the name decides. */
  readonly kind: StoredKind | null;
  /** Of the bot's token that has uploaded it. */
  readonly reach?: 'all';
};

/** Partition file: a part of the content (src/storage/blobs/blob-store.ts). */
export type ChunkRecord = {
  readonly name: string;
  readonly size: number;
  readonly hashes: Uint8Array;
  /** When it was stored; 0: unknown. */
  readonly time: Time;
};

/**
 * Partition file: a conversation that may have messages with the file. Written before the first of these
 * messages. Only the conversation's own rows say whether there are any.
 */
export type FileUseRecord = { readonly time: Time };

/** Partition conversation: the files of a message. The key counts down, so that the latest comes first. */
export type FilesOfMessageRecord = { readonly fileIds: readonly string[] };
/** Partition conversation: a message with the file. The key names both. */
export type MessageOfFileRecord = { readonly seq: number };

const file = defineCompactRecord<FileRecord>('file', {
  ownerId: text,
  name: text,
  type: text,
  size: number,
  width: number,
  height: number,
  preview: flag,
  state: oneOf('open', 'complete'),
  keepsDetails: flag,
  createTime: number,
  useTime: number,
  kind: since(2, maybe(isStoredKind), null),
  reach: optionalSince(3, oneOf('all')),
});

/** Stands for the service's emoji where a file is said to be used. Everybody can read their files. */
export const emojiUse = 'emoji';

export const fileTables = {
  file: defineTable({
    key: keyIn.file('i'),
    record: file,
    backup: 'lasting',
  }),
  piece: defineTable({
    key: keyIn.file<[number: number]>('p'),
    record: defineRecord<ChunkRecord>('piece of a file', {
      name: text,
      size: number,
      hashes: bytes,
      time: since(2, number, 0),
    }),
    backup: 'lasting',
  }),
  fileUse: defineTable({
    key: keyIn.file<[conversationId: string]>('u'),
    record: defineRecord<FileUseRecord>('use of a file', { time: number }),
    backup: 'lasting',
  }),
  /** `order`: of `latestFirst`. */
  filesOfMessage: defineTable({
    key: keyIn.conversation<[order: number]>('a'),
    record: defineRecord<FilesOfMessageRecord>('files of a message', { fileIds: listOf(text) }),
    backup: 'lasting',
  }),
  messageOfFile: defineTable({
    key: keyIn.conversation<[fileId: string, seq: number]>('b'),
    record: defineRecord<MessageOfFileRecord>('message of a file', { seq: number }),
    backup: 'lasting',
  }),
};
