import { createHash } from 'node:crypto';
import type { ChatContext } from '../context/chat-context.js';
import { readRow } from '../store-access/read-rows.js';
import { tryTransact } from '../store-access/transaction.js';
import { plainAccount, type AccountRecord } from '../tables/account-tables.js';
import { tables } from '../tables/tables.js';

/** The id of the account record that holds a team's name. It follows from the name, so a retry recognises the record. */
export function teamReservationId(name: string): string {
  return createHash('sha256').update(`team ${name}`).digest().subarray(0, 16).toString('base64url');
}

/**
 * Reserves the name for a team or a schedule, if it is free. Returns the id that such a reservation has. `renews`: the
 * reservation of a deleted one gets today's date, from which the on-call report counts.
 */
export async function reserveTeamName(
  { store, now }: Pick<ChatContext, 'store' | 'now'>,
  name: string,
  { renews = false } = {},
): Promise<string> {
  const id = teamReservationId(name);
  const place = tables.account.at(name);
  const reservation = { id, username: name, createTime: now(), passwordHash: '' };
  await tryTransact(store, async (tx) => {
    const earlier = renews ? await readRow(store, place) : undefined;
    tx.check(place, earlier && isTeamReservation(earlier.record) ? earlier : undefined);
    tx.put(place, { ...plainAccount, ...reservation, state: 'reserved' });
  });
  return id;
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
