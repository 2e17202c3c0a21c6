import type { Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text, number, listOf } = kinds;

/** The open reports of a message, as parallel lists. */
export type ServiceReportRecord = {
  /** Account ids; '': the account was deleted, and its reason is removed. */
  readonly reporterIds: readonly string[];
  readonly reasons: readonly string[];
  readonly times: readonly Time[];
};

/** The messages with open reports, in the order of their first reports, as parallel lists. */
export type ServiceReportedRecord = {
  /** Increasing numbers, used as page positions. */
  readonly numbers: readonly number[];
  readonly conversationIds: readonly string[];
  readonly seqs: readonly number[];
  /** Account id of the person who reported each message first. */
  readonly firstIds: readonly string[];
};

/** Reports to the service's administrators. Those to a group's moderators are rows of the group. */
export const moderationTables = {
  report: defineTable({
    key: keyIn.service<[conversationId: string, seq: number]>('q'),
    record: defineRecord<ServiceReportRecord>('report to administrators', {
      reporterIds: listOf(text),
      reasons: listOf(text),
      times: listOf(number),
    }),
  }),
  list: defineTable({
    key: keyIn.service('qn'),
    record: defineRecord<ServiceReportedRecord>('list of reports to administrators', {
      numbers: listOf(number),
      conversationIds: listOf(text),
      seqs: listOf(number),
      firstIds: listOf(text),
    }),
  }),
};
