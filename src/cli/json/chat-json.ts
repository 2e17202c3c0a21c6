import { contentJson, snakeCase } from './content-json.js';
import type { OutboxEntry } from '../../client/outbox/outbox-entry.js';
import type {
  Account,
  ChatEvent,
  ClusterNode,
  ClusterStatus,
  Conversation,
  Draft,
  Message,
  Notifications,
  Readers,
  ReportedMessage,
  SearchHit,
  Session,
  PersonalChange,
} from '../../client/types.js';
import { isEncrypted, isEncryptedDirect } from '../../model/content/encryption.js';
import { formatTarget } from '../arguments/target.js';
import { backupScheduleJson } from './backup-json.js';
import { fileJson, waitingFileJson } from './files-json.js';
import { groupEventJson, groupJson, mentionJson } from './group-json.js';
import { iso } from './iso-time.js';
import { threadFieldsJson, threadJson } from './threads-json.js';

// The output of `--json` (docs/api/cli-json.md): field names of the API, plain numbers, times in ISO 8601.

function nodeJson(node: ClusterNode) {
  return {
    id: node.id,
    server_address: node.serverAddress,
    web_address: node.webAddress,
    raft_address: node.raftAddress,
    role: node.role ?? null,
    health: node.health,
    version: node.version,
    build: node.build,
    applied_revision: node.appliedRevision,
    database_bytes: node.databaseBytes,
    database_bytes_in_use: node.databaseBytesInUse,
    disk_free_bytes: node.diskFreeBytes ?? 0,
    missing_file_bytes: node.missingFileBytes ?? 0,
    unindexed_messages: node.unindexedMessages ?? 0,
    space: node.space ?? null,
    diverged: node.diverged ?? false,
    unfit: node.unfit ?? false,
    fault: node.fault ?? null,
    clock_state: node.clockState ?? null,
    clock_offset_ms: node.clockOffsetMs ?? 0,
    broken_links: (node.brokenLinks ?? []).map(({ nodeId, address, reason }) => ({
      node_id: nodeId,
      address,
      reason,
    })),
    differing_settings: (node.differingSettings ?? []).map(({ key, nodeIds }) => ({
      key,
      node_ids: nodeIds,
    })),
    checking_copies: node.checkingCopies ?? false,
    under_replicated_files: node.underReplicatedFiles ?? 0,
    under_replicated_packs: node.underReplicatedPacks ?? 0,
    maintenance_end_time: node.maintenanceEndTime === undefined ? null : iso(node.maintenanceEndTime),
    site: node.site ?? null,
    round_trips: (node.roundTrips ?? []).map(({ nodeId, milliseconds }) => ({
      node_id: nodeId,
      milliseconds,
    })),
    conditions: node.conditions ?? [],
  };
}

export function statusJson(status: ClusterStatus) {
  return {
    node_id: status.nodeId,
    nodes: status.nodes.map(nodeJson),
    faults_tolerated_now: status.faultsToleratedNow,
    faults_tolerated_max: status.faultsToleratedMax,
    quota_bytes: status.quotaBytes,
    packed_messages: status.packs?.messages ?? 0,
    pack_bytes: status.packs?.bytes ?? 0,
    messages_to_pack: status.packs?.waiting ?? 0,
    ...(status.upgradeHoldTime !== undefined && { upgrade_hold_time: iso(status.upgradeHoldTime) }),
    ...(status.backupSchedule && { backup_schedule: backupScheduleJson(status.backupSchedule) }),
    sites: (status.sites ?? []).map((site) => ({
      name: site.name,
      node_ids: site.nodeIds,
      voters: site.voters,
      loss_survived: site.lossSurvived ?? null,
      loss_survived_now: site.lossSurvivedNow ?? null,
    })),
    site_loss_survived: status.siteLossSurvived ?? null,
    site_loss_survived_now: status.siteLossSurvivedNow ?? null,
    conditions: (status.conditions ?? []).map(
      ({ id, severity, nodeId, message, remedy, announced, delivery = null }) => ({
        id,
        severity,
        node_id: nodeId || null,
        message,
        remedy,
        announced,
        delivery,
      }),
    ),
  };
}

export function accountJson({
  id,
  username,
  createTime,
  displayName = '',
  status = '',
  ...details
}: Account) {
  return {
    id,
    username,
    create_time: iso(createTime),
    display_name: displayName,
    status,
    ...profileDetailsJson(details),
  };
}

export function profileDetailsJson({
  title = '',
  timeZone = '',
  statusExpireTime,
}: Pick<Account, 'title' | 'timeZone' | 'statusExpireTime'>) {
  return {
    title,
    time_zone: timeZone,
    status_expire_time: statusExpireTime === undefined ? null : iso(statusExpireTime),
  };
}

export function sessionJson(session: Session) {
  const { id, deviceName, createTime, expireTime, useTime, current } = session;
  const { client = '', browser = '', system = '', address = '', isNew = false } = session;
  return {
    id,
    device_name: deviceName,
    create_time: iso(createTime),
    expire_time: iso(expireTime),
    current,
    ...(session.onCallToken && { on_call_token: true }),

    client: client.replace('-', '_'),
    browser,
    system,
    address,
    use_time: iso(useTime),
    new_device: isNew,
  };
}

export function messageJson(message: Message) {
  return {
    conversation_id: message.conversationId,
    seq: message.seq,
    sender: message.sender,
    sender_deleted: message.senderDeleted,
    text: message.text,
    create_time: iso(message.createTime),
    client_message_id: message.clientMessageId,
    deleted: message.deleted,
    ...(message.teams && {
      teams: message.teams.map(({ name, accountIds, skippedCount, omittedCount }) => ({
        name,
        account_ids: accountIds,
        skipped_count: skippedCount,
        ...(omittedCount && { omitted_count: omittedCount }),
      })),
    }),
    ...(message.mentions && { mentions: message.mentions.map(mentionJson) }),
    // In the events of watch, `event` has another meaning.
    ...(message.event && { group_event: groupEventJson(message.event) }),
    ...(message.content && { content: contentJson(message.content) }),
    ...changesJson(message),
    ...threadFieldsJson(message),
    ...(message.files && { files: message.files.map(fileJson) }),
    ...(message.encryption && { encryption: snakeCase(message.encryption) }),
    ...(message.withoutText && { without_text: true }),
  };
}

export function searchHitJson({ message, excerpt, unjoinedGroup }: SearchHit) {
  return { ...messageJson(message), excerpt, ...(unjoinedGroup && { not_joined: true }) };
}

/** null: the usual ones. */
export function notificationsJson(notifications: Notifications | undefined) {
  if (!notifications) return null;
  const { level, until } = notifications;
  return { level, until: until === undefined ? null : iso(until) };
}

export function readersJson(
  { conversationId, seq }: Pick<Message, 'conversationId' | 'seq'>,
  { members, count, withheld }: Readers,
) {
  return {
    conversation_id: conversationId,
    seq,
    people: members.map(({ username }) => username),
    count,
    withheld,
  };
}

export function conversationJson(conversation: Conversation) {
  const { id, title, members, closed, lastMessage, group } = conversation;
  return {
    id,
    kind: group ? 'group' : 'direct',
    ...(isEncrypted(id) && { encrypted: isEncryptedDirect(id) ? 'direct' : 'channel' }),
    title,
    members: members.map(({ username, deleted, role }) => ({ username, deleted, ...(role && { role }) })),
    head_seq: conversation.headSeq,
    read_seq: conversation.readSeq,
    unread_count: conversation.unreadCount,
    ...(conversation.estimated && { estimated: true }),
    closed,
    ...(conversation.blocked && { blocked: true }),
    ...(conversation.markedUnread && { marked_unread: true }),
    ...(conversation.unreadFromSeq !== undefined && { unread_from_seq: conversation.unreadFromSeq }),
    ...(conversation.section && conversation.section !== 'main' && { section: conversation.section }),
    last_message: lastMessage ? messageJson(lastMessage) : null,
    notifications: notificationsJson(conversation.notifications),
    ...(group && groupJson(group)),
  };
}

/** An empty text: there is none. */
export function draftJson({ conversationId, text, saveTime }: Draft) {
  return { conversation_id: conversationId, text, save_time: text === '' ? null : iso(saveTime) };
}

export function entryJson({ key, target, text, addTime, state, problem, tried, files }: OutboxEntry) {
  return {
    key,
    to: formatTarget(target),
    text,
    add_time: iso(addTime),
    state: state === 'refused' ? 'refused' : 'waiting',
    reason: problem?.reason ?? null,
    tried,
    ...(files && { files: files.map(waitingFileJson) }),
  };
}

export function eventJson(event: ChatEvent) {
  switch (event.type) {
    case 'message':
      return { event: 'message', ...messageJson(event.message) };
    case 'messageDeleted': {
      const { conversationId, seqs, forEveryone } = event;
      return { event: 'message_deleted', conversation_id: conversationId, seqs, for_everyone: forEveryone };
    }
    case 'messageChanged':
      return { event: 'message_changed', ...messageJson(event.message) };
    case 'messageMarked':
      return { event: 'message_marked', ...markedJson(event) };
    case 'read':
      return { event: 'read', conversation_id: event.conversationId, read_seq: event.readSeq };
    case 'conversation':
      return { event: 'conversation', ...conversationJson(event.conversation) };
    case 'accountDeleted':
      return { event: 'account_deleted', conversation_id: event.conversationId };
    case 'conversationLeft':
      return { event: 'conversation_left', conversation_id: event.conversationId };
    case 'draft':
      return { event: 'draft', ...draftJson(event.draft) };
    case 'call':
      return { event: 'call', conversation_id: event.conversationId, username: event.username };
    case 'threadChanged':
      return { event: 'thread_changed', ...threadJson(event.thread) };
    case 'threadsStale':
      return { event: 'threads_stale', conversation_id: event.conversationId };
    case 'incidentChanged':
      return { event: 'incident_changed', conversation_id: event.conversationId };
    case 'resync':
      return { event: 'resync', conversation_id: event.conversationId ?? '' };
    case 'readerMoved':
      return { event: 'reader_moved', conversation_id: event.conversationId, read_seq: event.readSeq };
    case 'typing':
      return { event: 'typing', conversation_id: event.conversationId, username: event.username };
    case 'presence': {
      const people = event.accountIds.map((id, i) => ({
        account_id: id,
        state: event.states[i] ?? 'offline',
      }));
      return { event: 'presence', people };
    }
    default:
      return listChangeJson(event);
  }
}

/** Such as `saved_changed`. */
function listChangeJson({ type }: PersonalChange | { readonly type: 'blocksChanged' }) {
  return { event: type.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`) };
}

export function reportJson({ reporter, reason, createTime }: ReportedMessage['reports'][number]) {
  return { reporter: reporter.username, reason, create_time: iso(createTime) };
}

// The part of the output of `--json` about what happened to a message after it was sent.

/** Only the fields that say something. */
function changesJson({ replyTo, forwardedFrom, editTime, reactions, pinned }: Message) {
  return {
    ...(replyTo !== undefined && { reply_to_seq: replyTo }),
    ...(forwardedFrom !== undefined && { forwarded_from: forwardedFrom }),
    ...(editTime !== undefined && { edited: true, edit_time: iso(editTime) }),
    ...(reactions && { reactions }),
    ...(pinned && { pinned }),
  };
}

function markedJson(event: Extract<ChatEvent, { type: 'messageMarked' }>) {
  const { conversationId, seq, pinned, reactions, reacted } = event;
  return {
    conversation_id: conversationId,
    seq,
    pinned,
    reactions,
    reacted: reacted.map(({ emoji, accountId, username, removed, optionId }) => ({
      emoji,
      account_id: accountId,
      username,
      removed,
      ...(optionId !== undefined && { option_id: optionId }),
    })),
    ...(event.tallies && {
      tallies: event.tallies.map(({ optionId, votes }) => ({ option_id: optionId, votes })),
    }),
  };
}
