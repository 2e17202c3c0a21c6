import { keyIn } from '../../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../../chat/tables/record.js';
import { defineTable } from '../../../../chat/tables/table.js';

const { text, time, flag, listOf } = kinds;

/** An owner has named the account for break-glass access. */
export type BreakGlassGrant = RecordOf<typeof breakGlassGrantRecord>;
const breakGlassGrantRecord = defineRecord('break-glass grant', {
  /** A withdrawn grant stays until its sessions have ended. */
  withdrawn: flag,
  /** The passkey that has last passed the person's test; '': none. */
  testedPasskey: text,
  /** The sessions whose login is in the audit log, and whose end is not yet. */
  sessionIds: listOf(text),
});

/** The providers that one node has found down. */
const outageVoteRecord = defineRecord('outage vote', { sources: listOf(text), time });

export const breakGlassTables = {
  grant: defineTable({
    key: keyIn.service<[accountId: string]>('bg'),
    record: breakGlassGrantRecord,
    accountExport: {
      position: 60,
      lines: ({ record }) => (record.withdrawn ? [] : [{ type: 'break_glass' }]),
    },
  }),
  refusal: defineTable({
    key: keyIn.service<[accountId: string, source: string]>('bgr'),
    record: defineRecord('refusal by a provider', { source: text }),
  }),
  vote: defineTable({
    key: keyIn.service<[nodeId: string]>('bgv'),
    record: outageVoteRecord,
    backup: false,
  }),
};
