// The ids of the unnamed groups of some people are a sequence that derives from their accounts. A new group takes the
// first unused id, so people who create it at once contend for one head, on any node, and nothing else is stored.
import { isEncrypted } from '../../model/content/encryption.js';
import { maxTitle } from '../../model/limits.js';
import type { Store } from '../../storage/kv/store.js';
import { unnamedGroupId } from '../context/ids.js';
import { decodeGroupAccess, type Accesses } from '../membership/access.js';
import { readOwnGroups } from '../membership/own-groups.js';
import { foldUsername } from '../people/username.js';
import { read } from '../store-access/read-rows.js';
import type { GroupRecord } from '../tables/group-tables.js';
import { tables } from '../tables/tables.js';

const idsPerRead = 16;

/** The id of the group of exactly these people, or else the id for a new one. */
export async function findUnnamedGroup(
  store: Store,
  accesses: Accesses,
  callerId: string,
  people: { readonly accountIds: readonly string[]; readonly usernames: readonly string[] },
): Promise<{ readonly id: string; readonly exists: boolean }> {
  const { accountIds, usernames } = people;
  // Read first: a group that is created meanwhile is then either found below, or has the next id.
  const used = await usedIds(store, accountIds);
  const own = (await readOwnGroups(store, accesses, callerId)).groups.map(({ id }) => id);
  const settings = await read(
    store,
    own.map((id) => tables.group.at(id)),
  );
  const candidates = own.filter((id, i) => {
    const group = settings[i]?.record;
    if (!group || isEncrypted(id)) return false;
    return isPrivateTalk(group) && (used.includes(id) || isListOf(group.title, usernames));
  });
  const found: { readonly id: string; readonly lastTime: number }[] = [];
  for (const id of candidates) {
    const members = usernames.map((name) => tables.member.at(id, foldUsername(name)));
    const [head, rows] = await read(store, [tables.groupHead.at(id), members]);
    if (!head) continue;
    const { memberCount, lastTime } = head.record;
    const areIn = accountIds.every((one, i) => decodeGroupAccess(one, id, rows[i], head));
    if (areIn && memberCount === accountIds.length) found.push({ id, lastTime });
  }
  const [latest] = found.sort((a, b) => b.lastTime - a.lastTime);
  return { id: latest?.id ?? unnamedGroupId(accountIds, used.length), exists: latest !== undefined };
}

export function titleOfPeople(usernames: readonly string[]): string {
  const title = [...new Set(usernames)].join(', ');
  return title.length > maxTitle ? `${title.slice(0, maxTitle - 1)}…` : title;
}

/** Whether strangers stay out and all members can write. */
export function isPrivateTalk(group: GroupRecord): boolean {
  return group.join === 'invited' && group.handle === '' && group.posting === 'all' && !group.readOnly;
}

/** Imported group chats and groups that grew from a direct conversation have other ids, and such titles. */
function isListOf(title: string, usernames: readonly string[]): boolean {
  const sorted = (names: readonly string[]) => names.map(foldUsername).sort().join(', ');
  return sorted(title.split(', ')) === sorted(usernames);
}

/** A deleted group keeps its head, so the sequence has no gaps. An id that happens to look encrypted is skipped. */
async function usedIds(store: Store, accountIds: readonly string[]): Promise<readonly string[]> {
  const used: string[] = [];
  for (;;) {
    const ids = Array.from({ length: idsPerRead }, (_, i) => unnamedGroupId(accountIds, used.length + i));
    const heads = await read(
      store,
      ids.map((id) => tables.groupHead.at(id)),
    );
    const free = heads.findIndex((head, i) => !head && !isEncrypted(ids[i]));
    if (free >= 0) return [...used, ...ids.slice(0, free)];
    used.push(...ids);
  }
}
