import type { Store } from '../../../storage/kv/store.js';
import type { Time } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import type { GroupPeople } from '../../membership/group-people.js';
import { refusal } from '../../membership/group-permissions.js';
import { findProfile } from '../../people/account-lookup.js';
import { foldUsername } from '../../people/username.js';
import type { GroupRecord, InvitationRecord, MemberRecord } from '../../tables/group-tables.js';
import { intersection, type Readable } from '../../tables/readable-ranges.js';
import { tables } from '../../tables/tables.js';
import { isSuspended } from '../../service/suspension.js';
import { readRow } from '../../store-access/read-rows.js';
import type { GroupCommitBuilder } from './group-commit-builder.js';
import { readMembers, type GroupState } from './group-state.js';

/** An invitation that somebody is using to join. */
export type UsedInvitation = {
  readonly id: string;
  readonly record: InvitationRecord;
  /** Folded username of its creator. */
  readonly creator: string;
};

/** Reads an invitation for `grantedBy`. Throws INVITATION_ENDED. */
export async function readInvitation(
  store: Store,
  groupPeople: GroupPeople,
  groupId: string,
  id: string,
  state: GroupState | undefined,
): Promise<UsedInvitation> {
  const found = await readRow(store, tables.invitation.at(groupId, id));
  if (!found || !state) throw new ChatError('INVITATION_ENDED');
  const { record } = found;
  const people = await groupPeople.of(groupId, [], [record.creator]);
  const creator = foldUsername(people(record.creator).username);
  await readMembers(store, groupId, state.members, [creator]);
  if (!(await isCreatorActive(store, state, creator))) throw new ChatError('INVITATION_ENDED');
  return { id, record, creator };
}

/** The older messages that the invitation makes readable. Throws INVITATION_ENDED. */
export function grantedBy(draft: GroupCommitBuilder, { id, record, creator }: UsedInvitation): Readable {
  const invitation = draft.invitations.has(id) ? draft.invitations.get(id) : record;
  const member = draft.member(creator);
  if (!invitation || !member || !lets(invitation, member, draft.group, draft.now)) {
    throw new ChatError('INVITATION_ENDED');
  }
  // Newcomers can't read more than the creator of the invitation can read now.
  return intersection(invitation.readable, member.readable);
}

/** Counts one more use. */
export function countUse(draft: GroupCommitBuilder, { id, record }: UsedInvitation): void {
  const invitation = draft.invitations.get(id) ?? record;
  const used = { ...invitation, uses: invitation.uses + 1 };
  draft.invitations.set(id, used);
  draft.putRow(tables.invitation.key(draft.groupId, id), tables.invitation.encode(used));
}

/** A disabled or suspended account stays a member, but must not come back under another name with its own invitation. */
export async function isCreatorActive(
  store: Store,
  { members }: GroupState,
  creator: string,
): Promise<boolean> {
  const member = members.get(creator);
  if (!member || !(await findProfile(store, member.accountId))) return false;
  return !(await isSuspended(store, member.accountId));
}

/**
 * Whether an invitation still works. `creator`: the member who has the creator's username now. The group keeps the
 * invitations of somebody who leaves, as it keeps the role, until a moderator ends them. Those of people who were
 * removed or banned do not work.
 */
export function lets(
  invitation: InvitationRecord,
  creator: MemberRecord | undefined,
  group: GroupRecord,
  now: Time,
): boolean {
  if (creator?.number !== invitation.creator) return false;
  const invites = creator.state === 'in' || creator.state === 'left';
  return invites && works(invitation, now) && !refusal(creator, 'add', group);
}

export function works(
  { expireTime, maxUses: most, uses }: Pick<InvitationRecord, 'expireTime' | 'maxUses' | 'uses'>,
  now: Time,
): boolean {
  return expireTime > now && (most === 0 || uses < most);
}
