import { keyIn } from './partitions.js';
import { defineCompactRecord, defineRecord, kinds, optionalSince, since, type RecordOf } from './record.js';
import { defineTable } from './table.js';

const { text, number, time, flag, listOf, maybe } = kinds;

/**
 * Partition conversation: an entry of the change log. It names messages that were deleted for everyone or
 * one message that was changed in another way. It does not say how.
 */
export type ChangeRecord = RecordOf<typeof changeRecord>;
const changeRecord = defineCompactRecord('deletion', {
  seqs: listOf(number),
  changed: since(2, flag, false),
});

/** Partition conversation: many entries of the change log. `numbers`, `revisions` and `seqs` are deltas. */
const mergedChangesRecord = defineRecord('list of changes', {
  numbers: listOf(number),
  revisions: listOf(number),
  /** How many of `seqs` each entry has deleted; null: it has changed one. */
  deleted: listOf(maybe(number)),
  seqs: listOf(number),
});

/** Partition conversation: the edits, reactions and pin of a message. Missing if it has none. */
export type AnnotationRecord = RecordOf<typeof annotationRecord>;
const annotationRecord = defineRecord('change of a message', {
  /** Number of the message's entry in the change log. */
  entry: number,
  /** Number of earlier texts that are stored. */
  versions: number,
  /** Marks of the edits, to recognise an edit that is sent again (edit-marks.ts). */
  edits: listOf(text),
  pinned: flag,
  /** The emoji of its reactions in the order of their first use, and how many people have reacted with each. */
  emojis: listOf(text),
  counts: listOf(number),
  /**
   * The ids of a poll's options in their order, so that the event for a vote needs no read. Every message
   * with stored content has the field, by which an export finds urgent messages.
   */
  optionIds: optionalSince(2, listOf(number)),
});

/** Partition conversation: an earlier text of a message, and when it was written. */
export type VersionRecord = RecordOf<typeof version>;
const version = defineRecord('earlier text', { text, time });

/** Partition conversation: one person's reaction. `number`: the person's number in the conversation. */
const reactionRecord = defineRecord('reaction', { number });

/** Partition conversation: the same reaction, in an index by account. */
const reactedRecord = defineRecord('own reaction', { order: number });

/** Partition conversation: its pinned messages, who has pinned each, and when. */
export type PinsRecord = RecordOf<typeof pinsRecord>;
const pinsRecord = defineRecord('list of pinned messages', {
  seqs: listOf(number),
  people: listOf(number),
  times: listOf(time),
});

export const changeTables = {
  deletion: defineTable({
    key: keyIn.conversation<[number: number]>('d'),
    record: changeRecord,
    backup: 'lasting',
  }),
  mergedChanges: defineTable({
    key: keyIn.conversation<[block: number]>('dm'),
    record: mergedChangesRecord,
    backup: 'lasting',
  }),
  annotation: defineTable({ key: keyIn.conversation<[seq: number]>('e'), record: annotationRecord }),
  version: defineTable({
    key: keyIn.conversation<[seq: number, number: number]>('f'),
    record: version,
    backup: 'lasting',
  }),
  /** The last text of a deleted message under a legal hold (held-messages.ts). */
  kept: defineTable({ key: keyIn.conversation<[seq: number]>('y'), record: version }),
  /** `order`: increases with each reaction to the message. */
  reaction: defineTable({
    key: keyIn.conversation<[seq: number, emoji: string, order: number, accountId: string]>('r'),
    record: reactionRecord,
    backup: 'lasting',
  }),
  /** The same reaction, indexed by account. */
  reacted: defineTable({
    key: keyIn.conversation<[accountId: string, seq: number, emoji: string]>('o'),
    record: reactedRecord,
    backup: 'lasting',
  }),
  pins: defineTable({ key: keyIn.conversation('k'), record: pinsRecord }),
};
