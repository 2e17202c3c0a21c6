import type { Time } from '../../../chat/context/types.js';
import { keyIn } from '../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../chat/tables/record.js';
import { defineTable } from '../../../chat/tables/table.js';

const { text, time, flag, listOf } = kinds;

/** The reset links that were emailed for one account. A new one leaves the others valid, because anybody can ask for it. */
export type EmailedLinksRecord = RecordOf<typeof emailedLinksRecord>;
const emailedLinksRecord = defineRecord('emailed reset links', {
  /** A hash of everything whose change ends the links. */
  binding: text,
  /** Hashes of the codes, and when each expires. */
  secrets: listOf(text),
  expireTimes: listOf(time),
  /** The state of the account's rate limit. */
  due: time,
});

/** For a link: the typed username or address, and the client's address. For a notice: the account's id and username. */
export type PendingEmail = [kind: 'link' | 'notice', subject: string, detail: string];

export const passwordResetTables = {
  /** Missing: enabled. */
  setting: defineTable({
    key: keyIn.service('wes'),
    record: defineRecord('password reset setting', { enabled: flag }),
  }),
  emailedLinks: defineTable({
    key: keyIn.service<[accountId: string]>('we'),
    record: emailedLinksRecord,
    // A restore must not bring back a link that was used.
    backup: false,
  }),
  /** An email to send from this time on. */
  pendingEmail: defineTable({
    key: keyIn.service<[time: Time, ticket: string, ...PendingEmail]>('wep'),
    record: defineRecord('pending reset email', {}),
    backup: false,
  }),
};
