import type { Time } from '../context/types.js';
import { keyIn } from './partitions.js';
import { defineRecord, kinds } from './record.js';
import { defineTable } from './table.js';

const { text, number, listOf } = kinds;

/** Partition user: a person whom the user blocks. The key has that person's account id. */
export type BlockRecord = { readonly createTime: Time };

/**
 * Partition user: written with every change to the user's blocks. It stays after the last block has ended.
 */
export type BlockingRecord = {
  /** People who are blocked now. */
  readonly count: number;
};

/** Partition conversation: the open reports of a message in a group, as parallel lists. */
export type ReportRecord = {
  /** Numbers of the members who have reported it. */
  readonly reporters: readonly number[];
  readonly reasons: readonly string[];
  readonly times: readonly Time[];
};

/** Partition conversation: the messages of a group that have open reports, in order. */
export type ReportedRecord = {
  readonly seqs: readonly number[];
  /** For each message, the number of the member who reported it first. */
  readonly first: readonly number[];
};

export const blockTables = {
  block: defineTable({
    key: keyIn.user<[blockedId: string]>('b'),
    record: defineRecord<BlockRecord>('block', { createTime: number }),
  }),
  blocking: defineTable({
    key: keyIn.user('bn'),
    record: defineRecord<BlockingRecord>('count of blocks', { count: number }),
    changeEvent: { list: 'blocks', always: true },
  }),
  report: defineTable({
    key: keyIn.conversation<[seq: number]>('q'),
    record: defineRecord<ReportRecord>('report', {
      reporters: listOf(number),
      reasons: listOf(text),
      times: listOf(number),
    }),
  }),
  reported: defineTable({
    key: keyIn.conversation('qn'),
    record: defineRecord<ReportedRecord>('list of reports', {
      seqs: listOf(number),
      first: listOf(number),
    }),
  }),
};
