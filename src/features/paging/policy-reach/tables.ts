import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text, flag, listOf } = kinds;

/** Who is warned that a step reaches nobody, or misses somebody. `isTold`: all of them have their notice. */
export type EmptyStepRecord = RecordOf<typeof warning>;
const warning = defineRecord('warning about a step', { accountIds: listOf(text), isTold: flag });

export const policyReachTables = {
  emptyStep: defineTable({ key: keyIn.service<[groupId: string, step: number]>('nts'), record: warning }),
  incompleteStep: defineTable({
    key: keyIn.service<[groupId: string, step: number]>('nti'),
    record: warning,
  }),
};
