import { ConversationService, type GetConversationResponse } from '../../api/holdfast/v1/conversation_pb.js';
import { isEncrypted } from '../../model/content/encryption.js';
import { ClientError } from '../client-error.js';
import { decodeInvitation, decodeMember, decodeSummary } from '../codec/decode-group.js';
import { decodeConversation } from '../codec/decode.js';
import { encodeHistory, encodeSettings } from '../codec/encode.js';
import { requiredField } from '../codec/required-field.js';
import type { RequestOptions, RequestRules, ServerRequest } from '../transport/failover.js';
import type {
  Conversation,
  GroupSettings,
  GroupSummary,
  Invitation,
  JoinTarget,
  InvitedGroup,
  Member,
  MemberRole,
  Page,
  PageRequest,
  Time,
} from '../types.js';
import { ServiceClient, unary } from './service-client.js';

type Membership = { readonly conversationId: string; readonly username: string };

/** Milliseconds for calls that change many people's data. */
const longDeadline = 15_000;
const deletionDeadline = 120_000;

const rpc = ConversationService.method;

/**
 * The API's methods for groups. All are idempotent, so they are repeated on other servers until one answers.
 * They throw the same errors as the methods of `ChatClient`.
 */
export class GroupClient extends ServiceClient {
  /** The user becomes the owner. Groups with the same `clientGroupId` are created once. Default: a new id. */
  async create(
    request: Partial<Omit<GroupSettings, 'retentionDays'>> & {
      readonly title: string;
      /** The other members; at most 100. */
      readonly usernames?: readonly string[];
      /** The user has chosen no name: returns the unnamed group of exactly these people, if there is one. */
      readonly unnamed?: boolean;
      readonly clientGroupId?: string;
    },
    options: RequestOptions = {},
  ): Promise<Conversation> {
    const { usernames, unnamed, clientGroupId = this.failover.parts.random.id() } = request;
    const query = { ...encodeSettings(request), usernames, unnamed, clientGroupId };
    return conversationIn(await this.repeat(rpc.createGroup, query, { ...options, deadline: longDeadline }));
  }

  /** Changes only the settings in the request. */
  async update(
    request: Partial<GroupSettings> & { readonly conversationId: string },
    options: RequestOptions = {},
  ): Promise<Conversation> {
    const query = { conversationId: request.conversationId, ...encodeSettings(request) };
    return conversationIn(await this.repeat(rpc.updateGroup, query, options));
  }

  /** Deletes the group with all its messages, for everyone. */
  async delete(conversationId: string, options: RequestOptions = {}): Promise<void> {
    const rules = { ...options, deadline: deletionDeadline };
    await this.end('CONVERSATION_NOT_FOUND', unary(rpc.deleteGroup, { conversationId }), rules);
  }

  /**
   * Open groups whose handle matches a pattern: '*' stands for any characters, '?' for one. `text`: finds words of handles
   * and titles instead.
   */
  async list(
    request: PageRequest & { readonly pattern: string; readonly text?: string },
    options: RequestOptions = {},
  ): Promise<Page<GroupSummary>> {
    const { pattern, text, pageSize, pageToken } = request;
    const reply = await this.repeat(rpc.listGroups, { pattern, text, pageSize, pageToken }, options);
    return { items: reply.groups.map(decodeSummary), nextPageToken: reply.nextPageToken };
  }

  /** The open group with this id. Undefined for a private group and for an unknown id. */
  async findOpen(conversationId: string, options: RequestOptions = {}): Promise<GroupSummary | undefined> {
    const { groups } = await this.repeat(rpc.listGroups, { conversationId }, options);
    return groups.map(decodeSummary)[0];
  }

  async join(target: JoinTarget, options: RequestOptions = {}): Promise<Conversation> {
    return conversationIn(await this.repeat(rpc.joinGroup, { target: encodeJoin(target) }, options));
  }

  /**
   * Returns the username of the new owner if the last owner has left; undefined if nobody has become the
   * owner, or it is unknown.
   */
  async leave(conversationId: string, options: RequestOptions = {}): Promise<string | undefined> {
    const reply = await this.end(
      'CONVERSATION_NOT_FOUND',
      unary(rpc.leaveGroup, { conversationId }),
      options,
    );
    return reply?.newOwner === '' ? undefined : reply?.newOwner;
  }

  /**
   * Adds people to a group; members already are no error. If the conversation is a direct one, creates a group with its two
   * members and the new ones.
   */
  async addMembers(
    request: {
      readonly conversationId: string;
      /** 1 to 100. */
      readonly usernames: readonly string[];
      /**
       * Lets the new members read everything that the user can read. Default: what the group's `history`
       * permits.
       */
      readonly allHistory?: boolean;
      /** As in `create`, for a direct conversation. */
      readonly clientGroupId?: string;
    },
    options: RequestOptions = {},
  ): Promise<Conversation> {
    const { allHistory, clientGroupId = this.failover.parts.random.id() } = request;
    const query = { ...request, history: encodeHistory(allHistory), clientGroupId };
    return conversationIn(await this.repeat(rpc.addMembers, query, { ...options, deadline: longDeadline }));
  }

  /** `ban`: the person cannot come back until a moderator adds them again. */
  async removeMember(
    request: Membership & { readonly ban?: boolean },
    options: RequestOptions = {},
  ): Promise<void> {
    await this.end('MEMBER_NOT_FOUND', unary(rpc.removeMember, request), options);
    if (isEncrypted(request.conversationId))
      await this.failover.encryption.noteMembers(request.conversationId, options);
  }

  async setRole(
    request: Membership & { readonly role: MemberRole },
    options: RequestOptions = {},
  ): Promise<Conversation> {
    return conversationIn(await this.repeat(rpc.setRole, request, options));
  }

  /**
   * Members whose username matches a pattern, ordered by username. `text`: searches names like `people.find`
   * instead. `banned`: lists banned people instead of members.
   */
  async listMembers(
    request: PageRequest & {
      readonly conversationId: string;
      readonly pattern?: string;
      readonly text?: string;
      readonly banned?: boolean;
    },
    options: RequestOptions = {},
  ): Promise<Page<Member>> {
    const { members, nextPageToken } = await this.repeat(rpc.listMembers, request, options);
    return { items: members.map(decodeMember), nextPageToken };
  }

  /** If an answer is lost, an invitation that nobody knows remains until it expires. */
  async createInvitation(
    request: {
      readonly conversationId: string;
      /** At most 30 days from now. Default: in 7 days. */
      readonly expireTime?: Time | undefined;
      /** Default: no limit. */
      readonly maxUses?: number | undefined;
      /** As in `addMembers`. */
      readonly allHistory?: boolean;
    },
    options: RequestOptions = {},
  ): Promise<Invitation> {
    const query = { ...request, history: encodeHistory(request.allHistory) };
    const { invitation } = await this.repeat(rpc.createInvitation, query, options);
    return decodeInvitation(requiredField(invitation));
  }

  /** Describes the group of an invitation. `invitation`: its code or link. */
  async getInvitation(invitation: string, options: RequestOptions = {}): Promise<InvitedGroup> {
    const { group, creator } = await this.repeat(rpc.getInvitation, { invitation }, options);
    return { group: decodeSummary(requiredField(group)), creator };
  }

  /** Lists invitations that still work, latest first: the user's own, or for moderators all. */
  async listInvitations(
    conversationId: string,
    options: RequestOptions = {},
  ): Promise<readonly Invitation[]> {
    const { invitations } = await this.repeat(rpc.listInvitations, { conversationId }, options);
    return invitations.map(decodeInvitation);
  }

  async revokeInvitation(
    request: { readonly conversationId: string; readonly invitationId: string },
    options: RequestOptions = {},
  ): Promise<void> {
    await this.repeat(rpc.revokeInvitation, request, options);
  }

  /**
   * Repeats a call that ends something, such as a membership. `gone`: the reason that servers return if there
   * is nothing to end. After an attempt with an unknown outcome, this counts as success, because that attempt
   * may have done it.
   */
  private async end<T>(gone: string, call: ServerRequest<T>, rules: RequestRules): Promise<T | undefined> {
    let unknown = 0;
    const counted: ServerRequest<T> = async (services, options) => {
      unknown += 1;
      try {
        return await call(services, options);
      } catch (cause) {
        const { worthRepeating, nothingDone } = ClientError.from(cause);
        if (!worthRepeating || nothingDone) unknown -= 1;
        throw cause;
      }
    };
    try {
      return await this.failover.repeat(counted, rules);
    } catch (error) {
      if (unknown === 0 || !(error instanceof ClientError) || error.reason !== gone) throw error;
      return undefined;
    }
  }
}

function encodeJoin(target: JoinTarget) {
  if ('invitation' in target) return { case: 'invitation' as const, value: target.invitation };
  if ('handle' in target) return { case: 'handle' as const, value: target.handle };
  return { case: 'conversationId' as const, value: target.conversationId };
}

function conversationIn({ conversation }: Pick<GetConversationResponse, 'conversation'>): Conversation {
  return decodeConversation(requiredField(conversation));
}
