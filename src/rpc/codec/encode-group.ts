import type { MessageInitShape } from '@bufbuild/protobuf';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import type { GroupEventSchema, MemberSchema } from '../../api/holdfast/v1/conversation_pb.js';
import type {
  Group,
  GroupEvent,
  GroupSummary,
  Invitation,
  Member,
  Notifications,
} from '../../chat/context/types.js';
import { events, histories, joins, levels, permissions, receipts, roles } from '../../wire/names.js';

// Converts what only groups have from the domain's types to the API's.

export function encodeMember({ role, ...member }: Member): MessageInitShape<typeof MemberSchema> {
  return role ? { ...member, role: roles.valueOf(role) } : member;
}

export function encodeGroupEvent(event: GroupEvent): MessageInitShape<typeof GroupEventSchema> {
  const { kind, members, text, role } = event;
  return {
    kind: events.valueOf(kind),
    members: members.map(encodeMember),
    text,
    ...(role && { role: roles.valueOf(role) }),
  };
}

export function encodeGroup(group: Group) {
  const { handle, topic, memberCount, mentionCount, reportCount = 0, retentionDays = 0 } = group;
  return {
    handle,
    topic,
    memberCount,
    join: joins.valueOf(group.join),
    history: histories.valueOf(group.history),
    posting: permissions.valueOf(group.posting),
    adding: permissions.valueOf(group.adding),
    role: roles.valueOf(group.role),
    mentionCount,
    reportCount,
    readReceipts: receipts.valueOf(group.readReceipts ?? 'off'),
    retentionDays,
    retentionFixed: group.retentionFixed ?? false,
    pictureFileId: group.picture ?? '',
    topics: group.topics ?? false,
    preview: group.preview ?? false,
    readOnly: group.readOnly ?? false,
    ...(group.threadCounts && { threadCounts: group.threadCounts }),
    createTime: timestampFromMs(group.createTime),
  };
}

export function encodeSummary(group: GroupSummary) {
  return { ...group, readReceipts: group.readReceipts ?? 'off' };
}

export function encodeNotifications({ level, until }: Notifications) {
  return {
    notifications: levels.valueOf(level),
    ...(until !== undefined && { notificationsUntil: timestampFromMs(until) }),
  };
}

/** `page`: URL of the page that the link opens. */
export function encodeInvitation(invitation: Invitation, page: string) {
  return { ...invitation, link: `${page.replace(/\/$/, '')}/#/join/${invitation.code}` };
}
