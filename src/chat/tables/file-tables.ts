import { keyIn } from './partitions.js';
import { defineCompactRecord, defineRecord, kinds, optionalSince, since, type RecordOf } from './record.js';
import { isStoredKind } from './stored-kind.js';
import { defineTable } from './table.js';

const { text, number, time, flag, bytes, oneOf, listOf, maybe } = kinds;

/** Partition file. */
export type FileRecord = RecordOf<typeof file>;
const file = defineCompactRecord('file', {
  ownerId: text,
  name: text,
  /** Media type, found from the content; '' until the file is complete. */
  type: text,
  /** While the state is 'open': as announced. Then that of the stored content. */
  size: number,
  /** As a picture is shown; 0: unknown. */
  width: number,
  height: number,
  /** Whether smaller pictures can be made. */
  preview: flag,
  state: oneOf('open', 'complete'),
  /** Private details of pictures stay in the file. */
  keepsDetails: flag,
  createTime: time,
  /** When it was last put into a message, or was about to be; 0: never. */
  useTime: time,
  /** Null: the name decides. */
  kind: since(2, maybe(isStoredKind), null),
  /** Of the bot's token that has uploaded it. */
  reach: optionalSince(3, oneOf('all')),
});

/** Partition file: a part of the content (src/storage/blobs/blob-store.ts). */
export type ChunkRecord = RecordOf<typeof chunkRecord>;
const chunkRecord = defineRecord('piece of a file', {
  name: text,
  size: number,
  hashes: bytes,
  /** When it was stored; 0: unknown. */
  time: since(2, time, 0),
});

/**
 * Partition file: a conversation that may have messages with the file. Written before the first of these
 * messages. Only the conversation's own rows say whether there are any.
 */
const fileUseRecord = defineRecord('use of a file', { time });

/** Partition conversation: the files of a message. The key counts down, so that the latest comes first. */
const filesOfMessageRecord = defineRecord('files of a message', { fileIds: listOf(text) });
/** Partition conversation: a message with the file. The key names both. */
const messageOfFileRecord = defineRecord('message of a file', { seq: number });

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
    record: chunkRecord,
    backup: 'lasting',
  }),
  fileUse: defineTable({
    key: keyIn.file<[conversationId: string]>('u'),
    record: fileUseRecord,
    backup: 'lasting',
  }),
  /** `order`: of `latestFirst`. */
  filesOfMessage: defineTable({
    key: keyIn.conversation<[order: number]>('a'),
    record: filesOfMessageRecord,
    backup: 'lasting',
  }),
  messageOfFile: defineTable({
    key: keyIn.conversation<[fileId: string, seq: number]>('b'),
    record: messageOfFileRecord,
    backup: 'lasting',
  }),
};
