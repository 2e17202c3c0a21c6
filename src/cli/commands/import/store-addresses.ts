import { ClientError } from '../../../client/client-error.js';
import { printable } from '../../../client/display-text/printable.js';
import {
  invitationLimits,
  isInvited,
  type InvitationClient,
} from '../../../client/mail/invitation-client.js';
import type { Output } from '../../output/output.js';
import type { ListedPerson } from './people-table.js';

/**
 * Stores the addresses of new accounts, so that an invitation or single sign-on finds the account, and creates no second
 * one. Only warns if that fails, because the accounts and their links work anyway.
 */
export async function storeAddresses(
  invitations: Pick<InvitationClient, 'invite'>,
  output: Pick<Output, 'note'>,
  created: readonly ListedPerson[],
): Promise<void> {
  const people = created.flatMap(({ username, address }) => (address ? { username, address, name: '' } : []));
  const missing = new Set(people.map(({ username }) => username));
  try {
    for (let at = 0; at < people.length; at += invitationLimits.people) {
      const results = await invitations.invite({
        people: people.slice(at, at + invitationLimits.people),
        addressOnly: true,
      });
      for (const { username } of results.filter(isInvited)) missing.delete(username);
    }
  } catch (error) {
    if (!(error instanceof ClientError)) throw error;
    output.note(printable(error.message));
  }
  if (missing.size > 0)
    output.note(
      `No address was stored for: ${printable([...missing].join(', '))}. Inviting them by address would create second accounts.`,
    );
}
