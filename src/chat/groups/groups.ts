import type { GroupSettings, PageRequest, Time } from '../context/types.js';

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

export type ListGroupsRequest = PageRequest & {
  readonly pattern: string;
  readonly text?: string;
  readonly conversationId?: string;
};

export type AddMembersRequest = {
  readonly conversationId: string;
  readonly usernames: readonly string[];
  /** Whether the new members may read everything that the caller may read. */
  readonly allHistory: boolean;
  /** As in `create`. Only used when a group is created. */
  readonly clientGroupId?: string;
};

export type RemoveMemberRequest = {
  readonly conversationId: string;
  readonly username: string;
  readonly ban: boolean;
};

export type ListMembersRequest = PageRequest & {
  readonly conversationId: string;
  readonly pattern: string;
  /** Searches names as `ProfileStore.find` does, instead of using the pattern. Default: ''. */
  readonly text?: string;
  /** Lists banned people instead of members. */
  readonly banned: boolean;
};

export type CreateInvitationRequest = {
  readonly conversationId: string;
  /** Undefined: in 7 days. */
  readonly expireTime: Time | undefined;
  /** 0: no limit. */
  readonly maxUses: number;
  readonly allHistory: boolean;
};

export type RevokeInvitationRequest = { readonly conversationId: string; readonly invitationId: string };
