import type { Time } from '../../../../chat/context/types.js';
import { keyIn } from '../../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../../chat/tables/record.js';
import { defineTable } from '../../../../chat/tables/table.js';

const { text, number, flag, listOf } = kinds;

/** An owner has named the account for break-glass access. */
export type BreakGlassGrant = {
  /** A withdrawn grant stays until its sessions have ended. */
  readonly withdrawn: boolean;
  /** The passkey that has last passed the person's test; '': none. */
  readonly testedPasskey: string;
  /** The sessions whose login is in the audit log, and whose end is not yet. */
  readonly sessionIds: readonly string[];
};

/** The providers that one node has found down. */
type OutageVote = { readonly sources: readonly string[]; readonly time: Time };

export const breakGlassTables = {
  grant: defineTable({
    key: keyIn.service<[accountId: string]>('bg'),
    record: defineRecord<BreakGlassGrant>('break-glass grant', {
      withdrawn: flag,
      testedPasskey: text,
      sessionIds: listOf(text),
    }),
    accountExport: {
      position: 60,
      lines: ({ record }) => (record.withdrawn ? [] : [{ type: 'break_glass' }]),
    },
  }),
  refusal: defineTable({
    key: keyIn.service<[accountId: string, source: string]>('bgr'),
    record: defineRecord<{ readonly source: string }>('refusal by a provider', { source: text }),
  }),
  vote: defineTable({
    key: keyIn.service<[nodeId: string]>('bgv'),
    record: defineRecord<OutageVote>('outage vote', { sources: listOf(text), time: number }),
    backup: false,
  }),
};
