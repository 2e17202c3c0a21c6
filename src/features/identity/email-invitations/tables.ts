import type { ServiceRole, Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../chat/tables/record.js';
import { isAdmission } from '../../../chat/tables/service-tables.js';
import type { Admission } from '../../../chat/tables/service-tables.js';
import { defineTable } from '../../../chat/tables/table.js';
import type { MailLanguage } from '../../messaging/notifications/email/mail-tables.js';

const { text, number, flag, listOf, oneOf } = kinds;

/** The address of someone who is expected, and the invitation that was sent to it. */
export type InviteeRecord = {
  readonly address: string;
  /** The suggested display name of a new account. */
  readonly name: string;
  /** The key is an account's id. Otherwise it is the hash of the address. */
  readonly hasAccount: boolean;
  /** Id of the admin who entered the address. '': an operator, an import or a directory. */
  readonly sponsorId: string;
  /** Of the new account, or of the existing one when it was invited. */
  readonly role: ServiceRole;
  /** 'known': not invited yet. */
  readonly state: 'known' | 'queued' | 'sent' | 'failed' | 'accepted';
  /** When the state began. */
  readonly updateTime: Time;
  /** The name of the person who invites; '': an operator. */
  readonly inviter: string;
  readonly language: MailLanguage;
  readonly groups: readonly Admission[];
  /** Hashes of the codes. Each attempt has its own, because an attempt without a response may have been delivered. */
  readonly secrets: readonly string[];
  readonly expireTime: Time;
  readonly attempts: number;
  /** The time in the key of the row in `queue`; 0: none. */
  readonly dueTime: Time;
  /** The mail server's response to the last attempt, if that failed. */
  readonly failure: string;
  /** Identifies the person at a provider who has accepted, and who alone can complete an interrupted claim. */
  readonly claimant: string;
};

export const inviteeTables = {
  invitee: defineTable({
    key: keyIn.service<[id: string]>('ei'),
    record: defineRecord<InviteeRecord>('invitee', {
      address: text,
      name: text,
      hasAccount: flag,
      sponsorId: text,
      role: oneOf('owner', 'administrator', 'member', 'guest'),
      state: oneOf('known', 'queued', 'sent', 'failed', 'accepted'),
      updateTime: number,
      inviter: text,
      language: oneOf('en', 'de'),
      groups: listOf(isAdmission),
      secrets: listOf(text),
      expireTime: number,
      attempts: number,
      dueTime: number,
      failure: text,
      claimant: text,
    }),
    accountExport: {
      position: 21,
      lines: ({ record: { address } }) => [{ type: 'invitation_address', address }],
    },
  }),
  /** The invitees with an address. Imports can give several accounts the same one. */
  inviteeByAddress: defineTable({
    key: keyIn.service<[addressHash: string, id: string]>('eia'),
    record: defineRecord<object>('invitee with an address', {}),
  }),
  /** An email to send, or the address of an accepted invitation to mark as verified. */
  inviteeQueue: defineTable({
    key: keyIn.service<[dueTime: Time, id: string]>('eiq'),
    record: defineRecord<object>('queued invitation', {}),
  }),
};
