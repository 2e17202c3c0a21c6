import type { Store } from '../../storage/kv/store.js';
import { foldUsername } from '../people/username.js';
import { read, readSnapshot } from '../store-access/read-rows.js';
import type { GroupEntryRecord } from '../tables/group-tables.js';
import { tables } from '../tables/tables.js';
import { decodeGroupAccess, type Accesses, type GroupAccess } from './access.js';
import { readEntryPages } from './conversation-entries.js';

/** A group as one of its members sees it. */
export type OwnGroup = {
  readonly id: string;
  readonly access: GroupAccess;
  readonly entry: GroupEntryRecord;
  /** Revision of the member's entry. */
  readonly revision: number;
};

/** A group that the user has left or was removed from. */
export type FormerGroup = Pick<OwnGroup, 'id' | 'revision'>;

/** All groups that the account is or was in, as of `revision` or later. */
export async function readOwnGroups(store: Store, accesses: Accesses, accountId: string) {
  const groups: OwnGroup[] = [];
  const former: FormerGroup[] = [];
  let revision: number | undefined;
  for await (const page of readEntryPages(store, tables.groupEntry.range(accountId))) {
    revision ??= page.revision;
    const found = page.entries.map((entry, i) => ({
      id: page.ids[i] ?? '',
      entry: entry.record,
      revision: entry.revision,
    }));
    former.push(...found.filter(({ entry }) => !entry.joined));
    const joined = found.filter(({ entry }) => entry.joined);
    const ids = joined.map(({ id }) => id);
    const { rows } = await readSnapshot(store, await accesses.queriesOfGroups(accountId, ids));
    joined.forEach((own, i) => {
      const [row, head] = rows[i] ?? [];
      const access = decodeGroupAccess(accountId, own.id, row, head);
      if (access) {
        groups.push({ ...own, access });
        return;
      }
      // The deletion of a group closes it first, and updates the members' entries later.
      const closed = head?.record.closed ? head.revision : 0;
      former.push({ id: own.id, revision: Math.max(own.revision, row?.revision ?? 0, closed) });
    });
  }
  return { groups, former, revision: revision ?? 0 };
}

/** The group as it is now, if a message has changed since `own` was read and the user is still a member. */
export async function readIfChanged(
  store: Store,
  accountId: string,
  own: OwnGroup,
): Promise<OwnGroup | undefined> {
  const { id } = own;
  const [member, head, entry] = await read(store, [
    tables.member.at(id, foldUsername(own.access.member.username)),
    tables.groupHead.at(id),
    tables.groupEntry.at(accountId, id),
  ]);
  const access = decodeGroupAccess(accountId, id, member, head);
  if (!access || !entry || access.head.deletions === own.access.head.deletions) return undefined;
  return { id, access, entry: entry.record, revision: entry.revision };
}
