import type { Key, Store } from '../../storage/kv/store.js';
import type { Time } from '../context/types.js';
import { foldUsername } from '../people/username.js';
import { tables } from '../tables/tables.js';
import { resetLife } from '../tables/service-tables.js';
import { read, readRows } from '../store-access/read-rows.js';
import { recentAuditEntries } from './recent-audit-entries.js';
import { isStaff, type Staff } from './staff.js';

type Reader = Pick<Store, 'read'>;

/**
 * The invitations and links for passwords that their makers could not create any more after a change of the
 * staff. Whoever has made a link knows it, and could come back with it, or take an account that has since got a role.
 */
export async function orphanedLinks(
  store: Reader,
  before: Staff,
  after: Staff,
  now: Time,
): Promise<readonly { readonly key: Key }[]> {
  const demoted = before.record.accountIds.filter(
    (id) => after.roleOf(id) !== 'owner' && after.roleOf(id) !== before.roleOf(id),
  );
  const promoted = after.record.accountIds.filter((id) => !before.roleOf(id));
  if (demoted.length === 0 && promoted.length === 0) return [];

  // An invitation has only the name of its maker, so it also ends if an operator with that name has made it.
  const roles = new Map(demoted.map((id) => [foldUsername(before.nameOf(id)), after.roleOf(id)]));
  const invitations = (await readRows(store, tables.serviceInvitation.range())).filter(({ record }) => {
    const { creator, role } = record;
    const name = foldUsername(creator);
    return roles.has(name) && (!roles.get(name) || isStaff(role));
  });

  const subjects = [...(await resetMakers(store, now - resetLife.first))].filter(
    ([subject, maker]) =>
      (demoted.includes(maker) || promoted.includes(subject)) && !mayReset(after, maker, subject),
  );
  const resets = await read(
    store,
    subjects.map(([subject]) => tables.reset.at(subject)),
  );
  return [...invitations, ...resets.filter((row) => row !== undefined)];
}

/** `maker` is empty for an operator. */
function mayReset(staff: Staff, maker: string, subject: string): boolean {
  const role = maker === '' ? 'owner' : staff.roleOf(maker);
  return role === 'owner' || (role === 'administrator' && !staff.roleOf(subject));
}

/** Who has made the latest link for the password of each account since a time, by ids. Only the audit log knows it. */
export async function resetMakers(store: Reader, since: Time): Promise<ReadonlyMap<string, string>> {
  const makers = new Map<string, string>();
  for await (const { action, subjectId, actorId } of recentAuditEntries(store, since))
    if (action === 'account.reset-link' && !makers.has(subjectId)) makers.set(subjectId, actorId);
  return makers;
}
