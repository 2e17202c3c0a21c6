import type { Time } from '../context/types.js';
import { keyIn } from './partitions.js';
import { defineCompactRecord, defineRecord, kinds, optionalSince, since } from './record.js';
import { defineTable } from './table.js';

const { text, number, flag, listOf, maybe } = kinds;

/**
 * Partition conversation: an entry of the change log. It names messages that were deleted for everyone or
 * one message that was changed in another way. It does not say how.
 */
export type ChangeRecord = { readonly seqs: readonly number[]; readonly changed: boolean };

/** Partition conversation: many entries of the change log. `numbers`, `revisions` and `seqs` are deltas. */
export type MergedChangesRecord = {
  readonly numbers: readonly number[];
  readonly revisions: readonly number[];
  /** How many of `seqs` each entry has deleted; null: it has changed one. */
  readonly deleted: readonly (number | null)[];
  readonly seqs: readonly number[];
};

/** Partition conversation: the edits, reactions and pin of a message. Missing if it has none. */
export type AnnotationRecord = {
  /** Number of the message's entry in the change log. */
  readonly entry: number;
  /** Number of earlier texts that are stored. */
  readonly versions: number;
  /** Marks of the edits, to recognise an edit that is sent again (edit-marks.ts). */
  readonly edits: readonly string[];
  readonly pinned: boolean;
  /** The emoji of its reactions in the order of their first use, and how many people have reacted with each. */
  readonly emojis: readonly string[];
  readonly counts: readonly number[];
  /**
   * The ids of a poll's options in their order, so that the event for a vote needs no read. Every message
   * with stored content has the field, by which an export finds urgent messages.
   */
  readonly optionIds?: readonly number[] | undefined;
};

/** Partition conversation: an earlier text of a message, and when it was written. */
export type VersionRecord = { readonly text: string; readonly time: Time };

/** Partition conversation: one person's reaction. `number`: the person's number in the conversation. */
export type ReactionRecord = { readonly number: number };

/** Partition conversation: the same reaction, in an index by account. */
export type ReactedRecord = { readonly order: number };

/** Partition conversation: its pinned messages, who has pinned each, and when. */
export type PinsRecord = {
  readonly seqs: readonly number[];
  readonly people: readonly number[];
  readonly times: readonly Time[];
};

const version = defineRecord<VersionRecord>('earlier text', { text, time: number });

export const changeTables = {
  deletion: defineTable({
    key: keyIn.conversation<[number: number]>('d'),
    record: defineCompactRecord<ChangeRecord>('deletion', {
      seqs: listOf(number),
      changed: since(2, flag, false),
    }),
    backup: 'lasting',
  }),
  mergedChanges: defineTable({
    key: keyIn.conversation<[block: number]>('dm'),
    record: defineRecord<MergedChangesRecord>('list of changes', {
      numbers: listOf(number),
      revisions: listOf(number),
      deleted: listOf(maybe(number)),
      seqs: listOf(number),
    }),
    backup: 'lasting',
  }),
  annotation: defineTable({
    key: keyIn.conversation<[seq: number]>('e'),
    record: defineRecord<AnnotationRecord>('change of a message', {
      entry: number,
      versions: number,
      edits: listOf(text),
      pinned: flag,
      emojis: listOf(text),
      counts: listOf(number),
      optionIds: optionalSince(2, listOf(number)),
    }),
  }),
  version: defineTable({
    key: keyIn.conversation<[seq: number, number: number]>('f'),
    record: version,
    backup: 'lasting',
  }),
  /** The last text of a deleted message under a legal hold (held-messages.ts). */
  kept: defineTable({
    key: keyIn.conversation<[seq: number]>('y'),
    record: version,
  }),
  /** `order`: increases with each reaction to the message. */
  reaction: defineTable({
    key: keyIn.conversation<[seq: number, emoji: string, order: number, accountId: string]>('r'),
    record: defineRecord<ReactionRecord>('reaction', { number }),
    backup: 'lasting',
  }),
  /** The same reaction, indexed by account. */
  reacted: defineTable({
    key: keyIn.conversation<[accountId: string, seq: number, emoji: string]>('o'),
    record: defineRecord<ReactedRecord>('own reaction', { order: number }),
    backup: 'lasting',
  }),
  pins: defineTable({
    key: keyIn.conversation('k'),
    record: defineRecord<PinsRecord>('list of pinned messages', {
      seqs: listOf(number),
      people: listOf(number),
      times: listOf(number),
    }),
  }),
};
