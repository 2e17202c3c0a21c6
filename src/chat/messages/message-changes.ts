import type { ContentInput } from '../../model/content/content.js';
import type { EditBase } from '../../model/edit-base.js';
import type {
  Caller,
  Member,
  Message,
  MessageVersion,
  Page,
  PageRequest,
  MessageRequest,
} from '../context/types.js';

/**
 * Changes messages after they were sent; for deletions see `Messages`. Writing methods throw
 * UPGRADE_UNFINISHED while the store's schema does not support them.
 */
export interface MessageChanges {
  /**
   * Replaces the text of one of the caller's messages. Repeating a call with the same `clientEditId` changes
   * nothing. Throws EDIT_CONFLICT if `base` is not the current version.
   */
  edit(
    caller: Caller,
    request: MessageRequest & {
      readonly text: string;
      /** A poll or a call, in place of `text`. */
      readonly content?: ContentInput | undefined;
      readonly clientEditId: string;
      readonly base?: EditBase | undefined;
    },
  ): Promise<Message>;
  /** All texts of a message, from the oldest to the current one. */
  listVersions(caller: Caller, request: MessageRequest): Promise<readonly MessageVersion[]>;
  /** Adds a reaction, or removes it with `remove`. Repeating the call changes nothing. */
  react(
    caller: Caller,
    request: MessageRequest & { readonly emoji: string; readonly remove: boolean },
  ): Promise<void>;
  /** The people who have reacted with this emoji, earliest first. */
  listReactions(
    caller: Caller,
    request: MessageRequest & PageRequest & { readonly emoji: string },
  ): Promise<Page<Member>>;
  /** Chooses an option of a poll, or takes that back with `remove`. Repeating the call changes nothing. */
  vote(
    caller: Caller,
    request: MessageRequest & { readonly optionId: number; readonly remove: boolean },
  ): Promise<void>;
  /** The people who have chosen this option, earliest first. */
  listVoters(
    caller: Caller,
    request: MessageRequest & PageRequest & { readonly optionId: number },
  ): Promise<Page<Member>>;
  /** Ends the voting. For the poll's author, and for a group's moderators. */
  closePoll(caller: Caller, request: MessageRequest): Promise<Message>;
  /**
   * Pins a message, or unpins it with `remove`. For both members of a direct conversation, and for a group's
   * moderators.
   */
  pin(caller: Caller, request: MessageRequest & { readonly remove: boolean }): Promise<void>;
  /** Newest message first, each with the username of the person who pinned it. */
  listPinned(caller: Caller, conversationId: string): Promise<readonly PinnedMessage[]>;
  /** Like `listPinned`, but only names the messages whose pack cannot be read now. */
  listReadablePinned(caller: Caller, conversationId: string): Promise<ReadablePinned>;
  /**
   * The messages that changed after entry `after` of the change log, as they are now. Without `after`,
   * returns no messages and the number to start from as `next`. Throws CHANGES_NOT_KEPT.
   */
  list(
    caller: Caller,
    request: { readonly conversationId: string; readonly after: number | undefined },
  ): Promise<ListedChanges>;
  /** Returns the messages with these numbers, without those that the caller can't see. */
  get(
    caller: Caller,
    request: { readonly conversationId: string; readonly seqs: readonly number[] },
  ): Promise<readonly Message[]>;
}

export type PinnedMessage = { readonly message: Message; readonly pinnedBy: string };

export type ReadablePinned = {
  readonly pinned: readonly PinnedMessage[];
  readonly unreadableSeqs: readonly number[];
};

export type ListedChanges = {
  readonly messages: readonly Message[];
  /** Pass this number as `after` to the next call. */
  readonly next: number;
  /** Whether there are further changes. */
  readonly more: boolean;
};
