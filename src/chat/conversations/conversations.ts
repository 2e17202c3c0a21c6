import type {
  Caller,
  Conversation,
  Kinds,
  Notifications,
  ConversationPage,
  PageRequest,
  Section,
  Target,
} from '../context/types.js';

/** `pinnedFirst`: lists pinned conversations before all others. */
export type ListRequest = PageRequest & { readonly kinds?: Kinds; readonly pinnedFirst?: boolean };

export interface Conversations {
  list(caller: Caller, request: ListRequest): Promise<ConversationPage>;
  /**
   * `handle`: of a group that the caller is a member of. `unopened`: also returns the conversation with a person before its
   * first message.
   */
  get(
    caller: Caller,
    target: Target | { readonly handle: string } | undefined,
    options?: { readonly unopened?: boolean },
  ): Promise<Conversation>;
  /** `notifications`: undefined restores the default. With a username, the conversation needs no message yet. */
  setNotifications(
    caller: Caller,
    request: Target & { readonly notifications: Notifications | undefined },
  ): Promise<void>;
  /**
   * Marks the conversation as unread until the caller reads it or sends a message to it. Throws
   * UPGRADE_UNFINISHED.
   */
  markUnread(caller: Caller, conversationId: string): Promise<void>;
  /** Counts the messages from `seq` on as unread, without moving the read cursor. Throws UPGRADE_UNFINISHED. */
  markUnreadFrom(caller: Caller, conversationId: string, seq: number): Promise<void>;
  /** Reads all conversations and their threads. Returns the number of conversations in which something was unread. */
  markAllRead(caller: Caller): Promise<number>;
  /** Pins or archives the conversation, or puts it back. Throws UPGRADE_UNFINISHED. */
  setSection(caller: Caller, conversationId: string, section: Section): Promise<void>;
  /** Returns the read cursor after the call. Also removes a mark as unread. `threads`: the client shows threads, so their answers stay unread. */
  markRead(
    caller: Caller,
    request: {
      readonly conversationId: string;
      readonly seq: number;
      readonly threads?: boolean;
      /** A newer mark from a message stays. Default: the current version. */
      readonly markVersion?: number | undefined;
    },
  ): Promise<number>;
}
