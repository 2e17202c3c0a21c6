import { keyIn } from './partitions.js';
import { defineRecord, kinds, type RecordOf } from './record.js';
import { defineTable } from './table.js';

const { text, number, time, listOf } = kinds;

/** Partition user: a person whom the user blocks. The key has that person's account id. */
const blockRecord = defineRecord('block', { createTime: time });

/**
 * Partition user: written with every change to the user's blocks. It stays after the last block has ended.
 */
const blockingRecord = defineRecord('count of blocks', {
  /** People who are blocked now. */
  count: number,
});

/** Partition conversation: the open reports of a message in a group, as parallel lists. */
export type ReportRecord = RecordOf<typeof reportRecord>;
const reportRecord = defineRecord('report', {
  /** Numbers of the members who have reported it. */
  reporters: listOf(number),
  reasons: listOf(text),
  times: listOf(time),
});

/** Partition conversation: the messages of a group that have open reports, in order. */
export type ReportedRecord = RecordOf<typeof reportedRecord>;
const reportedRecord = defineRecord('list of reports', {
  seqs: listOf(number),
  /** For each message, the number of the member who reported it first. */
  first: listOf(number),
});

export const blockTables = {
  block: defineTable({ key: keyIn.user<[blockedId: string]>('b'), record: blockRecord }),
  blocking: defineTable({
    key: keyIn.user('bn'),
    record: blockingRecord,
    changeEvent: { list: 'blocks', always: true },
  }),
  report: defineTable({ key: keyIn.conversation<[seq: number]>('q'), record: reportRecord }),
  reported: defineTable({ key: keyIn.conversation('qn'), record: reportedRecord }),
};
