import type { Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../chat/tables/record.js';
import { isAdmission } from '../../../chat/tables/service-tables.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text, number, time, flag, listOf, oneOf } = kinds;

/** The address of someone who is expected, and the invitation that was sent to it. */
export type InviteeRecord = RecordOf<typeof inviteeRecord>;
const inviteeRecord = defineRecord('invitee', {
  address: text,
  /** The suggested display name of a new account. */
  name: text,
  /** The key is an account's id. Otherwise it is the hash of the address. */
  hasAccount: flag,
  /** Id of the admin who entered the address. '': an operator, an import or a directory. */
  sponsorId: text,
  /** Of the new account, or of the existing one when it was invited. */
  role: oneOf('owner', 'administrator', 'member', 'guest'),
  /** 'known': not invited yet. */
  state: oneOf('known', 'queued', 'sent', 'failed', 'accepted'),
  /** When the state began. */
  updateTime: time,
  /** The name of the person who invites; '': an operator. */
  inviter: text,
  language: oneOf('en', 'de'),
  groups: listOf(isAdmission),
  /** Hashes of the codes. Each attempt has its own, because an attempt without a response may have been delivered. */
  secrets: listOf(text),
  expireTime: time,
  attempts: number,
  /** The time in the key of the row in `queue`; 0: none. */
  dueTime: time,
  /** The mail server's response to the last attempt, if that failed. */
  failure: text,
  /** Identifies the person at a provider who has accepted, and who alone can complete an interrupted claim. */
  claimant: text,
});

export const inviteeTables = {
  invitee: defineTable({
    key: keyIn.service<[id: string]>('ei'),
    record: inviteeRecord,
    accountExport: {
      position: 21,
      lines: ({ record: { address } }) => [{ type: 'invitation_address', address }],
    },
  }),
  /** The invitees with an address. Imports can give several accounts the same one. */
  inviteeByAddress: defineTable({
    key: keyIn.service<[addressHash: string, id: string]>('eia'),
    record: defineRecord('invitee with an address', {}),
  }),
  /** An email to send, or the address of an accepted invitation to mark as verified. */
  inviteeQueue: defineTable({
    key: keyIn.service<[dueTime: Time, id: string]>('eiq'),
    record: defineRecord('queued invitation', {}),
  }),
};
