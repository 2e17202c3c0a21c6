import type * as account from '../../api/holdfast/v1/account_pb.js';
import {
  ClockState,
  ConditionSeverity,
  NodeFault,
  NodeFitness,
  NodeHealth,
  NodeRole,
  SiteLoss,
  SpaceLevel,
} from '../../api/holdfast/v1/cluster_pb.js';
import type * as cluster from '../../api/holdfast/v1/cluster_pb.js';
import { ConversationKind } from '../../api/holdfast/v1/conversation_pb.js';
import type * as conversation from '../../api/holdfast/v1/conversation_pb.js';
import type * as api from '../../api/holdfast/v1/message_pb.js';
import type * as session from '../../api/holdfast/v1/session_pb.js';
import { conditionDeliveries } from '../../model/content/condition-delivery.js';
import { isEncrypted } from '../../model/content/encryption.js';
import { decodeContent, decodeFileKind } from '../../wire/content.js';
import { clientKinds, presences, sections } from '../../wire/names.js';
import type {
  Account,
  ChatEvent,
  ClusterCondition,
  ClusterNode,
  ClusterStatus,
  Conversation,
  Draft,
  FileInfo,
  Mention,
  Message,
  Session,
} from '../types.js';
import { decodeBackupSchedule } from './decode-backup.js';
import { withDecrypted } from './decode-encrypted.js';
import { decodeGroup, decodeGroupEvent, decodeMember, decodeNotifications } from './decode-group.js';
import { decodePersonalChange } from './decode-personal.js';
import { decodeCounts, decodeNews, decodeThread } from './decode-thread.js';
import { decodeTime } from './decode-time.js';
import { pick, pickIfSet } from './pick.js';
import { requiredField } from './required-field.js';

// Converts the API's types to the client's.

export function decodeAccount(one: account.Account): Account {
  return {
    ...pick(one, 'id', 'username', 'createTime'),
    ...pickIfSet(one, 'displayName', 'status', 'title', 'timeZone', 'statusExpireTime'),
    ...(one.pictureFileId && { picture: one.pictureFileId }),
  };
}

export function decodeSession(one: session.Session): Session {
  const client = clientKinds.nameOf(one.client);
  return {
    ...pick(one, 'id', 'deviceName', 'current', 'createTime', 'expireTime'),
    useTime: decodeTime(one.useTime),
    ...(client && { client }),
    ...pickIfSet(one, 'browser', 'system', 'address'),
    ...(one.newDevice && { isNew: true }),
    ...(one.onCallToken && { onCallToken: true }),
  };
}

const roles: Partial<Record<NodeRole, ClusterNode['role']>> = {
  [NodeRole.STANDALONE]: 'standalone',
  [NodeRole.LEADER]: 'leader',
  [NodeRole.FOLLOWER]: 'follower',
  [NodeRole.LEARNER]: 'learner',
};

const healths: Partial<Record<NodeHealth, ClusterNode['health']>> = {
  [NodeHealth.HEALTHY]: 'healthy',
  [NodeHealth.NO_QUORUM]: 'no-quorum',
};

const spaces: Partial<Record<SpaceLevel, ClusterNode['space']>> = {
  [SpaceLevel.OK]: 'ok',
  [SpaceLevel.LOW]: 'low',
  [SpaceLevel.FULL]: 'full',
};

const faults: Partial<Record<NodeFault, ClusterNode['fault']>> = {
  [NodeFault.DISK_FULL]: 'disk-full',
  [NodeFault.DISK_FAILING]: 'disk-failing',
};

const clockStates: Partial<Record<ClockState, ClusterNode['clockState']>> = {
  [ClockState.CONFIRMED]: 'confirmed',
  [ClockState.OUTVOTED]: 'outvoted',
  [ClockState.UNCONFIRMED]: 'unconfirmed',
  [ClockState.JUMPED]: 'jumped',
};

const survivals: Partial<Record<SiteLoss, boolean>> = {
  [SiteLoss.SURVIVED]: true,
  [SiteLoss.NOT_SURVIVED]: false,
};

function decodeNode(node: cluster.Node): ClusterNode {
  return {
    ...pick(node, 'id', 'serverAddress', 'webAddress', 'raftAddress', 'version', 'build'),
    role: roles[node.role],
    health: healths[node.health] ?? 'unreachable',
    space: spaces[node.space],
    ...pick(node, 'appliedRevision', 'databaseBytes', 'databaseBytesInUse', 'diskFreeBytes'),
    ...pick(node, 'missingFileBytes', 'unindexedMessages'),
    fault: faults[node.fault],
    diverged: node.diverged,
    clockState: clockStates[node.clockState],
    clockOffsetMs: Number(node.clockOffsetMs),
    differingSettings: node.differingSettings.map(({ key, nodeIds }) => ({ key, nodeIds })),
    brokenLinks: node.brokenLinks.map(({ nodeId, address, reason }) => ({ nodeId, address, reason })),
    ...pick(node, 'checkingCopies', 'underReplicatedFiles', 'underReplicatedPacks'),
    ...(node.fitness === NodeFitness.UNFIT && { unfit: true }),
    ...(node.maintenanceEndTime && { maintenanceEndTime: decodeTime(node.maintenanceEndTime) }),
    site: node.site || undefined,
    roundTrips: node.roundTrips.map(({ nodeId, milliseconds }) => ({ nodeId, milliseconds })),
    conditions: node.conditions.map(({ id, severity, message, remedy }) => ({
      id,
      severity: severity === ConditionSeverity.WARNING ? 'warning' : 'critical',
      message,
      remedy,
    })),
  };
}

function decodeCondition(condition: cluster.Condition): ClusterCondition {
  const delivery = conditionDeliveries[condition.delivery - 1];
  return {
    ...(delivery && { delivery }),
    ...pick(condition, 'id', 'nodeId', 'message', 'remedy', 'announced'),
    severity: condition.severity === ConditionSeverity.WARNING ? 'warning' : 'critical',
  };
}

export function decodeStatus(status: cluster.GetStatusResponse): ClusterStatus {
  const { nodeId, nodes, faultsToleratedNow, faultsToleratedMax, limits, packs } = status;
  const quotaBytes = Number(limits?.quotaBytes ?? 0n);
  return {
    nodeId,
    nodes: nodes.map(decodeNode),
    ...(status.conditions.length > 0 && { conditions: status.conditions.map(decodeCondition) }),
    faultsToleratedNow,
    faultsToleratedMax,
    sites: status.sites.map(({ name, nodeIds, voters, loss, lossNow }) => ({
      name,
      nodeIds,
      voters,
      lossSurvived: survivals[loss],
      lossSurvivedNow: survivals[lossNow],
    })),
    siteLossSurvived: survivals[status.siteLoss],
    siteLossSurvivedNow: survivals[status.siteLossNow],
    quotaBytes,
    ...(status.upgradeHoldTime && { upgradeHoldTime: decodeTime(status.upgradeHoldTime) }),
    ...(status.backupSchedule && { backupSchedule: decodeBackupSchedule(status.backupSchedule) }),
    ...(packs && {
      packs: {
        messages: Number(packs.messages),
        bytes: Number(packs.bytes),
        waiting: Number(packs.waitingMessages),
      },
    }),
  };
}

function decodeMention({ accountId, username, everyone }: conversation.Mention): Mention {
  return { accountId, username, everyone };
}

export function decodeFile(file: conversation.File): FileInfo {
  const { id, name, type, width, height, hasPreview, complete } = file;
  const [size, storedBytes] = [Number(file.size), Number(file.storedBytes)];
  const info = { id, name, type, size, width, height, hasPreview, storedBytes, complete };
  const kind = file.kind && decodeFileKind(file.kind);
  return kind ? { ...info, kind } : info;
}

export function decodeOptionalMessage(message: conversation.Message | undefined): Message | undefined {
  return message && decodeMessage(message);
}

export function decodeRequiredMessage(message: conversation.Message | undefined): Message {
  return decodeMessage(requiredField(message));
}

export function decodeMessage(message: conversation.Message): Message {
  const { mentions, event, replyToSeq, forwardedFrom, edited, editTime, reactions, pinned } = message;
  const { files, withoutText, alsoToGroup, title } = message;
  const threadSeq = message.threadSeq || message.directThreadSeq;
  const decoded: Message = {
    conversationId: message.conversationId,
    seq: Number(message.seq),
    senderId: message.senderId,
    sender: message.sender,
    senderDeleted: message.senderDeleted,
    text: message.text,
    createTime: decodeTime(message.createTime),
    clientMessageId: message.clientMessageId,
    deleted: message.deleted,
    ...(message.teams.length > 0 && {
      teams: message.teams.map(({ name, accountIds, skippedCount, omittedCount }) => ({
        name,
        accountIds,
        skippedCount,
        ...(omittedCount > 0 && { omittedCount }),
      })),
    }),
    ...(mentions.length > 0 && { mentions: mentions.map(decodeMention) }),
    ...(event && { event: decodeGroupEvent(event) }),
    ...(replyToSeq > 0n && { replyTo: Number(replyToSeq) }),
    ...(forwardedFrom !== undefined && { forwardedFrom }),
    ...(edited && { editTime: decodeTime(editTime) }),
    ...(reactions.length > 0 && {
      reactions: reactions.map(({ emoji, count, own }) => ({ emoji, count, own })),
    }),
    ...(pinned && { pinned: true as const }),
    ...(files.length > 0 && { files: files.map(decodeFile) }),
    ...(withoutText && { withoutText: true as const }),
    ...(threadSeq > 0n && { threadSeq: Number(threadSeq) }),
    ...(alsoToGroup && { alsoToGroup: true as const }),
    ...(title !== '' && { title }),
  };
  const content = message.content && decodeContent(message.content);
  const whole = content ? { ...decoded, content } : decoded;
  return isEncrypted(whole.conversationId) ? withDecrypted(whole, message) : whole;
}

export function decodeConversation(one: conversation.Conversation): Conversation {
  const notifications = decodeNotifications(one);
  const section = sections.nameOf(one.section);
  return {
    id: one.id,
    title: one.title,
    members: one.members.map(decodeMember),
    ...pick(one, 'headSeq', 'readSeq', 'unreadCount'),
    lastMessage: one.lastMessage && decodeMessage(one.lastMessage),
    closed: one.closed,
    ...pickIfSet(one, 'blocked', 'markedUnread', 'unreadFromSeq', 'markVersion', 'estimated'),
    ...(section && { section, sectionTime: decodeTime(one.sectionTime) }),
    ...(one.kind === ConversationKind.GROUP
      ? { group: decodeGroup(one) }
      : one.threadCounts && { threadCounts: decodeCounts(one.threadCounts) }),
    ...(notifications && { notifications }),
  };
}

export function decodeDraft(draft: api.Draft): Draft {
  return pick(draft, 'conversationId', 'text', 'version', 'saveTime');
}

/** Undefined for heartbeats, and for events that only newer servers send. */
export function decodeEvent({ event, keywordHit }: api.SubscribeResponse): ChatEvent | undefined {
  switch (event.case) {
    case 'message':
      return { type: 'message', message: decodeMessage(event.value), ...(keywordHit && { keywordHit }) };
    case 'messageDeleted': {
      const { conversationId, seqs, forEveryone } = event.value;
      return { type: 'messageDeleted', conversationId, seqs: seqs.map(Number), forEveryone };
    }
    case 'messageChanged': {
      const { message, mentioned } = event.value;
      if (!message) return undefined;
      const changed = decodeMessage(message);
      return { type: 'messageChanged', message: changed, mentioned: mentioned.map(decodeMention) };
    }
    case 'messageMarked': {
      const { conversationId, seq, pinned, reactions, reacted, tallies } = event.value;
      return {
        type: 'messageMarked',
        conversationId,
        seq: Number(seq),
        pinned,
        reactions: reactions.map(({ emoji, count }) => ({ emoji, count })),
        reacted: reacted.map(({ emoji, accountId, username, removed, optionId }) => ({
          emoji,
          accountId,
          username,
          removed,
          ...(optionId > 0 && { optionId }),
        })),
        ...(tallies.length > 0 && { tallies: tallies.map(({ optionId, votes }) => ({ optionId, votes })) }),
      };
    }
    case 'read':
      return { type: 'read', ...pick(event.value, 'conversationId', 'readSeq') };
    case 'threadChanged': {
      const { thread, news } = event.value;
      return (
        thread && { type: 'threadChanged', thread: decodeThread(thread), news: news && decodeNews(news) }
      );
    }
    case 'threadsStale':
    case 'incidentChanged':
      return { type: event.case, conversationId: event.value.conversationId };
    case 'conversation':
      return { type: 'conversation', conversation: decodeConversation(event.value) };
    case 'accountDeleted':
      return { type: 'accountDeleted', ...pick(event.value, 'conversationId', 'accountId') };
    case 'conversationLeft':
      return { type: 'conversationLeft', conversationId: event.value.conversationId };
    case 'blocksChanged':
      return { type: 'blocksChanged' };
    case 'personal': {
      const { draft } = event.value;
      return draft ? { type: 'draft', draft: decodeDraft(draft) } : decodePersonalChange(event.value);
    }
    case 'resync': {
      const { conversationId } = event.value;
      return { type: 'resync', conversationId: conversationId === '' ? undefined : conversationId };
    }
    case 'readerMoved':
      return { type: 'readerMoved', ...pick(event.value, 'conversationId', 'accountId', 'readSeq') };
    case 'typing': {
      const typing = pick(event.value, 'conversationId', 'accountId', 'username');
      return { type: 'typing', ...typing, ...pickIfSet(event.value, 'threadSeq') };
    }
    case 'call': {
      const { conversationId, accountId, username, toAccountId, content } = event.value;
      return { type: 'call', conversationId, accountId, username, toAccountId, content };
    }
    case 'presenceChanged': {
      const { accountIds, states } = event.value;
      return {
        type: 'presence',
        accountIds,
        states: states.map((state) => presences.nameOf(state) ?? 'offline'),
      };
    }
    default:
      return undefined;
  }
}
