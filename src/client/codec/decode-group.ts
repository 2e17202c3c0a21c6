import { timestampMs } from '@bufbuild/protobuf/wkt';
import type * as api from '../../api/holdfast/v1/conversation_pb.js';
import { InvitationSchema } from '../../api/holdfast/v1/conversation_pb.js';
import { decodePlain } from '../../wire/decode-plain.js';
import { events, histories, joins, levels, permissions, receipts, roles } from '../../wire/names.js';
import type { Group, GroupEvent, GroupSummary, Invitation, Member, Notifications } from '../types.js';
import { decodeCounts } from './decode-thread.js';
import { pick, pickIfSet } from './pick.js';

// Converts what only groups have from the API's types to the client's. Unknown values from newer servers
// become harmless ones.

export function decodeMember({ accountId, username, deleted, role }: api.Member): Member {
  const known = roles.nameOf(role);
  return { accountId, username, deleted, ...(known && { role: known }) };
}

export function decodeGroupEvent({ kind, members, text, role }: api.GroupEvent): GroupEvent {
  const known = roles.nameOf(role);
  return {
    kind: events.nameOf(kind) ?? 'settings',
    members: members.map(decodeMember),
    text,
    ...(known && { role: known }),
  };
}

export function decodeGroup(one: api.Conversation): Group {
  return {
    ...pick(one, 'handle', 'topic', 'createTime', 'memberCount'),
    join: joins.nameOf(one.join) ?? 'invited',
    history: histories.nameOf(one.history) ?? 'sinceJoining',
    posting: permissions.nameOf(one.posting) ?? 'moderators',
    adding: permissions.nameOf(one.adding) ?? 'moderators',
    ...decodeReceipts(one),
    role: roles.nameOf(one.role) ?? 'member',
    mentionCount: one.mentionCount,
    ...pickIfSet(one, 'reportCount', 'retentionDays', 'retentionFixed'),
    ...(one.pictureFileId !== '' && { picture: one.pictureFileId }),
    ...pickIfSet(one, 'topics', 'preview'),
    ...(one.readOnly && !one.acceptsEncrypted && { readOnly: true as const }),
    ...(one.threadCounts && { threadCounts: decodeCounts(one.threadCounts) }),
  };
}

/** Undefined: the default. */
export function decodeNotifications(one: api.Conversation): Notifications | undefined {
  const level = levels.nameOf(one.notifications);
  if (!level) return undefined;
  const { notificationsUntil: until } = one;
  return { level, ...(until && { until: timestampMs(until) }) };
}

export function decodeSummary(summary: api.GroupSummary): GroupSummary {
  return {
    ...pick(summary, 'id', 'handle', 'title', 'topic', 'memberCount', 'joined'),
    ...decodeReceipts(summary),
    ...pickIfSet(summary, 'preview'),
    ...(summary.readOnly && { readOnly: true as const }),
  };
}

function decodeReceipts({ readReceipts: value }: Pick<api.GroupSummary, 'readReceipts'>) {
  const readReceipts = receipts.nameOf(value) ?? 'off';
  return readReceipts === 'off' ? {} : { readReceipts };
}

export function decodeInvitation(invitation: api.Invitation): Invitation {
  return decodePlain(InvitationSchema, invitation, { createTime: 0, expireTime: 0 });
}
