import type { Group, GroupEvent, GroupSummary, Invitation, Member, Message } from '../../client/types.js';
import { isEncrypted } from '../../model/content/encryption.js';
import { iso } from './iso-time.js';

// The part of the output of `--json` that only groups have.

const histories = { all: 'all', sinceJoining: 'since-joining' };

export function groupJson(group: Group) {
  return {
    handle: group.handle,
    topic: group.topic,
    member_count: group.memberCount,
    join: group.join,
    history: histories[group.history],
    posting: group.posting,
    read_receipts: group.readReceipts ?? 'off',
    adding: group.adding,
    topics: group.topics ?? false,
    ...(group.preview && { preview: true }),
    ...(group.readOnly && { read_only: true }),
    role: group.role,
    mention_count: group.mentionCount,
    retention_days: group.retentionDays ?? 0,
    retention_fixed: group.retentionFixed ?? false,
    create_time: iso(group.createTime),
  };
}

export function summaryJson({ id, handle, title, topic, memberCount, joined, preview }: GroupSummary) {
  const marks = { ...(preview && { preview }), ...(isEncrypted(id) && { encrypted: 'channel' }) };
  return { id, handle, title, topic, member_count: memberCount, joined, ...marks };
}

export function memberJson({ accountId, username, role }: Member) {
  return { account_id: accountId, username, role: role ?? 'member' };
}

export function mentionJson({ accountId, username, everyone }: NonNullable<Message['mentions']>[number]) {
  return { account_id: accountId, username, everyone };
}

export function groupEventJson({ kind, members, text, role }: GroupEvent) {
  const people = members.map(({ username, deleted }) => ({ username, deleted }));
  return { kind, members: people, text, ...(role && { role }) };
}

export function invitationJson(invitation: Invitation) {
  return {
    id: invitation.id,
    code: invitation.code,
    link: invitation.link,
    create_time: iso(invitation.createTime),
    expire_time: iso(invitation.expireTime),
    max_uses: invitation.maxUses,
    uses: invitation.uses,
    creator: invitation.creator,
  };
}
