import type { Key, Store } from '../../storage/kv/store.js';
import { isSystemGroup } from '../context/system-ids.js';
import { ChatError } from '../errors/chat-error.js';
import { activeProfile } from '../people/account-lookup.js';
import { foldUsername } from '../people/username.js';
import { read, readRow, readSnapshot } from '../store-access/read-rows.js';
import { transact } from '../store-access/transaction.js';
import type { GroupEntryRecord, MemberRecord } from '../tables/group-tables.js';
import { tables } from '../tables/tables.js';
import { readEntryPages } from './conversation-entries.js';
import { movedTo, neverMoved } from './sections.js';
import { endedMark } from './unread-marks.js';

/** Maximum number of groups that one person can be in. */
const maxGroups = 2_000;

/** A person who is about to become a member. */
export type Newcomer = {
  readonly accountId: string;
  readonly username: string;
  readonly folded: string;
  /** The turn of the person's new entry. */
  readonly turn: number;
  /** The read cursor of an earlier membership; 0: none. */
  readonly readSeq: number;
};

/** The rows of features in a user's partition that are deleted when the user leaves a group. */
export type MemberRows = (accountId: string, groupId: string) => readonly { readonly key: Key }[];

export const noGroupEntry: GroupEntryRecord = {
  readSeq: 0,
  notifications: '',
  notificationsUntil: 0,
  lastHidden: 0,
  joined: false,
  turn: 0,
  marked: '',
  markedAt: 0,
  answersRead: 0,
  threadsChecked: 0,
  threadsOpen: [],
  ...neverMoved,
};

/**
 * Manages the entries of groups in their members' partitions. An entry is written before its user becomes a
 * member, so that the deletion of the account finds all of its groups. It stays after the user has left, so
 * that the user's other devices learn of it. Only the group's partition decides who is a member.
 */
export class GroupEntries {
  constructor(private readonly store: Store) {}

  /**
   * Writes the entry of a user who is about to join. Its turn is higher than that of the user's row in the
   * group. Returns undefined when the account is gone. Throws GROUPS_TOO_MANY.
   */
  async enter(accountId: string, groupId: string, usesReserve = false): Promise<Newcomer | undefined> {
    const { store } = this;
    const place = tables.groupEntry.at(accountId, groupId);
    return transact(store, async (tx) => {
      const profile = activeProfile(await tx.readRow(tables.profile.at(accountId)));
      if (!profile) return undefined;
      const { username } = profile.record;
      const folded = foldUsername(username);
      const [found, row] = await read(store, [place, tables.member.at(groupId, folded)]);
      const entry = found?.record ?? noGroupEntry;
      if (!isMember(accountId, row?.record) && (await this.isFull(accountId, folded))) {
        throw new ChatError('GROUPS_TOO_MANY', { about: username });
      }
      const turn = Math.max(entry.turn, row?.record.accountId === accountId ? row.record.turn : 0) + 1;
      const unreadFrom = entry.joined ? entry.unreadFrom : 0;
      tx.check(place, found);
      tx.put(place, { ...entry, ...endedMark(entry), unreadFrom, joined: true, turn });
      if (usesReserve || isSystemGroup(groupId)) tx.useReserve();
      return { accountId, username, folded, turn, readSeq: entry.readSeq };
    });
  }

  /** Only memberships count. An entry also says `joined` after an addition or a creation that was refused. */
  async isFull(accountId: string, folded: string): Promise<boolean> {
    const { store } = this;
    const range = tables.groupEntry.range(accountId);
    if ((await store.count(range)) < maxGroups) return false;
    let joined = 0;
    for await (const { ids, entries } of readEntryPages(store, range)) {
      const { rows } = await readSnapshot(
        store,
        ids.filter((_, i) => entries[i]?.record.joined).map((id) => tables.member.at(id, folded)),
      );
      joined += rows.filter((row) => isMember(accountId, row?.record)).length;
    }
    return joined >= maxGroups;
  }

  /** Whether all these accounts still exist and are active. */
  async active(accountIds: readonly string[]): Promise<boolean> {
    const { rows } = await readSnapshot(
      this.store,
      accountIds.map((id) => tables.profile.at(id)),
    );
    return rows.every(activeProfile);
  }

  /** Throws ACCOUNT_NOT_FOUND unless all their accounts are active. */
  async requireActive(newcomers: readonly Newcomer[]): Promise<void> {
    if (newcomers.length > 0 && !(await this.active(newcomers.map(({ accountId }) => accountId))))
      throw new ChatError('ACCOUNT_NOT_FOUND');
  }

  /** Those of these accounts that block `blockedId`. */
  async blocking(accountIds: readonly string[], blockedId: string): Promise<ReadonlySet<string>> {
    const { rows } = await readSnapshot(
      this.store,
      accountIds.map((id) => tables.block.at(id, blockedId)),
    );
    return new Set(accountIds.filter((_, i) => rows[i]));
  }

  /**
   * Marks a group as left, unless the user has begun to join again. `turn`: from the user's row in the group.
   */
  async markLeft(accountId: string, groupId: string, turn: number, memberRows: MemberRows): Promise<void> {
    const { store } = this;
    // Somebody who comes back finds the positions in threads again, unless the group is deleted.
    const isDeleted = turn === Number.MAX_SAFE_INTEGER;
    const positions = isDeleted
      ? [
          tables.position.between([accountId, groupId, 0], [accountId, groupId, Number.MAX_SAFE_INTEGER]),
          tables.mergedPositions.range(accountId, groupId),
        ]
      : [];
    await transact(store, async (tx) => {
      const found = await readRow(store, tables.groupEntry.at(accountId, groupId));
      if (!found || found.record.turn > turn) return;
      if (found.record.joined) {
        tx.replace(found, { ...found.record, ...movedTo('main', found.record, 0), joined: false });
        for (const row of memberRows(accountId, groupId)) tx.delete(row);
      } else {
        const left = await read(
          store,
          positions.map((range) => range.first(1)),
        );
        if (left.every((rows) => rows.length === 0)) return;
      }
      for (const range of positions) tx.delete(range);
      tx.useReserve();
    });
  }
}

function isMember(accountId: string, member: MemberRecord | undefined): boolean {
  return member?.accountId === accountId && member.state === 'in';
}
