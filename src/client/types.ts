// The API's data as clients use it: plain objects that can be compared, stored as JSON and shown.

import type { PersonalChanged } from '../api/holdfast/v1/message_pb.js';
import type { ConditionDelivery } from '../model/content/condition-delivery.js';
import type {
  BackupSchedule,
  Conversation,
  Draft,
  Invitation as SharedInvitation,
  Mention,
  Message,
  Presence,
  Reacted,
  Reaction,
  ThreadNews,
  Typing,
} from '../model/types.js';
import type { ContentInput, PollTally } from '../model/content/content.js';
import type { Rewind } from '../model/rewind.js';
import type { Thread } from '../model/threads.js';
import type { CallSignal } from '../model/calls.js';

export type { Layout } from '../model/layout.js';
export type { Rewind };
export type {
  DefaultGroup,
  ServiceInfo,
  ServiceSetup,
  SetupChange,
  SetupStep,
} from '../model/service-setup.js';
export type { ListedThread, Thread } from '../model/threads.js';
export type {
  Account,
  AuditEntry,
  BackupSchedule,
  BlockedPerson,
  ClientKind,
  Conversation,
  ConversationKind,
  ConversationPage,
  Draft,
  ExcerptPart,
  FileInfo,
  Group,
  GroupEvent,
  GroupSettings,
  GroupSummary,
  InvitedGroup,
  JoinTarget,
  LastBackup,
  LegalHold,
  ManagedAccount,
  ManagedGroup,
  Member,
  MemberRole,
  Mention,
  Message,
  MessageVersion,
  Notifications,
  Page,
  Presence,
  Privacy,
  Profile,
  Reacted,
  Reaction,
  ReadReceipts,
  Readers,
  ReportedMessage,
  SavedMessage,
  SearchHit,
  SearchResults,
  Section,
  SentFiles,
  ServiceInvitation,
  ServiceReport,
  ServiceRole,
  ServiceSettings,
  Session,
  Suspension,
  ThreadNews,
  Time,
  Typing,
} from '../model/types.js';

/**
 * Identifies a conversation by the other person or by its id. Give both if both are known, so that the outbox
 * recognises messages to the same conversation. `group`: the name of a group as people write it
 * (`conversation-names.ts`).
 */
export type Target =
  | { readonly username: string; readonly conversationId?: undefined; readonly group?: undefined }
  | {
      readonly conversationId: string;
      readonly username?: string | undefined;
      readonly group?: string | undefined;
    };

/** The target of a message in the outbox. The id of a group is looked up before the first attempt to send. */
export type OutboxTarget =
  | Target
  | { readonly group: string; readonly conversationId?: undefined; readonly username?: undefined };

/** Identifies a stored message. */
export type MessageName = { readonly conversationId: string; readonly seq: number };

/** Optional properties of a message to send. */
export type MessageExtras = {
  /** A poll or a call, which replaces the text. Not with files or a forward. */
  readonly content?: ContentInput | undefined;
  /** Number of the message to which this one replies, in the same conversation. */
  readonly replyTo?: number | undefined;
  /** In a group: does not notify the author of that message. */
  readonly quietly?: boolean | undefined;
  /**
   * Forwards the text of this message, which the user can read. The entry's own text is only shown until
   * then.
   */
  readonly forward?: { readonly conversationId: string; readonly seq: number } | undefined;
  /** At most 10 of the user's own files, which have to be complete. `text` may be empty then. */
  readonly fileIds?: readonly string[] | undefined;
  /** In a group: answers in the thread of the message with this number. */
  readonly threadSeq?: number | undefined;
  /** With `threadSeq`: shows the answer in the conversation too. */
  readonly alsoToGroup?: boolean | undefined;
  /** In a group, without `threadSeq`: begins a thread with this title. */
  readonly title?: string | undefined;
};

/** An invitation with the link that opens the page of a server. */
export type Invitation = SharedInvitation & { readonly link: string };

export type PageRequest = {
  /** Default: 50; at most 200. */
  readonly pageSize?: number | undefined;
  /** Default: the first page. */
  readonly pageToken?: string | undefined;
};

/** An event of a subscription. */
export type ChatEvent =
  /** `keywordHit`: somebody else has written one of the subscriber's keywords in a group. */
  | { readonly type: 'message'; readonly message: Message; readonly keywordHit?: boolean }
  | {
      readonly type: 'messageDeleted';
      readonly conversationId: string;
      readonly seqs: readonly number[];
      readonly forEveryone: boolean;
    }
  /**
   * A message after an edit, or after any change that the user has missed. `mentioned`: people whom the text
   * mentions since this edit. Only with `changes` in `StreamOptions`, like the next one.
   */
  | { readonly type: 'messageChanged'; readonly message: Message; readonly mentioned: readonly Mention[] }
  /** The reactions to a message have changed, or whether it is pinned. */
  | {
      readonly type: 'messageMarked';
      readonly conversationId: string;
      readonly seq: number;
      readonly pinned: boolean;
      /** All current reactions. */
      readonly reactions: readonly Omit<Reaction, 'own'>[];
      readonly reacted: readonly Reacted[];
      /** The current votes of a poll. Those of a poll that is stored as a text are only in `reactions`. */
      readonly tallies?: readonly PollTally[];
    }
  | { readonly type: 'read'; readonly conversationId: string; readonly readSeq: number }
  /**
   * The other person in a direct conversation has read up to `readSeq`. Only with `readers` in
   * `StreamOptions`.
   */
  | {
      readonly type: 'readerMoved';
      readonly conversationId: string;
      readonly accountId: string;
      readonly readSeq: number;
    }
  /**
   * The answers of a thread have changed, or the user's part in it. Without `news`, the user does not follow it, and
   * `thread.readSeq` is 0. Only with `threads` in `StreamOptions`, like the next one.
   */
  | { readonly type: 'threadChanged'; readonly thread: Thread; readonly news: ThreadNews | undefined }
  /** Any threads of the group may have changed: load again those that are shown. */
  | { readonly type: 'threadsStale'; readonly conversationId: string }
  /** A conversation that is new to the subscriber, or that has changed. */
  | { readonly type: 'conversation'; readonly conversation: Conversation }
  | { readonly type: 'accountDeleted'; readonly conversationId: string; readonly accountId: string }
  /** The user is no longer in this group, or it was deleted. Nothing of it may be shown any more. */
  | { readonly type: 'conversationLeft'; readonly conversationId: string }
  /**
   * Earlier events are no longer available. The subscriber has to load the conversation again, or all of them if the id
   * is undefined. Later events are complete.
   */
  | { readonly type: 'resync'; readonly conversationId: string | undefined }
  /** The list of blocked people has changed, and with it the unread counts. */
  | { readonly type: 'blocksChanged' }
  /** The current state of a draft, which all the user's devices share. Only with `personal`, like the next one. */
  | { readonly type: 'draft'; readonly draft: Draft }
  | PersonalChange
  /** An incident that the user is in has changed: load it again. Only with `personal`, and not repeated after a reconnect. */
  | { readonly type: 'incidentChanged'; readonly conversationId: string }
  /** A person is typing. Show it for 15 s, or until a message from that person arrives. Only with `live`. */
  | ({ readonly type: 'typing' } & Typing)
  /** A device tells of a voice or video call. Only with `live`. */
  | ({ readonly type: 'call' } & CallSignal)
  /** People for whom the client has called `getPresence` have come or gone. Only with `live`. */
  | {
      readonly type: 'presence';
      readonly accountIds: readonly string[];
      /** One for each id. */
      readonly states: readonly Presence[];
    };

type PersonalFlag = Exclude<keyof PersonalChanged, 'draft' | `$${string}`>;

/**
 * One of the user's lists has changed: load it again. Each flag of the API's `PersonalChanged` is an event, such as
 * `savedChanged` for `saved`. The one exception is `quietChanged` for `quietHours`.
 */
export type PersonalChange = {
  [Flag in PersonalFlag]: { readonly type: Flag extends 'quietHours' ? 'quietChanged' : `${Flag}Changed` };
}[PersonalFlag];

/** A login as clients store it, as JSON for example. Whoever has the token can act as the user. */
export type SavedSession = {
  readonly username: string;
  readonly accountId: string;
  readonly token: string;
  /** Addresses for the transport; the one in use comes first. */
  readonly servers: readonly string[];
  /** The newest one that this login has seen. */
  readonly rewind?: Rewind | undefined;
};

/** A login without its token. */
export type SessionIdentity = Omit<SavedSession, 'token'>;

export type NodeRole = 'standalone' | 'leader' | 'follower' | 'learner';

export type ClusterNode = {
  readonly id: string;
  /** HOST:PORT; empty if unknown. */
  readonly serverAddress: string;
  /** URL; empty if unknown. */
  readonly webAddress: string;
  /** HOST:PORT; empty for a server alone. */
  readonly raftAddress: string;
  readonly role: NodeRole | undefined;
  /** no-quorum: it answers, but cannot reach a majority. */
  readonly health: 'healthy' | 'no-quorum' | 'unreachable';
  /** Empty if unknown. */
  readonly version: string;
  /** Identifies the compiled source. Empty if unknown. */
  readonly build: string;
  readonly appliedRevision: number;
  readonly databaseBytes: number;
  readonly databaseBytesInUse: number;
  /** Free on the disk with its data; 0 or undefined: unknown. */
  readonly diskFreeBytes?: number;
  /** Bytes of files that the node still has to copy from the others. */
  readonly missingFileBytes?: number;
  /** Messages that the node still has to read into its search index. */
  readonly unindexedMessages?: number;
  /** full: sends are refused. */
  readonly space: 'ok' | 'low' | 'full' | undefined;
  /** Its data differs from that of the other nodes, so it has to be repaired. */
  readonly diverged?: boolean;
  /** Why it takes no part, if it knows. Only with `no-quorum`. */
  readonly fault?: 'disk-full' | 'disk-failing' | undefined;
  /** outvoted: it uses the majority's time. unconfirmed, jumped: it deletes nothing for its age. */
  readonly clockState?: 'confirmed' | 'outvoted' | 'unconfirmed' | 'jumped' | undefined;
  /** By how much the machine's clock is ahead of the trusted time; negative if it is behind. */
  readonly clockOffsetMs?: number;
  /** The nodes that it cannot reach, although they run. */
  readonly brokenLinks?: readonly {
    readonly nodeId: string;
    readonly address: string;
    readonly reason: string;
  }[];
  /** Its settings that should be equal on all nodes, each with the nodes that have another value. */
  readonly differingSettings?: readonly { readonly key: string; readonly nodeIds: readonly string[] }[];
  /** Number of files, and of packs, of which it should have a copy and has none. */
  readonly underReplicatedFiles?: number;
  readonly underReplicatedPacks?: number;
  /** These two numbers are not known yet, because it has just started. */
  readonly checkingCopies?: boolean;
  /** When its planned maintenance ends, in milliseconds since 1970. Missing if there is none. */
  readonly maintenanceEndTime?: number;
  /** It is slow or only partly working, so other nodes take over its work. It may still be `healthy`. */
  readonly unfit?: boolean;
  /** Where it stands, if that is configured. */
  readonly site?: string | undefined;
  /** To the nodes that it reaches: the minimum of the last minute. */
  readonly roundTrips?: readonly { readonly nodeId: string; readonly milliseconds: number }[];
  /** Problems that an operator has to know about. `id` is stable; the texts are English. */
  readonly conditions?: readonly {
    readonly id: string;
    readonly severity: 'warning' | 'critical';
    readonly message: string;
    readonly remedy: string;
  }[];
};

/** A problem that an operator has to know about. The texts are English. */
export type ClusterCondition = {
  /** Stable, such as NODE_DOWN. */
  readonly id: string;
  /** The node that it is about. Empty if it is about the whole cluster or workspace. */
  readonly nodeId: string;
  readonly severity: 'warning' | 'critical';
  readonly message: string;
  readonly remedy: string;
  /** It has lasted long enough for operators to be told, and is not caused by planned maintenance. */
  readonly announced: boolean;
  /** The progress of its system alert. Missing if it isn't announced, or the server can't tell. */
  readonly delivery?: ConditionDelivery;
};

export type ClusterSite = {
  readonly name: string;
  readonly nodeIds: readonly string[];
  /** Number of these nodes that have a vote. */
  readonly voters: number;
  /** Whether a majority remains without this site if all other nodes are up. Undefined: nodes without a site decide. */
  readonly lossSurvived: boolean | undefined;
  /** The same with the nodes that are healthy now. */
  readonly lossSurvivedNow: boolean | undefined;
};

export type ClusterStatus = {
  /** The node that answered. */
  readonly nodeId: string;
  readonly nodes: readonly ClusterNode[];
  /** All that the answering node knows of, causes first. Missing if there are none. */
  readonly conditions?: readonly ClusterCondition[];
  /** Number of further nodes that may fail now. */
  readonly faultsToleratedNow: number;
  readonly faultsToleratedMax: number;
  /** Empty if no node has a site. */
  readonly sites?: readonly ClusterSite[];
  /** Whether the loss of any one site is survived if all other nodes are up, and now. Undefined if unknown. */
  readonly siteLossSurvived?: boolean | undefined;
  readonly siteLossSurvivedNow?: boolean | undefined;
  /** Maximum size of a node's database in bytes; 0: the size of its disk. */
  readonly quotaBytes: number;
  /** Only for administrators, and only if backups are scheduled. */
  readonly backupSchedule?: BackupSchedule;
  /** When an operator put the upgrade on hold, in milliseconds since 1970. Missing if it is not on hold. */
  readonly upgradeHoldTime?: number;
  /** Old messages in compressed files, and those that are due. Missing until there is something to pack. */
  readonly packs?: { readonly messages: number; readonly bytes: number; readonly waiting: number };
};
