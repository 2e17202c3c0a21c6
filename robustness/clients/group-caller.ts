import {
  ConversationKind,
  ConversationService,
  GroupEventKind,
  GroupHistory,
  GroupJoin,
  MemberRole,
  type Conversation,
  type Message,
} from '../../src/api/holdfast/v1/conversation_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import type { GroupRequest, Role, SeenGroup, SeenLine } from '../history/group-record.js';
import type { Login, Way } from './caller.js';
import type { Recorder } from './recorder.js';

/** Kinds for streams and lists that contain only groups. */
export const groupsOnly = [ConversationKind.GROUP];

const roles: Readonly<Record<Role, MemberRole>> = {
  owner: MemberRole.OWNER,
  moderator: MemberRole.MODERATOR,
  member: MemberRole.MEMBER,
};

const events: Partial<Record<GroupEventKind, NonNullable<SeenLine['event']>['kind']>> = {
  [GroupEventKind.CREATED]: 'created',
  [GroupEventKind.JOINED]: 'joined',
  [GroupEventKind.LEFT]: 'left',
  [GroupEventKind.ADDED]: 'added',
  [GroupEventKind.REMOVED]: 'removed',
  [GroupEventKind.ROLE]: 'role',
};

/** Makes and records one client's calls for groups. */
export class GroupCaller {
  constructor(
    readonly name: string,
    private readonly recorder: Recorder,
  ) {}

  /** `clientGroupId`: the same for all attempts. */
  async create(way: Way, login: Login, clientGroupId: string, usernames: readonly string[], handle = '') {
    return this.recorder.call({
      ...this.with(way, login, { op: 'createGroup', title: clientGroupId, usernames }),
      method: ConversationService.method.createGroup,
      request: {
        title: clientGroupId,
        clientGroupId,
        usernames: [...usernames],
        handle,
        join: handle === '' ? GroupJoin.INVITED : GroupJoin.OPEN,
        history: GroupHistory.SINCE_JOINING,
      },
      result: ({ conversation }) => inGroup(conversation),
    });
  }

  async join(way: Way, login: Login, group: string) {
    return this.recorder.call({
      ...this.with(way, login, { op: 'joinGroup', group }),
      method: ConversationService.method.joinGroup,
      request: { target: { case: 'conversationId', value: group } },
      result: ({ conversation }) => inGroup(conversation),
    });
  }

  async leave(way: Way, login: Login, group: string) {
    return this.recorder.call({
      ...this.with(way, login, { op: 'leaveGroup', group }),
      method: ConversationService.method.leaveGroup,
      request: { conversationId: group },
      result: () => ({}),
    });
  }

  async add(way: Way, login: Login, group: string, username: string) {
    return this.recorder.call({
      ...this.with(way, login, { op: 'addMember', group, username }),
      method: ConversationService.method.addMembers,
      request: { conversationId: group, usernames: [username] },
      result: ({ conversation }) => inGroup(conversation),
    });
  }

  async remove(way: Way, login: Login, group: string, username: string) {
    return this.recorder.call({
      ...this.with(way, login, { op: 'removeMember', group, username }),
      method: ConversationService.method.removeMember,
      request: { conversationId: group, username },
      result: ({ conversation }) => inGroup(conversation),
    });
  }

  async setRole(way: Way, login: Login, group: string, username: string, role: Role) {
    return this.recorder.call({
      ...this.with(way, login, { op: 'setRole', group, username, role }),
      method: ConversationService.method.setRole,
      request: { conversationId: group, username, role: roles[role] },
      result: ({ conversation }) => inGroup(conversation),
    });
  }

  async get(way: Way, login: Login, group: string) {
    return this.recorder.call({
      ...this.with(way, login, { op: 'getGroup', group }),
      method: ConversationService.method.getConversation,
      request: { target: { case: 'conversationId', value: group } },
      isEstimate: ({ conversation }) => conversation?.estimated ?? false,
      result: ({ conversation }) => inGroup(conversation),
    });
  }

  /** One page contains all members, because there are few people. */
  async members(way: Way, login: Login, group: string) {
    return this.recorder.call({
      ...this.with(way, login, { op: 'listMembers', group }),
      method: ConversationService.method.listMembers,
      request: { conversationId: group, pageSize: 200 },
      result: ({ members }) => ({
        members: members.map(({ accountId, role }) => ({ account: accountId, role: roleOf(role) })),
      }),
    });
  }

  async send(way: Way, login: Login, message: { group: string; text: string; clientMessageId: string }) {
    const { group, text, clientMessageId } = message;
    return this.recorder.call({
      ...this.with(way, login, { op: 'sendToGroup', group, text, clientMessageId }),
      method: MessageService.method.sendMessage,
      request: { target: { case: 'conversationId', value: group }, text, clientMessageId },
      result: (reply) => (reply.message ? { line: seenLine(reply.message) } : {}),
    });
  }

  async read(way: Way, login: Login, group: string, after: number, size: number) {
    return this.recorder.call({
      ...this.with(way, login, { op: 'readGroup', group, after, size }),
      method: MessageService.method.listMessages,
      request: {
        target: { case: 'conversationId', value: group },
        pageSize: size,
        afterSeq: BigInt(after),
      },
      result: ({ messages, nextPageToken }) => ({
        lines: messages.map(seenLine),
        more: nextPageToken !== '',
      }),
    });
  }

  async markRead(way: Way, login: Login, group: string, seq: number) {
    return this.recorder.call({
      ...this.with(way, login, { op: 'markGroupRead', group, seq }),
      method: ConversationService.method.markRead,
      request: { conversationId: group, seq: BigInt(seq) },
      result: ({ readSeq }) => ({ readSeq: Number(readSeq) }),
    });
  }

  /** Deletes the message for everyone. */
  async delete(way: Way, login: Login, group: string, seq: number) {
    return this.recorder.call({
      ...this.with(way, login, { op: 'deleteInGroup', group, seq }),
      method: MessageService.method.deleteMessages,
      request: { conversationId: group, seqs: [BigInt(seq)], forEveryone: true },
      result: () => ({}),
    });
  }

  private with({ node, deadline }: Way, { token, account, session }: Login, request: GroupRequest) {
    return { client: this.name, node, deadline, token, call: { ...request, account, session } };
  }
}

export function seenLine(message: Message): SeenLine {
  const { conversationId, seq, senderId, clientMessageId, text, deleted, mentions, event } = message;
  const kind = event && (events[event.kind] ?? ('other' as const));
  return {
    group: conversationId,
    seq: Number(seq),
    senderId,
    clientMessageId,
    text,
    deleted,
    mentions: mentions.map(({ accountId, everyone }) => (everyone ? '*' : accountId)),
    ...(event &&
      kind && {
        event: {
          kind,
          to: event.members.map(({ accountId }) => accountId),
          ...(kind === 'role' && { role: roleOf(event.role) }),
        },
      }),
  };
}

function seenGroup(conversation: Conversation): SeenGroup {
  const { id, headSeq, readSeq, unreadCount, mentionCount, memberCount, role } = conversation;
  return {
    id,
    headSeq: Number(headSeq),
    readSeq: Number(readSeq),
    unread: Number(unreadCount),
    mentions: mentionCount,
    ...(conversation.estimated && { estimated: true }),
    members: memberCount,
    role: roleOf(role),
  };
}

function inGroup(conversation: Conversation | undefined) {
  if (!conversation) return {};
  const { lastMessage } = conversation;
  return { group: seenGroup(conversation), ...(lastMessage && { line: seenLine(lastMessage) }) };
}

function roleOf(role: MemberRole): Role {
  if (role === MemberRole.OWNER) return 'owner';
  return role === MemberRole.MODERATOR ? 'moderator' : 'member';
}
