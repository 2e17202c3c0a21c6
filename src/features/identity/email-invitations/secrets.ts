import { amount } from '../../../platform/text/amount.js';
import { programName } from '../../../platform/text/program-name.js';
import { endedByRestore, type Secret } from '../../secrets/secret.js';
import type { EmailInvitations } from './email-invitations.js';
import { givesAccess, withoutAccess } from './invitee-rows.js';
import { inviteeTables } from './tables.js';

export const inviteeSecrets: readonly Secret<{ readonly emailInvitations: EmailInvitations }>[] = [
  {
    id: 'email_invitations',
    restore: endedByRestore(inviteeTables.invitee, {
      noun: 'email invitation',
      advice: 'Resend them under Admin.',
      isInForce: givesAccess,
      // The sender deletes the row that this leaves in its queue.
      end: (record) => (givesAccess(record) ? withoutAccess(record) : record),
    }),
    rotation: {
      replace: {
        run: async ({ emailInvitations }, { signal }) => emailInvitations.endAll(signal),
        text: (count) =>
          `Ended ${amount(count, 'email invitation')}. Check the addresses and invite those people again: ${programName()} admin invitees`,
      },
    },
  },
];
