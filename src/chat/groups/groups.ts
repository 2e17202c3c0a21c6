import type {
  Caller,
  Conversation,
  GroupSettings,
  GroupSummary,
  Invitation,
  InvitedGroup,
  JoinTarget,
  Member,
  MemberRole,
  Page,
  PageRequest,
  Time,
} from '../context/types.js';

/**
 * Settings in a request. When creating a group, missing ones get defaults; when updating, they stay as they
 * are.
 */
type Requested = { readonly [K in keyof GroupSettings]?: GroupSettings[K] | undefined };

/**
 * Defaults: `join` 'invited', `posting` and `adding` 'all', `history` 'all' for open groups and
 * 'sinceJoining' for others, texts ''.
 */
export type CreateGroupRequest = Requested & {
  /** Returns the unnamed group of exactly these people, if there is one. */
  readonly unnamed?: boolean;
  readonly title: string;
  /** The members to add beside the caller. */
  readonly usernames: readonly string[];
  /** Makes a retry safe: the same id finds the group that was already created. Empty: none. */
  readonly clientGroupId: string;
};

export type UpdateGroupRequest = Requested & { readonly conversationId: string };

/** Every method throws GROUPS_NOT_READY while the store's schema does not support groups. */
export interface Groups {
  create(caller: Caller, request: CreateGroupRequest): Promise<Conversation>;
  update(caller: Caller, request: UpdateGroupRequest): Promise<Conversation>;
  delete(caller: Caller, conversationId: string): Promise<void>;
  /**
   * Lists open groups whose handle matches the pattern or, if there is a text, those with words in the handle or title that
   * begin with its words. With `conversationId`, lists only that group, if it is open.
   */
  list(
    caller: Caller,
    request: PageRequest & {
      readonly pattern: string;
      readonly text?: string;
      readonly conversationId?: string;
    },
  ): Promise<Page<GroupSummary>>;
  join(caller: Caller, target: JoinTarget | undefined): Promise<Conversation>;
  /** Returns the username of the new owner if the last owner has left; otherwise undefined. */
  leave(caller: Caller, conversationId: string): Promise<string | undefined>;
  /** Adds people. For a direct conversation, creates a group of its members and the new people. */
  addMembers(
    caller: Caller,
    request: {
      readonly conversationId: string;
      readonly usernames: readonly string[];
      /** Whether the new members may read everything that the caller may read. */
      readonly allHistory: boolean;
      /** As in `create`. Only used when a group is created. */
      readonly clientGroupId?: string;
    },
  ): Promise<Conversation>;
  removeMember(
    caller: Caller,
    request: { readonly conversationId: string; readonly username: string; readonly ban: boolean },
  ): Promise<Conversation>;
  setRole(
    caller: Caller,
    request: {
      readonly conversationId: string;
      readonly username: string;
      readonly role: MemberRole | undefined;
    },
  ): Promise<Conversation>;
  listMembers(
    caller: Caller,
    request: PageRequest & {
      readonly conversationId: string;
      readonly pattern: string;
      /** Searches names as `Profiles.find` does, instead of using the pattern. Default: ''. */
      readonly text?: string;
      /** Lists banned people instead of members. */
      readonly banned: boolean;
    },
  ): Promise<Page<Member>>;
  createInvitation(
    caller: Caller,
    request: {
      readonly conversationId: string;
      /** Undefined: in 7 days. */
      readonly expireTime: Time | undefined;
      /** 0: no limit. */
      readonly maxUses: number;
      readonly allHistory: boolean;
    },
  ): Promise<Invitation>;
  /** `invitation`: a code or link, as in `join`. Throws INVITATION_ENDED. */
  getInvitation(caller: Caller, invitation: string): Promise<InvitedGroup>;
  listInvitations(caller: Caller, conversationId: string): Promise<readonly Invitation[]>;
  revokeInvitation(
    caller: Caller,
    request: { readonly conversationId: string; readonly invitationId: string },
  ): Promise<void>;
}
