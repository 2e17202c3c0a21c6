import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

/**
 * Who a person of another chat is here. The key has a hash of what that chat calls the person. The
 * row stays when the account is deleted, so that a later import does not bring the person back.
 */
export type ImportedPersonRecord = RecordOf<typeof importedPersonRecord>;
const importedPersonRecord = defineRecord('imported person', {
  accountId: kinds.text,
  /** Hash of what tells two people with the same key apart; '': nothing does. */
  mark: kinds.text,
  /** False while the account is being created. */
  complete: kinds.flag,
});

export const importTables = {
  person: defineTable({ key: keyIn.service<[hash: string]>('m'), record: importedPersonRecord }),
  /** The existing group that has the history of another chat's channel, by a hash of the channel's key. It outlasts the group. */
  merge: defineTable({
    key: keyIn.service<[hash: string]>('mg'),
    record: defineRecord('merged channel', { groupId: kinds.text }),
  }),
};
