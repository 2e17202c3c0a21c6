import type { Key, Store } from '../../storage/kv/store.js';
import { ChatError } from '../errors/chat-error.js';
import { findProfile, profileCheck } from '../people/account-lookup.js';
import { foldUsername } from '../people/username.js';
import type { GroupEntryRecord } from '../tables/group-tables.js';
import { tables } from '../tables/tables.js';
import { applied, optimistically, readRecord } from '../store-access/optimistic.js';
import { threadKeys } from '../tables/thread-keys.js';
import { encodeGroupEntry, readEntryPages } from './conversation-entries.js';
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
  async enter(accountId: string, groupId: string): Promise<Newcomer | undefined> {
    const { store } = this;
    const key = tables.groupEntry.key(accountId, groupId);
    const { newcomer } = await optimistically(async () => {
      const profile = await findProfile(store, accountId);
      if (!profile) return { newcomer: undefined };
      const { username } = profile.record;
      const folded = foldUsername(username);
      const { results } = await store.read([{ key }, { key: tables.member.key(groupId, folded) }]);
      const [found, row] = [results[0]?.[0], results[1]?.[0]];
      const entry = found ? tables.groupEntry.decode(found.value) : noGroupEntry;
      if (!entry.joined && (await this.isFull(accountId))) {
        throw new ChatError('GROUPS_TOO_MANY', { about: username });
      }
      const member = row && tables.member.decode(row.value);
      const turn = Math.max(entry.turn, member?.accountId === accountId ? member.turn : 0) + 1;
      const value = encodeGroupEntry({
        ...entry,
        ...endedMark(entry),
        unreadFrom: entry.joined ? entry.unreadFrom : 0,
        joined: true,
        turn,
      });
      const checks = [profileCheck(accountId, profile), { key, revision: found?.revision ?? null }];
      const result = await store.commit({ checks, writes: [{ type: 'put', key, value }] });
      return result.ok
        ? { newcomer: { accountId, username, folded, turn, readSeq: entry.readSeq } }
        : undefined;
    });
    return newcomer;
  }

  /** Entries of groups that the user has left don't count. */
  async isFull(accountId: string): Promise<boolean> {
    const { store } = this;
    const range = tables.groupEntry.range(accountId);
    if ((await store.count(range)) < maxGroups) return false;
    let joined = 0;
    for await (const { entries } of readEntryPages(store, range)) {
      joined += entries.filter(({ value }) => tables.groupEntry.decode(value).joined).length;
    }
    return joined >= maxGroups;
  }

  /** Whether all these accounts still exist and are active. */
  async active(accountIds: readonly string[]): Promise<boolean> {
    const { results } = await this.store.read(accountIds.map((id) => ({ key: tables.profile.key(id) })));
    return results.every(([entry]) => entry && tables.profile.decode(entry.value).state === 'active');
  }

  /** Throws ACCOUNT_NOT_FOUND unless all their accounts are active. */
  async requireActive(newcomers: readonly Newcomer[]): Promise<void> {
    if (newcomers.length > 0 && !(await this.active(newcomers.map(({ accountId }) => accountId))))
      throw new ChatError('ACCOUNT_NOT_FOUND');
  }

  /** Those of these accounts that block `blockedId`. */
  async blocking(accountIds: readonly string[], blockedId: string): Promise<ReadonlySet<string>> {
    const { results } = await this.store.read(
      accountIds.map((id) => ({ key: tables.block.key(id, blockedId) })),
    );
    return new Set(accountIds.filter((_, i) => results[i]?.[0]));
  }

  /**
   * Marks a group as left, unless the user has begun to join again. `turn`: from the user's row in the group.
   */
  async markLeft(accountId: string, groupId: string, turn: number, memberRows: MemberRows): Promise<void> {
    const { store } = this;
    const key = tables.groupEntry.key(accountId, groupId);
    await optimistically(async () => {
      const found = await readRecord(store, key, tables.groupEntry);
      // Somebody who comes back finds the positions in threads again, unless the group is deleted.
      const ranges = [
        threadKeys.positions(accountId, groupId),
        tables.mergedPositions.range(accountId, groupId),
      ];
      const positions =
        turn === Number.MAX_SAFE_INTEGER
          ? ranges.map((range) => ({ type: 'deleteRange' as const, ...range }))
          : [];
      if (!found || found.record.turn > turn) return true;
      if (!found.record.joined) {
        if (positions.length === 0) return true;
        const { results } = await store.read(ranges.map((range) => ({ ...range, limit: 1 })));
        if (results.flat().length === 0) return true;
        return applied(await store.commit({ reserve: true, checks: [], writes: positions }));
      }
      const value = encodeGroupEntry({ ...found.record, ...movedTo('main', found.record, 0), joined: false });
      const checks = [{ key, revision: found.revision }];
      const ended = memberRows(accountId, groupId).map((row) => ({ type: 'delete' as const, key: row.key }));
      const writes = [{ type: 'put' as const, key, value }, ...ended, ...positions];
      return applied(await store.commit({ reserve: true, checks, writes }));
    });
  }
}
