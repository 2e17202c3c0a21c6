import { maxNameLength, namePattern } from '../../model/limits.js';
import type { Store } from '../../storage/kv/store.js';
import { emptyGroupHead } from '../commits/groups/group-commit-builder.js';
import { readGroup } from '../commits/groups/group-state.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Caller } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import { mayBrowse } from '../people/restrictions.js';
import { readRow } from '../store-access/read-rows.js';
import { deleteIfUnchanged, transact } from '../store-access/transaction.js';
import type { GroupRecord } from '../tables/group-tables.js';
import { tables } from '../tables/tables.js';

/**
 * Milliseconds after which the reservation of a handle for a group that does not exist yet can be taken over.
 */
const patience = 10_000;

/**
 * Manages the handles of groups. Each handle is a partition of its own. It is first reserved, and belongs to
 * the group once the group's record names it. Otherwise the next group that wants the handle takes it over.
 *
 * A group reads its head, then reserves the handle, then names it in a commit that checks the head. A group
 * that takes a handle over reads the reservation, then changes the head of the other group, then replaces the
 * reservation it has read. So one of three things happens: the commit of the other group fails, the take-over
 * sees the commit, or it finds a newer reservation.
 */
export class GroupHandles {
  constructor(private readonly context: Pick<ChatContext, 'store' | 'now'>) {}

  /** The id of the group with this handle. Checks no permission. Throws GROUP_NOT_FOUND, or an error about the handle. */
  async require(handle: string): Promise<string> {
    validateHandle(handle);
    const folded = handle.toLowerCase();
    const found = await readRow(this.context.store, tables.handle.at(folded));
    const group = found && (await this.summary(found.record.groupId));
    if (!found || !hasHandle(group, folded)) throw new ChatError('GROUP_NOT_FOUND');
    return found.record.groupId;
  }

  /** Whether the caller may learn that the group exists, without being in it. */
  async isPublicTo(caller: Caller, groupId: string): Promise<boolean> {
    return mayBrowse(caller) && (await this.summary(groupId))?.join === 'open';
  }

  /** The settings of a group; undefined if it does not exist. */
  async summary(groupId: string): Promise<GroupRecord | undefined> {
    return (await readGroup(this.context.store, groupId))?.group;
  }

  /** Reserves a handle for a group. Call this again for each attempt to commit. Throws HANDLE_TAKEN. */
  async reserve(handle: string, groupId: string): Promise<void> {
    const { store, now } = this.context;
    const folded = handle.toLowerCase();
    await transact(store, async (tx) => {
      const found = await tx.readRow(tables.handle.at(folded));
      if (found && found.record.groupId !== groupId) {
        const { groupId: other, time } = found.record;
        const fresh = Math.abs(now() - time) < patience;
        if (
          fresh ||
          hasHandle(await this.summary(other), folded) ||
          hasHandle(await disturb(store, other), folded)
        )
          throw new ChatError('HANDLE_TAKEN');
      }
      tx.put(tables.handle.at(folded), { groupId, time: now() });
    });
  }

  /** Releases a handle, unless the group uses it again or is about to. */
  async release(handle: string, groupId: string): Promise<void> {
    if (handle === '') return;
    const { store } = this.context;
    const folded = handle.toLowerCase();
    const found = await readRow(store, tables.handle.at(folded));
    if (found?.record.groupId !== groupId || hasHandle(await disturb(store, groupId), folded)) return;
    await deleteIfUnchanged(store, found);
  }
}

function hasHandle(group: GroupRecord | undefined, folded: string): boolean {
  return group?.handle.toLowerCase() === folded;
}

/** Throws HANDLE_TOO_LONG or HANDLE_INVALID. */
export function validateHandle(handle: string): void {
  if (handle.length > maxNameLength) throw new ChatError('HANDLE_TOO_LONG');
  if (!namePattern.test(handle)) throw new ChatError('HANDLE_INVALID');
}

/**
 * Changes the head of a group, so that commits prepared before now fail, also one that would create the
 * group. Returns the settings of the group after that.
 */
export async function disturb(store: Store, groupId: string): Promise<GroupRecord | undefined> {
  return transact(store, async (tx) => {
    const [stored, group] = await tx.read([tables.groupHead.at(groupId), tables.group.at(groupId)]);
    const head = stored?.record ?? { ...emptyGroupHead, closed: true };
    tx.put(tables.groupHead.at(groupId), { ...head, changes: head.changes + 1 });
    tx.useReserve();
    return head.closed ? undefined : group?.record;
  });
}
