import { createHash } from 'node:crypto';
import type { AccountRecord } from '../tables/account-tables.js';

/** The id of the account record that holds a team's name. It follows from the name, so a retry recognises the record. */
export function teamReservationId(name: string): string {
  return createHash('sha256').update(`team ${name}`).digest().subarray(0, 16).toString('base64url');
}

/** Whether the record holds the name of a present or deleted team, and never was an account. */
export function isTeamReservation({
  id,
  username,
  state,
}: Pick<AccountRecord, 'id' | 'username'> & {
  readonly state?: AccountRecord['state'] | undefined;
}): boolean {
  return state === 'reserved' && id === teamReservationId(username);
}
