import { isBot } from '../../../model/bots.js';
import { isEncrypted } from '../../../model/content/encryption.js';
import { maxMembers } from '../../../model/limits.js';
import type { Entry, ReadRequest, Store } from '../../../storage/kv/store.js';
import type { MemberRole } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import { requireWritable } from '../../membership/group-permissions.js';
import type { Newcomer } from '../../membership/group-entries.js';
import { foldUsername } from '../../people/username.js';
import type { GroupRecord, MemberRecord } from '../../tables/group-tables.js';
import { closedAt, openedAt, union, type Readable } from '../../tables/readable-ranges.js';
import { tables } from '../../tables/tables.js';
import { readAll } from '../../store-access/read-all.js';
import { Overtaken } from './group-change.js';
import type { GroupCommitBuilder } from './group-commit-builder.js';
import { readMembers, type GroupState } from './group-state.js';

// Changes of a group's members, to be combined in one commit.

/** Maximum number of owners and moderators together. */
const maxRoles = 100;
/** Number of people per read when searching for a new owner. */
const page = 250;

/**
 * Adds people who are not members, and returns their numbers. `granted`: older messages that they may read,
 * in addition to those that every newcomer may read. Skips people who have joined and gone since their entry
 * was written, so that a retry does not undo a removal. The caller adds the message that announces them.
 * Throws GROUP_FULL or GROUP_ARCHIVED, and ENCRYPTION_EXCLUDES in an encrypted group unless `isSigned`: the commit also
 * has a member's signed roster entry.
 */
export function admit(
  draft: GroupCommitBuilder,
  newcomers: readonly Newcomer[],
  granted: Readable,
  { isSigned = false } = {},
): readonly number[] {
  if (isEncrypted(draft.groupId) && !isSigned) throw new ChatError('ENCRYPTION_EXCLUDES');
  const known = newcomers.map((newcomer) => {
    const member = draft.member(newcomer.folded);
    return { newcomer, member: member?.accountId === newcomer.accountId ? member : undefined };
  });
  const fresh = known.filter(
    ({ newcomer, member }) => !member || (member.state !== 'in' && member.turn < newcomer.turn),
  );
  if (fresh.length > 0) requireWritable(draft.group);
  const count = (draft.head?.memberCount ?? 0) + fresh.length;
  if (count > maxMembers) throw new ChatError('GROUP_FULL');
  const since = (draft.head?.seq ?? 0) + 1;
  const numbers = fresh.map(({ newcomer, member }) => {
    const { accountId, username, turn } = newcomer;
    const number = member?.number ?? draft.newNumber(accountId, username);
    // A member who left gets the former role back if the limit permits it.
    const role = member?.state === 'left' && hasRoom(draft.group) ? member.role : 'member';
    // A returning member has no keys for the edits that were made in the meantime.
    const earlier = isSigned ? [] : (member?.readable ?? []);
    const readable = openedAt(union(union(earlier, draft.group.newcomers), granted), since);
    const readBefore = member ? readUntilNow(draft.group, member, newcomer.readSeq) : [];
    draft.setMember({ accountId, username, number, role, state: 'in', turn, since, readable, readBefore });
    if (role !== 'member') draft.setGroup(withRole(draft.group, number, role));
    return number;
  });
  if (numbers.length > 0) draft.changeHead({ memberCount: count });
  return numbers;
}

/** What a returning member had read before, as far as the group shows who has read it. */
function readUntilNow(
  { readersFrom }: GroupRecord,
  { since, readable, readBefore }: MemberRecord,
  readSeq: number,
): Readable {
  if (readersFrom === 0) return [];
  // The readable messages end where the last membership did.
  const end = Math.min(readSeq + 1, readable.at(-1) ?? 0);
  return since > 0 && since + 1 < end ? union(readBefore, [since + 1, end]) : readBefore;
}

/**
 * Pretends to add people who block the caller: the group sees them join and leave at once, and they notice
 * nothing. Returns their rows. The caller adds the messages that announce both.
 */
export function turnAway(draft: GroupCommitBuilder, newcomers: readonly Newcomer[]): readonly MemberRecord[] {
  return newcomers.flatMap((newcomer) => {
    const { accountId, folded, turn } = newcomer;
    const known = draft.member(folded);
    const before = known?.accountId === accountId ? known : undefined;
    if (before && (before.state === 'in' || before.turn >= turn)) return [];
    const member: MemberRecord = { ...(before ?? introduce(draft, newcomer)), state: 'left', turn };
    draft.setMember(member);
    return [member];
  });
}

/** The first record of a person who was never a member. */
export function introduce(draft: GroupCommitBuilder, { accountId, username, turn }: Newcomer): MemberRecord {
  const number = draft.newNumber(accountId, username);
  return {
    accountId,
    username,
    number,
    role: 'member',
    state: 'left',
    turn,
    since: 0,
    readable: [],
    readBefore: [],
  };
}

/** Ends a membership. The person can't read later messages. */
export function dismiss(
  draft: GroupCommitBuilder,
  member: MemberRecord,
  state: 'left' | 'removed' | 'banned',
): MemberRecord {
  const next = (draft.head?.seq ?? 0) + 1;
  const gone: MemberRecord = {
    ...member,
    state,
    role: state === 'left' ? member.role : 'member',
    turn: member.turn + 1,
    readable: closedAt(member.readable, next),
  };
  draft.setMember(gone);
  if (member.role !== 'member') draft.setGroup(withRole(draft.group, member.number, 'member'));
  draft.changeHead({ memberCount: (draft.head?.memberCount ?? 1) - 1 });
  return gone;
}

/** Throws ROLES_TOO_MANY. */
export function setRole(draft: GroupCommitBuilder, member: MemberRecord, role: MemberRole): void {
  if (member.role === 'member' && role !== 'member' && !hasRoom(draft.group))
    throw new ChatError('ROLES_TOO_MANY');
  draft.setGroup(withRole(draft.group, member.number, role));
  draft.setMember({ ...member, role });
}

function hasRoom({ owners, moderators }: GroupRecord): boolean {
  return owners.length + moderators.length < maxRoles;
}

function withRole(group: GroupRecord, number: number, role: MemberRole): GroupRecord {
  const without = (numbers: readonly number[]) => numbers.filter((one) => one !== number);
  const owners = without(group.owners);
  const moderators = without(group.moderators);
  return {
    ...group,
    owners: role === 'owner' ? [...owners, number] : owners,
    moderators: role === 'moderator' ? [...moderators, number] : moderators,
  };
}

/** The result of `findHeir`: the folded username of the new owner, if the group needs one, and who owned it before. */
export type Heir = {
  readonly name: string | undefined;
  readonly owners: readonly number[];
  /** Number of the other members, if all of them are bots. */
  readonly bots?: number;
};

/**
 * Finds the new owner of a group whose owner leaves, unless another owner can log in: the longest-serving
 * moderator, or else the member who joined first. Accounts that are disabled and guests can't run a group.
 * `orAnybody`: takes one of them if there is nobody else, as a group always has an owner. Undefined if the
 * person is no owner, or the last member. Adds the members it reads to `state.members`.
 */
export async function findHeir(
  store: Pick<Store, 'read'>,
  groupId: string,
  state: GroupState | undefined,
  folded: string,
  { orAnybody = true } = {},
): Promise<Heir | undefined> {
  const group = state?.group;
  const leaving = state?.members.get(folded);
  if (!group || leaving?.state !== 'in' || leaving.role !== 'owner' || state.head.memberCount < 2)
    return undefined;
  const { owners, moderators } = group;
  let anybody: string | undefined;
  const bots = new Set<string>();
  /** The first of these people who can run the group. */
  const findAble = async (requests: readonly ReadRequest[]) => {
    const people = (await readAll(store, requests)).flat();
    const names = people.map(({ value }) => foldUsername(tables.person.decode(value).username));
    const others = names.filter((name) => name !== '' && name !== folded);
    await readMembers(store, groupId, state.members, others);
    const present = others.filter((name) => state.members.get(name)?.state === 'in');
    for (const name of present.filter(isBot)) bots.add(name);
    const members = present.filter((name) => !isBot(name));
    anybody ??= members[0];
    const accounts = await readAll(
      store,
      members.map((name) => ({ key: tables.account.key(name) })),
    );
    return members.find((_, i) => canRun(accounts[i]?.[0]));
  };
  const byNumber = (numbers: readonly number[]) =>
    numbers.map((number) => ({ key: tables.person.key(groupId, number) }));
  const others = owners.filter((number) => number !== leaving.number);
  if ((await findAble(byNumber(others))) !== undefined) return { name: undefined, owners };
  let name = await findAble(byNumber(moderators));
  // Numbers are assigned in the order in which people first joined.
  for (let from = 1; name === undefined && from <= state.head.lastNumber; from += page) {
    name = await findAble([
      { start: tables.person.key(groupId, from), end: tables.person.key(groupId, from + page) },
    ]);
  }
  if (name !== undefined || !orAnybody || others.length > 0) return { name, owners };
  // Without an owner, the group could never be run again. If all others have just left, `heirOf` notices.
  if (anybody !== undefined) return { name: anybody, owners };
  return bots.size === 0 ? undefined : { name: undefined, owners, bots: bots.size };
}

/** Whether nobody but bots would be left without the person for whom `findHeir` has found this. */
export function isLastPerson(draft: GroupCommitBuilder, found: Heir | undefined): boolean {
  return draft.head?.memberCount === 1 + (found?.bots ?? 0);
}

/** Whether the account in this row can run a group. */
export function canRun(entry: Entry | undefined): boolean {
  const account = entry && tables.account.decode(entry.value);
  return account?.state === 'active' && account.role !== 'guest';
}

/**
 * Checks the result of `findHeir` within the commit, and returns the new owner. Undefined if the group needs
 * none. Throws Overtaken if the person found has left too, or the group has other owners now.
 */
export function heirOf(
  draft: GroupCommitBuilder,
  leaving: MemberRecord,
  found: Heir | undefined,
): MemberRecord | undefined {
  const { owners } = draft.group;
  if ((draft.head?.memberCount ?? 0) < 2 || !owners.includes(leaving.number)) return undefined;
  if (found?.owners.join() !== owners.join() || found.bots !== undefined) throw new Overtaken();
  if (found.name === undefined) return undefined;
  const heir = draft.member(found.name);
  if (heir?.state !== 'in' || heir.number === leaving.number) throw new Overtaken();
  return heir;
}

/** Makes the heir an owner. Call this before `dismiss`. */
export function promote(
  draft: GroupCommitBuilder,
  predecessor: number,
  heir: MemberRecord | undefined,
): void {
  if (!heir) return;
  setRole(draft, heir, 'owner');
  draft.announce(predecessor, 'role', { subjects: [heir.number], text: 'owner' });
}
