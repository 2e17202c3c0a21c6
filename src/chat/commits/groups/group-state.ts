import type { Store } from '../../../storage/kv/store.js';
import type { Member } from '../../context/types.js';
import type { ReportedRecord } from '../../tables/block-tables.js';
import type { GroupHeadRecord, GroupRecord, MemberRecord } from '../../tables/group-tables.js';
import { tables } from '../../tables/tables.js';
import type { Senders } from '../../tables/sender-blocks.js';
import { readAll } from '../../store-access/read-all.js';
import { readRow } from '../../store-access/read-rows.js';
import type { LogState } from '../messages/log-commit-builder.js';
import type { ThreadBase } from '../threads/thread-base.js';

/** A group as stored at one revision of its head. */
export type GroupState = LogState & {
  readonly head: GroupHeadRecord;
  /** Undefined if the group was deleted, or its creation was abandoned. */
  readonly group: GroupRecord | undefined;
  /**
   * Cache of members by folded username; undefined: no such member. Valid while `head.changes` stays the
   * same.
   */
  readonly members: Map<string, MemberRecord | undefined>;
  /** Rows of senders that deletions in the current commit change. */
  readonly blocks: Map<number, Senders>;
  /** Authors of the messages that the current commit replies to, by number. */
  readonly authors: Map<number, Member>;
  readonly reported: ReportedRecord;
  /** The threads that the current commit changes. */
  threads?: ThreadBase;
};

const nothingReported: ReportedRecord = { seqs: [], first: [] };

export async function readGroup(
  store: Pick<Store, 'read'>,
  groupId: string,
  before?: GroupState,
): Promise<GroupState | undefined> {
  const { results } = await store.read([
    { key: tables.group.key(groupId) },
    { key: tables.groupHead.key(groupId) },
  ]);
  const [group, stored] = [results[0]?.[0], results[1]?.[0]];
  if (!stored) return undefined;
  const head = tables.groupHead.decode(stored.value);
  const reported = head.reports > 0 ? await readRow(store, tables.reported.at(groupId)) : undefined;
  return {
    head,
    revision: stored.revision,
    group: group && !head.closed ? tables.group.decode(group.value) : undefined,
    members: before?.head.changes === head.changes ? before.members : new Map<string, MemberRecord>(),
    blocks: new Map(),
    authors: new Map(),
    reported: reported?.record ?? nothingReported,
  };
}

/** Adds members to the cache that are not in it yet. */
export async function readMembers(
  store: Pick<Store, 'read'>,
  groupId: string,
  members: GroupState['members'],
  names: readonly string[],
): Promise<void> {
  const missing = [...new Set(names)].filter((name) => !members.has(name));
  const rows = await readAll(
    store,
    missing.map((name) => ({ key: tables.member.key(groupId, name) })),
  );
  missing.forEach((name, i) => {
    const entry = rows[i]?.[0];
    members.set(name, entry && tables.member.decode(entry.value));
  });
}
