import type { Store } from '../../storage/kv/store.js';
import { checkConversationId, isGroupId } from '../context/ids.js';
import { requireReach } from '../context/reach.js';
import type { Caller } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import type { LogHead } from '../message-log/log-ends.js';
import { directMembers, type MemberLookup } from '../message-log/member-lookup.js';
import { callerProfile } from '../people/account-lookup.js';
import { mayBrowse } from '../people/restrictions.js';
import type { Usernames } from '../people/usernames.js';
import { readSnapshot, type Query, type Results } from '../store-access/read-rows.js';
import type { GroupHeadRecord, GroupRecord, MemberRecord } from '../tables/group-tables.js';
import { union, type Readable } from '../tables/readable-ranges.js';
import type { RefOf, RowOf } from '../tables/table.js';
import type { MessageRecord } from '../tables/message-record.js';
import { tables, type HeadRecord, type InfoRecord } from '../tables/tables.js';
import { readableBy } from './direct-heads.js';
import type { DirectRecords } from './direct-records.js';
import type { GroupPeople } from './group-people.js';
import { isJoinable, requireWritable } from './group-permissions.js';

/** What a listener may read of a conversation, as of `revision`. `gone`: it has left the conversation. */
export type ListenerAccess = {
  readonly revision: number;
  readonly readable: Readable;
  readonly moderates?: boolean;
  /** In a group: the member's number. */
  readonly number?: number;
  readonly gone?: true;
};

/** A conversation as one of its members may see it, read from one snapshot. */
export type Access = {
  readonly id: string;
  readonly head: LogHead;
  readonly headRevision: number;
  /** The member's number in this conversation. Messages refer to people by number. */
  readonly self: number;
  readonly readable: Readable;
  /** Revision of the record that proves the membership. */
  readonly memberRevision: number;
} & (
  | { readonly kind: 'direct'; readonly head: HeadRecord; readonly info: InfoRecord }
  | {
      readonly kind: 'group';
      readonly head: GroupHeadRecord;
      readonly member: MemberRecord;
      /** The reader has not joined: `member` is not stored, and has the number 0. */
      readonly isPreview?: true;
    }
);

export type GroupAccess = Access & { readonly kind: 'group' };
export type DirectAccess = Access & { readonly kind: 'direct' };

/** The account that has this access. */
export function accountIdOf(access: Access): string {
  return access.kind === 'group' ? access.member.accountId : (access.info.memberIds[access.self] ?? '');
}

/** `preview`: also admits a non-member to a group that allows it. Only for reads that leave nothing behind. */
export type AccessOptions = { readonly preview?: boolean | undefined };

type MemberRow = RowOf<typeof tables.member> | undefined;
type GroupHeadRow = RowOf<typeof tables.groupHead> | undefined;

/** The rows that prove a membership. Those of the other kind of conversation are undefined. */
export type AccessQueries = readonly [
  info: RefOf<typeof tables.info> | undefined,
  head: RefOf<typeof tables.head> | undefined,
  member: RefOf<typeof tables.member> | undefined,
  groupHead: RefOf<typeof tables.groupHead> | undefined,
  previewed: RefOf<typeof tables.group> | undefined,
];

/** Undefined when the account is not a member. Takes the results of `Accesses.queries`. */
export function accessIn(
  accountId: string,
  id: string,
  [info, head, member, groupHead, previewed]: Results<AccessQueries>,
): Access | undefined {
  if (!isGroupId(id)) return decodeDirectAccess(accountId, id, info, head);
  return (
    decodeGroupAccess(accountId, id, member, groupHead) ??
    decodePreview(accountId, id, member, groupHead, previewed)
  );
}

/** Guests and bots never get a preview. */
export function previewFor(caller: Caller, isWanted = true): AccessOptions {
  return { preview: isWanted && mayBrowse(caller) };
}

/** Whether members of the service can read the group before joining. */
export function hasPreview(group: GroupRecord, head: GroupHeadRecord): boolean {
  return (
    !head.closed && group.preview && (isJoinable(group) || (group.archivePreview && group.join === 'open'))
  );
}

/**
 * Decides who may see a conversation (G11). The rows that prove a membership are read in the same snapshot as the data
 * that a member asks for, so that both belong together.
 */
export class Accesses {
  constructor(
    private readonly store: Store,
    private readonly usernames: Usernames,
    private readonly people: GroupPeople,
  ) {}

  /** For a read that `find` cannot make. Pass the results to `accessIn`. Throws SESSION_ENDED when the account is gone. */
  async queries(accountId: string, id: string, { preview }: AccessOptions = {}): Promise<AccessQueries> {
    if (!isGroupId(id)) return [tables.info.at(id), tables.head.at(id), undefined, undefined, undefined];
    const member = tables.member.at(id, await this.usernames.of(accountId));
    return [undefined, undefined, member, tables.groupHead.at(id), preview ? tables.group.at(id) : undefined];
  }

  /** Undefined when the account is not a member. Also reads further `queries` from the same snapshot. */
  async find<const Queries extends readonly Query[] = []>(
    accountId: string,
    id: string,
    queries?: Queries,
    options?: AccessOptions,
  ): Promise<{ readonly access: Access | undefined; readonly rows: Results<Queries> }> {
    const about = await this.queries(accountId, id, options);
    const more = queries ?? [];
    const [own, ...rows] = (await readSnapshot(this.store, [about, ...more])).rows;
    return { access: accessIn(accountId, id, own), rows: rows as Results<Queries> };
  }

  /** For each of many groups, the queries for `decodeGroupAccess`. */
  async queriesOfGroups(accountId: string, ids: readonly string[]) {
    const folded = await this.usernames.of(accountId);
    return ids.map((id) => [tables.member.at(id, folded), tables.groupHead.at(id)] as const);
  }

  /** Throws CONVERSATION_NOT_FOUND, or SESSION_ENDED when the account is gone. */
  async require(caller: Caller, id: string, options?: AccessOptions): Promise<Access> {
    return (await this.read(caller, id, [], options)).access;
  }

  /** Like `require`, and reads further `queries` from the same snapshot. */
  async read<const Queries extends readonly Query[]>(
    caller: Caller,
    id: string,
    queries: Queries,
    options?: AccessOptions,
  ): Promise<{ readonly access: Access; readonly rows: Results<Queries> }> {
    const { accountId } = caller;
    checkConversationId(id);
    requireReach(caller, id);
    const { access, rows } = await this.find(accountId, id, queries, options);
    if (access) return { access, rows };
    await callerProfile(this.store, accountId);
    throw new ChatError('CONVERSATION_NOT_FOUND');
  }

  /** Like `require`, for a group. Also throws NOT_A_GROUP. */
  async requireGroup(caller: Caller, id: string): Promise<GroupAccess> {
    const access = await this.require(caller, id);
    if (access.kind !== 'group') throw new ChatError('NOT_A_GROUP');
    return access;
  }

  /** Like `require`, and also throws GROUP_ARCHIVED. For work that precedes the commit, which checks again. */
  async requireWritable(caller: Caller, id: string): Promise<void> {
    const { rows } = await this.read(caller, id, [isGroupId(id) ? tables.group.at(id) : undefined]);
    if (rows[0]) requireWritable(rows[0].record);
  }

  /** Finds the people to whom these messages refer by number. `others`: further numbers to look up. */
  async membersIn(
    access: Access,
    messages: readonly MessageRecord[],
    others: readonly number[] = [],
  ): Promise<MemberLookup> {
    return access.kind === 'direct'
      ? directMembers(access.info)
      : this.people.of(access.id, messages, others, access.head.changes);
  }
}

/** Undefined when the account is not one of the two. */
export function decodeDirectAccess(
  accountId: string,
  id: string,
  about: DirectRecords['info'] | undefined,
  stored: DirectRecords['head'] | undefined,
): DirectAccess | undefined {
  if (!about || !stored) return undefined;
  const info = about.record;
  const self = info.memberIds.indexOf(accountId);
  if (self < 0) return undefined;
  const head = stored.record;
  return {
    kind: 'direct',
    id,
    head,
    headRevision: stored.revision,
    info,
    self,
    readable: readableBy(head, accountId),
    memberRevision: about.revision,
  };
}

/** What somebody could read after joining now. Undefined if the group allows no preview, or has banned the person. */
function decodePreview(
  accountId: string,
  id: string,
  row: MemberRow,
  stored: GroupHeadRow,
  settings: RowOf<typeof tables.group> | undefined,
): GroupAccess | undefined {
  if (!stored || !settings) return undefined;
  const head = stored.record;
  const group = settings.record;
  const named = row?.record;
  const former = named?.accountId === accountId ? named : undefined;
  if (!hasPreview(group, head) || former?.state === 'banned') return undefined;
  const readable = union(former?.readable ?? [], group.newcomers);
  return {
    kind: 'group',
    id,
    head,
    headRevision: stored.revision,
    member: {
      accountId,
      username: '',
      number: 0,
      role: 'member',
      state: 'left',
      turn: 0,
      since: 0,
      readable,
      readBefore: [],
    },
    self: 0,
    readable,
    memberRevision: settings.revision,
    isPreview: true,
  };
}

/** Undefined when the account is not in the group, or the group was deleted. */
export function decodeGroupAccess(
  accountId: string,
  id: string,
  row: MemberRow,
  stored: GroupHeadRow,
): GroupAccess | undefined {
  if (!row || !stored) return undefined;
  const member = row.record;
  if (member.accountId !== accountId || member.state !== 'in') return undefined;
  const head = stored.record;
  if (head.closed) return undefined;
  return {
    kind: 'group',
    id,
    head,
    headRevision: stored.revision,
    member,
    self: member.number,
    readable: member.readable,
    memberRevision: row.revision,
  };
}
