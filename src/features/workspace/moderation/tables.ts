import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text, number, time, listOf } = kinds;

/** The open reports of a message, as parallel lists. */
export type ServiceReportRecord = RecordOf<typeof serviceReportRecord>;
const serviceReportRecord = defineRecord('report to administrators', {
  /** Account ids; '': the account was deleted, and its reason is removed. */
  reporterIds: listOf(text),
  reasons: listOf(text),
  times: listOf(time),
});

/** The messages with open reports, in the order of their first reports, as parallel lists. */
export type ServiceReportedRecord = RecordOf<typeof serviceReportedRecord>;
const serviceReportedRecord = defineRecord('list of reports to administrators', {
  /** Increasing numbers, used as page positions. */
  numbers: listOf(number),
  conversationIds: listOf(text),
  seqs: listOf(number),
  /** Account id of the person who reported each message first. */
  firstIds: listOf(text),
});

/** Reports to the service's administrators. Those to a group's moderators are rows of the group. */
export const moderationTables = {
  report: defineTable({
    key: keyIn.service<[conversationId: string, seq: number]>('q'),
    record: serviceReportRecord,
  }),
  list: defineTable({ key: keyIn.service('qn'), record: serviceReportedRecord }),
};
