import type { BotReach, BotScope } from '../../model/bots.js';
import type { PollTally } from '../../model/content/content.js';
import type { Thread } from '../../model/threads.js';
import type {
  Conversation,
  ConversationKind,
  Mention,
  Message,
  Presence,
  Reacted,
  Reaction,
  ThreadNews,
  Typing,
} from '../../model/types.js';

export type {
  Account,
  ClientKind,
  AuditEntry,
  BlockedPerson,
  Conversation,
  ConversationKind,
  ExcerptPart,
  FileInfo,
  Group,
  GroupEvent,
  GroupPermission,
  GroupSettings,
  GroupSummary,
  Invitation,
  InvitedGroup,
  JoinTarget,
  LegalHold,
  ManagedAccount,
  ManagedGroup,
  Member,
  MemberRole,
  Mention,
  Message,
  MessageVersion,
  NotificationLevel,
  Notifications,
  Page,
  Presence,
  Privacy,
  Profile,
  Reacted,
  Reaction,
  Section,
  ConversationPage,
  SentFiles,
  Readers,
  ReadReceipts,
  ServiceInvitation,
  ReportedMessage,
  ServiceReport,
  ServiceRole,
  ServiceSettings,
  Session,
  Suspension,
  Time,
  Typing,
} from '../../model/types.js';

/** The account and the session that make a call. */
export type Caller = {
  readonly accountId: string;
  readonly sessionId: string;
  /** The account can read, but not send anything. */
  readonly silenced?: true;
  /** The account can only use groups to which it was invited. */
  readonly guest?: true;
  /** The caller is a bot, whose token permits this. */
  readonly scope?: BotScope;
  /** With a bot's token: its home group; '' if that is gone. See reach.ts. */
  readonly homeId?: string;
  readonly reach?: BotReach;
  /** The token's creator is gone, so the response may reveal only the bot's own messages. See `Rules.withoutCreator`. */
  readonly postsOnly?: true;
  /** Only for a break-glass session: when it ends at the latest. */
  readonly breakGlassUntil?: number;
  /** The session can only manage the on-call setup. */
  readonly onCallToken?: true;
};

/** Identifies a conversation by the other person's username, or by its id. */
export type Target = { readonly username: string } | { readonly conversationId: string };

/** The kinds of conversations that a client can show. */
export type Kinds = readonly ConversationKind[];

/**
 * `pageSize`: 0 means 50, more than 200 means 200, and a negative number is refused. `pageToken`: empty for
 * the first page.
 */
export type PageRequest = { readonly pageSize: number; readonly pageToken: string };

/** An event that a feature has built in the API's form (`featureEvent`). The core only passes it on. */
export type FeatureEvent = {
  readonly type: 'feature';
  /** Decides which sessions the event concerns. */
  readonly conversationId: string;
  readonly event: { readonly case: string; readonly value: object };
};

/** An event without its resume token. */
export type EventBody =
  /** `keywordHit`: somebody else has written one of the subscriber's keywords in a group. */
  | { readonly type: 'message'; readonly message: Message; readonly keywordHit?: boolean }
  | {
      readonly type: 'messageDeleted';
      readonly conversationId: string;
      readonly seqs: readonly number[];
      readonly forEveryone: boolean;
    }
  /** A message after an edit, or after any change that the subscriber has missed. */
  | {
      readonly type: 'messageChanged';
      readonly message: Message;
      /** People whom the message mentions since this edit. */
      readonly mentioned: readonly Mention[];
    }
  /** The reactions to a message have changed, or whether it is pinned. */
  | {
      readonly type: 'messageMarked';
      readonly conversationId: string;
      readonly seq: number;
      readonly pinned: boolean;
      readonly reactions: readonly Omit<Reaction, 'own'>[];
      /** The reactions that were added or removed. */
      readonly reacted: readonly Reacted[];
      /** Of a poll. */
      readonly tallies?: readonly PollTally[];
    }
  /** `news`: undefined if the subscriber does not follow the thread, and only its answers have changed. */
  | { readonly type: 'threadChanged'; readonly thread: Thread; readonly news: ThreadNews | undefined }
  /** The client should read again the threads of this group that it shows. */
  | { readonly type: 'threadsStale'; readonly conversationId: string }
  | { readonly type: 'read'; readonly conversationId: string; readonly readSeq: number }
  /** The other person in a direct conversation has read up to `readSeq`. */
  | {
      readonly type: 'readerMoved';
      readonly conversationId: string;
      readonly accountId: string;
      readonly readSeq: number;
    }
  | { readonly type: 'conversation'; readonly conversation: Conversation }
  | { readonly type: 'accountDeleted'; readonly conversationId: string; readonly accountId: string }
  /** The subscriber is no longer in this group. */
  | { readonly type: 'left'; readonly conversationId: string }
  | FeatureEvent
  /** The client should read one of the subscriber's lists again. `list`: see `ChangeEvent`. */
  | { readonly type: 'listChanged'; readonly list: string }
  /** The client should read the conversation again; `conversationId` undefined: everything. */
  | { readonly type: 'resync'; readonly conversationId: string | undefined }
  /** A short-lived event, which is not repeated after a reconnect. */
  | { readonly type: 'typing'; readonly typing: Typing }
  /** Short-lived too: people whom the subscriber watches have come or gone. `states`: one for each id. */
  | {
      readonly type: 'presence';
      readonly accountIds: readonly string[];
      readonly states: readonly Presence[];
    }
  | { readonly type: 'heartbeat' };

/**
 * `resumeToken`: a new subscription with it continues after this event. Empty for some events while catching
 * up, and for short-lived ones.
 */
export type Event = { readonly body: EventBody; readonly resumeToken: string };

/** Identifies a message. */
export type MessageRequest = { readonly conversationId: string; readonly seq: number };

/** Limits the duration of a call. Pause it during work that may take long. */
export interface TimeLimit {
  pause(): void;
  /** Restarts the full time. */
  resume(): void;
}
