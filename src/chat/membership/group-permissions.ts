import { isBot } from '../../model/bots.js';
import type { MemberRole } from '../context/types.js';
import { ChatError, type Reason } from '../errors/chat-error.js';
import type { GroupRecord, MemberRecord } from '../tables/group-tables.js';

/** What a member can be allowed to do in a group. */
export type GroupAction =
  /** Send messages. */
  | 'post'
  /** Add and invite people. */
  | 'add'
  /** Change title and topic, remove members, delete any message. */
  | 'moderate'
  /** Change all other settings and roles, and delete the group. */
  | 'own';

type Ranked = Pick<MemberRecord, 'role'> & Partial<Pick<MemberRecord, 'username'>>;

const ranks: Readonly<Record<MemberRole, number>> = { member: 0, moderator: 1, owner: 2 };

export function outranks(one: MemberRole, other: MemberRole): boolean {
  return ranks[one] > ranks[other];
}

/**
 * Decides who may do what in a group. Returns the reason for a refusal, or undefined if the member may do it.
 */
export function refusal(
  { role, username = '' }: Ranked,
  action: GroupAction,
  { posting, adding, readOnly }: Pick<GroupRecord, 'posting' | 'adding'> & { readonly readOnly?: boolean },
): Reason | undefined {
  const moderates = role !== 'member';
  if (action === 'own') return role === 'owner' ? undefined : 'OWNERS_ONLY';
  if (action === 'moderate') return moderates ? undefined : 'MODERATORS_ONLY';
  if (readOnly) return 'GROUP_ARCHIVED';
  if (action === 'add') return adding === 'all' || moderates ? undefined : 'MODERATORS_ONLY';
  // An owner has put a bot here to post.
  return posting === 'all' || moderates || isBot(username) ? undefined : 'POSTING_DENIED';
}

/**
 * In groups with up to this many members, everybody may use @all and @here. In larger ones, only moderators
 * may. Bots never may.
 */
const freeMentionOfAll = 100;

export function mayMentionAll({ role, username = '' }: Ranked, memberCount: number): boolean {
  return !isBot(username) && (memberCount <= freeMentionOfAll || role !== 'member');
}

/** Throws GROUP_ARCHIVED. `refusal` includes this for 'post' and 'add'. */
export function requireWritable({ readOnly }: Pick<GroupRecord, 'readOnly'>): void {
  if (readOnly) throw new ChatError('GROUP_ARCHIVED');
}

/** Whether members of the service can find and join the group. */
export function isJoinable({ join, readOnly }: GroupRecord): boolean {
  return join === 'open' && !readOnly;
}

type Rights = Parameters<typeof refusal>;

/** Like `refusal`, but throws. `group` is only needed for 'post' and 'add'. */
export function authorize(member: Rights[0], action: 'own' | 'moderate'): void;
export function authorize(...rights: Rights): void;
export function authorize(
  member: Rights[0],
  action: GroupAction,
  group: Rights[2] = { posting: 'all', adding: 'all' },
): void {
  const reason = refusal(member, action, group);
  if (reason) throw new ChatError(reason);
}
