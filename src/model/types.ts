// Data that the server and its clients share. Plain objects, which can be compared and stored as JSON.

import type { Content } from './content/content.js';
import type { FileKind } from './content/file-kind.js';
import type { EncryptionState } from './content/encryption.js';
import type { Mention } from './markup/markup-node.js';
import type { TeamMention } from './teams.js';

/** Milliseconds since 1970-01-01 UTC. */
export type Time = number;

/** Parts of a profile that are missing if they are not set. */
export type ProfileDetails = {
  /** The job title. */
  readonly title?: string;
  /** An IANA name, such as `Europe/Berlin`. */
  readonly timeZone?: string;
  /** When the status disappears. */
  readonly statusExpireTime?: Time;
};

export type Account = ProfileDetails & {
  readonly id: string;
  /** As typed at registration. */
  readonly username: string;
  readonly createTime: Time;
  /** Missing if there is none, like `status`. */
  readonly displayName?: string;
  readonly status?: string;
  /** As in Profile. */
  readonly picture?: string;
};

/** A person as others see it. */
export type Profile = ProfileDetails & {
  readonly accountId: string;
  /** Empty when deleted. */
  readonly username: string;
  /** Shown beside the username. Empty if there is none. */
  readonly displayName: string;
  /** A short text by the person, such as "on call". May be empty. */
  readonly status: string;
  readonly deleted: boolean;
  /** Nobody can log in to the account now. Missing: no. */
  readonly disabled?: boolean;
  /** Id of the file with a picture of the person. Missing if there is none. */
  readonly picture?: string;
  /** When the account was created; 0 if it was deleted. */
  readonly createTime: Time;
};

export type Session = {
  readonly id: string;
  readonly deviceName: string;
  readonly createTime: Time;
  readonly expireTime: Time;
  /** This session has made the call. */
  readonly current: boolean;
  /** The session can only manage the on-call setup. */
  readonly onCallToken?: true;
  /** What kind of program uses the session. Missing: unknown. */
  readonly client?: ClientKind;
  /** Such as "Firefox" and "Android". Missing: unknown. */
  readonly browser?: string;
  readonly system?: string;
  /** IP address of the last use, to about an hour. Missing: unknown. */
  readonly address?: string;
  /** Last use, to the day. */
  readonly useTime: Time;
  /** The account was not used on this device before, and its owner has not confirmed it yet. Missing: no. */
  readonly isNew?: boolean;
};

/** 'program': of somebody else. */
export type ClientKind = 'browser' | 'command-line' | 'terminal' | 'program';

/** A role in the service. A guest can only use groups to which it was invited. */
export type ServiceRole = 'owner' | 'administrator' | 'member' | 'guest';

/** Settings of the service, which administrators change. */
export type ServiceSettings = {
  /**
   * Who can create an account: everybody, people with an invitation, or only administrators. `local`, the default: people
   * with an invitation, and everybody on the machine of a server that no other machine can reach.
   */
  readonly registration: 'open' | 'invited' | 'closed' | 'local';
  /** Maximum lifetime of invitations, including those to groups. */
  readonly invitationDays: number;
  /** Maximum number of uses of an invitation; 0 if unlimited. */
  readonly invitationUses: number;
  /** Number of days for which the audit log is kept. */
  readonly logDays: number;
  /** Who needs a second factor to log in. */
  readonly secondFactor: 'optional' | 'administrators' | 'everybody';
  /** Since when; people have some days to set it up. */
  readonly secondFactorTime: Time;
};

/** An invitation to create an account. */
export type ServiceInvitation = {
  readonly id: string;
  /**
   * Username of its creator. For operators, the name of their account on the machine. Empty for the first
   * owner's link.
   */
  readonly creator: string;
  readonly createTime: Time;
  readonly expireTime: Time;
  readonly maxUses: number;
  readonly uses: number;
  /** Role of the accounts that are created with it. */
  readonly role: ServiceRole;
  /** Groups that these accounts join, beside the default groups. Missing: none. */
  readonly groupIds?: readonly string[];
};

/** An entry of the audit log. */
export type AuditEntry = {
  /** Increases with each entry. */
  readonly number: number;
  readonly time: Time;
  /** `operator`: somebody with access to the data folder. `nobody`: not logged in. */
  readonly by: 'account' | 'operator' | 'nobody';
  readonly actor: string;
  readonly address: string;
  /** For example account.disable; see docs/admin/audit-log.md. */
  readonly action: string;
  /** The account, group or other object that the action changed. */
  readonly subject: string;
  readonly before: string;
  readonly after: string;
  /** Number of times. Repeated events can share one entry. */
  readonly count: number;
};

/** The last backup that the service was told about. */
export type LastBackup = {
  /** The time whose data the backup contains. Missing if no backup is known. */
  readonly time?: Time;
  /** Shell command that makes a backup, on the machine of the server that answered. Empty if unknown. */
  readonly command: string;
  /** Missing unless backups are scheduled. */
  readonly schedule?: BackupSchedule;
};

/** The state of scheduled backups. A single server has the node id `standalone`. */
export type BackupSchedule = {
  /** A folder, or `s3://BUCKET/PREFIX`. */
  readonly target: string;
  /** Not in the future while a backup is due. */
  readonly nextTime: Time;
  /** The last good backup is older than the schedule allows. */
  readonly overdue: boolean;
  /** The node that takes a backup now. */
  readonly runningOn?: string;
  readonly lastSuccess?: { readonly time: Time; readonly nodeId: string; readonly snapshot: string };
  /** Stays after a later success. */
  readonly lastFailure?: { readonly time: Time; readonly nodeId: string; readonly error: string };
  /** Since the last attempt without an error. */
  readonly failures: number;
  /** These are the daily snapshots in the data folder, which don't replace an off-site backup. */
  readonly local?: true;
  /** The last backup went to a configured folder on the same disk as the data. */
  readonly onDataDisk?: true;
  /** Of the last backup that had all data, and that was read back and checked. */
  readonly verifiedTime?: Time;
};

/** While a legal hold exists, nothing of its account or group is erased. */
export type LegalHold = {
  readonly kind: 'account' | 'group';
  readonly id: string;
  /** A username, a group's handle with '#', or the title of a group without a handle. */
  readonly name: string;
  readonly createTime: Time;
};

/** A group as administrators see it. They need not be members. */
export type ManagedGroup = {
  readonly id: string;
  readonly title: string;
  /** Without '#'. Empty if the group has none. */
  readonly handle: string;
  readonly memberCount: number;
  readonly createTime: Time;
  /** Days after which messages are deleted; 0 if only the service's own limit applies. */
  readonly retentionDays: number;
  /** An administrator has set `retentionDays`, so the group's owners can't change it. */
  readonly retentionFixed: boolean;
  /** The group is under a legal hold. */
  readonly held: boolean;
  /** An administrator has archived the group. */
  readonly readOnly?: true;
  /** No owner can run the group. */
  readonly orphaned?: true;
  /** Members of the service can join without an invitation. */
  readonly open?: true;
  /** Members of the service can read the group before joining. */
  readonly preview?: true;
};

/** An account as administrators see it. */
export type ManagedAccount = Account & {
  readonly role: ServiceRole;
  /** `reserved`: the account was deleted, and its name can't be used for a new one. */
  readonly state: 'active' | 'disabled' | 'deleting' | 'reserved';
  /** The account can read, but not send anything. */
  readonly silenced: boolean;
  /** Nobody can log in until a password is chosen with a link. */
  readonly withoutPassword: boolean;
  /** Logins need a second factor. */
  readonly secondFactor: boolean;
  /** While it lasts, `role` has no effect. */
  readonly suspension?: Suspension;
};

/** An identity provider has refused a person. */
export type Suspension = {
  /** The configuration's id of the provider. */
  readonly provider: string;
  /** 'logout': a back-channel logout of the person. 'not_admitted': the person is in no group of `admit`. */
  readonly cause: 'token_refused' | 'logout' | 'not_admitted';
  readonly createTime: Time;
};

export type ConversationKind = 'direct' | 'group';

/** A role in a group. Moderators have more rights than members, and owners have all. */
export type MemberRole = 'owner' | 'moderator' | 'member';

/** Who may do something in a group. `moderators` includes owners. */
export type GroupPermission = 'all' | 'moderators';

/**
 * Whether members of a group see who has read a message. `optional`: members can hide what they read.
 * `required`: they can't.
 */
export type ReadReceipts = 'off' | 'optional' | 'required';

export type NotificationLevel = 'all' | 'mentions' | 'none';

export type Member = {
  readonly accountId: string;
  /** Empty if the account was deleted. */
  readonly username: string;
  readonly deleted: boolean;
  /** Only in groups. */
  readonly role?: MemberRole;
};

export type { Mention };

/** A change in a group, shown between its messages. */
export type GroupEvent = {
  readonly kind:
    | 'created'
    /** The sender has joined or left. */
    | 'joined'
    | 'left'
    /** The sender has added or removed `members`. */
    | 'added'
    | 'removed'
    /** `text` is the new title or topic. */
    | 'title'
    | 'topic'
    /** Another setting was changed. */
    | 'settings'
    /** `role` is the new role of `members`. */
    | 'role';
  readonly members: readonly Member[];
  readonly text: string;
  readonly role?: MemberRole;
};

/** A file, as it is sent with messages. */
export type FileInfo = {
  readonly id: string;
  readonly name: string;
  /** Media type, found from the content. `application/octet-stream` if it is unknown. */
  readonly type: string;
  readonly size: number;
  /** Of pictures and videos, as they are shown; 0: unknown. */
  readonly width: number;
  readonly height: number;
  /** There are smaller pictures of it. */
  readonly hasPreview: boolean;
  /** Number of bytes that the servers have. Equal to `size` once the file is complete. */
  readonly storedBytes: number;
  readonly complete: boolean;
  /** Missing for an ordinary file. With a kind, `name` is made up from it. */
  readonly kind?: FileKind;
};

/** The files of one message. */
export type SentFiles = {
  readonly seq: number;
  /** Username. Empty if the account was deleted. */
  readonly sender: string;
  readonly createTime: Time;
  readonly files: readonly FileInfo[];
};

export type Message = {
  readonly conversationId: string;
  readonly seq: number;
  readonly senderId: string;
  /** Username of the sender. Empty if the account was deleted. */
  readonly sender: string;
  readonly senderDeleted: boolean;
  /** Empty if the message was deleted. */
  readonly text: string;
  readonly createTime: Time;
  readonly clientMessageId: string;
  /** Deleted for everyone. */
  readonly deleted: boolean;
  /** Only in groups. Missing if there are none. */
  readonly mentions?: readonly Mention[];
  /** The teams that the text mentions. Missing if there are none. */
  readonly teams?: readonly TeamMention[];
  /** Only in groups: the message describes this change and has no text. */
  readonly event?: GroupEvent;
  /** Number of the message to which this one replies. That message may be deleted or hidden from the reader. */
  readonly replyTo?: number;
  /** Username of the text's first author at the time of forwarding. Empty if that account was deleted. */
  readonly forwardedFrom?: string;
  /** Time of the last edit. Missing if the text was never edited. */
  readonly editTime?: Time;
  /** Missing if there are none, and always missing in lists of conversations and of unread messages. */
  readonly reactions?: readonly Reaction[];
  readonly pinned?: true;
  /** Missing if there are none. */
  readonly files?: readonly FileInfo[];
  /** The sender has written no text, only sent files. `text` has their names. */
  readonly withoutText?: true;
  /**
   * The message is an answer in the thread whose root has this number. `replyTo` of an answer that quotes no other
   * message is the root too.
   */
  readonly threadSeq?: number;
  /** The answer is shown in the conversation as well as in its thread. */
  readonly alsoToGroup?: true;
  /** The title of the thread that this message begins. */
  readonly title?: string;
  /** A poll or a call. `text` says the same, and `reactions` includes a poll's votes, for programs that read only those. */
  readonly content?: Content;
  /** Only on servers, in an encrypted conversation. `text` is a notice then. */
  readonly ciphertext?: string;
  /** Only on clients, in an encrypted conversation. Missing for events and deleted messages. */
  readonly encryption?: EncryptionState;
};

/** `own`: the reader has reacted with this emoji. */
export type Reaction = { readonly emoji: string; readonly count: number; readonly own: boolean };

/** A reaction that was just added or removed. */
export type Reacted = {
  readonly emoji: string;
  readonly accountId: string;
  /** Empty if the reaction was removed. */
  readonly username: string;
  readonly removed: boolean;
  /** This is a vote for that option of a poll. */
  readonly optionId?: number;
};

/** The current or an earlier text of a message. */
export type MessageVersion = Pick<Message, 'text' | 'createTime' | 'ciphertext'>;

/** The fields that only groups have. */
export type Group = {
  /** Without '#'. Empty if the group has none. */
  readonly handle: string;
  readonly topic: string;
  readonly createTime: Time;
  readonly memberCount: number;
  /** `open`: everybody can find and join the group. */
  readonly join: 'open' | 'invited';
  /** Which messages future members can read. Applies to messages sent from now on. */
  readonly history: 'all' | 'sinceJoining';
  /** Who may send messages. */
  readonly posting: GroupPermission;
  /** Who may add and invite people. */
  readonly adding: GroupPermission;
  /** Missing: `off`. */
  readonly readReceipts?: ReadReceipts;
  /** The caller's role. */
  readonly role: MemberRole;
  /** Number of unread messages that mention the caller. 100 means 100 or more. */
  readonly mentionCount: number;
  /** For moderators: number of messages with open reports. Missing if there are none. */
  readonly reportCount?: number;
  /**
   * Days after which messages are deleted, unless the service deletes them earlier. Missing or 0 if the group
   * has no limit.
   */
  readonly retentionDays?: number;
  /** Id of the file with a picture of the group. Missing or empty if there is none. */
  readonly picture?: string;
  /** An administrator of the service has set `retentionDays`, so the group's owners can't change it. */
  readonly retentionFixed?: true;
  /** Every message outside threads has a title. Missing: no. */
  readonly topics?: boolean;
  /** Members of the service can read this open group before joining. Missing: no. */
  readonly preview?: boolean;
  /** An administrator has archived the group for everybody. */
  readonly readOnly?: true;
  /** For clients that show threads. Missing if the group has never had one. */
  readonly threadCounts?: ThreadCounts;
};

/** What is unread in the threads of one conversation that a member follows. 100 means 100 or more. */
export type ThreadNews = {
  /** Number of threads with unread answers. */
  readonly threadCount: number;
  /** Number of unread answers that mention the member. */
  readonly mentionCount: number;
};

/** What is unread in a conversation with threads. The two counts leave out answers that are only in their threads. */
export type ThreadCounts = {
  readonly unreadCount: number;
  readonly mentionCount: number;
  readonly news: ThreadNews;
};

/** A person whom the user blocks. `createTime`: when the block began. */
export type BlockedPerson = {
  readonly accountId: string;
  readonly username: string;
  readonly createTime: Time;
};

/** A message that members have reported to the moderators of their group. */
export type ReportedMessage = {
  readonly message: Message;
  /** Oldest first. */
  readonly reports: readonly {
    readonly reporter: Member;
    /** May be empty. */
    readonly reason: string;
    readonly createTime: Time;
  }[];
};

/** A reported message as administrators of the service see it. They see no other messages of the conversation. */
export type ServiceReport = Pick<Message, 'conversationId' | 'seq' | 'text' | 'createTime' | 'editTime'> & {
  readonly sender: Member;
  /** The sender's account can't send anything. */
  readonly senderSilenced: boolean;
  /** The message was sent as urgent. */
  readonly urgent?: true;
  /** Title of the message's group. Undefined in a direct conversation. */
  readonly groupTitle: string | undefined;
  readonly reports: ReportedMessage['reports'];
};

/** `until`: when the setting ends. Undefined if it does not end. */
export type Notifications = { readonly level: NotificationLevel; readonly until?: Time };

export type Conversation = {
  readonly id: string;
  /**
   * The title of a group, or the username of the other person in a direct conversation. That is the caller's
   * own username in a conversation with oneself, and empty if the account was deleted.
   */
  readonly title: string;
  /** In groups, only some of the owners. */
  readonly members: readonly Member[];
  /** Number of the last message that the user can read. */
  readonly headSeq: number;
  readonly readSeq: number;
  /**
   * Number of messages from others after `readSeq` that were deleted neither for the caller nor for everyone.
   * In groups, messages from before the caller joined don't count, and 100 means 100 or more.
   */
  readonly unreadCount: number;
  /** Undefined if the caller has deleted the last message for itself. */
  readonly lastMessage: Message | undefined;
  /** The account of a member was deleted, so nobody can send messages. */
  readonly closed: boolean;
  /** The user blocks the other person: their new messages are hidden, and the user can't send any. Missing: no. */
  readonly blocked?: boolean;
  /** Missing in direct conversations. */
  readonly group?: Group;
  /** Of a direct conversation that has had a thread. Use `threadCountsOf`, which also finds those of a group. */
  readonly threadCounts?: ThreadCounts;
  /** Missing: the defaults. */
  readonly notifications?: Notifications;
  /** The user has marked the conversation as unread, and has neither read it nor sent a message since. */
  readonly markedUnread?: boolean;
  /** The user has marked the messages from this number on as unread. The counts begin here instead of after `readSeq`. */
  readonly unreadFromSeq?: number;
  /** Increases with each such mark. Missing: 0. */
  readonly markVersion?: number;
  /** The server cannot read old messages now, so the counts are estimates and `lastMessage` can be missing. */
  readonly estimated?: boolean;
  /** Missing: 'main', and the user has never moved the conversation. */
  readonly section?: Section;
  /** When the user has put it there. Each change has a later time than the one before. */
  readonly sectionTime?: Time;
};

/** `moreArchived`: later pages have archived conversations. */
export type ConversationPage = Page<Conversation> & { readonly moreArchived?: true };

/** Where a conversation is in the user's list. */
export type Section = 'main' | 'pinned' | 'archive';

/** Text that the user has typed in a conversation but not sent. */
export type Draft = {
  readonly conversationId: string;
  /** Empty if there is no draft. */
  readonly text: string;
  /** Increases with each change or removal of any of the user's drafts. */
  readonly version: number;
  readonly saveTime: Time;
};

/** A message that the user has saved. */
export type SavedMessage = {
  readonly conversationId: string;
  readonly seq: number;
  readonly saveTime: Time;
  /** The message as it is now. Missing if the user can no longer see it. */
  readonly message?: Message;
};

export type Page<T> = {
  readonly items: readonly T[];
  /** Empty on the last page. */
  readonly nextPageToken: string;
};

/** The settings of a group. */
export type GroupSettings = Pick<
  Group,
  | 'topic'
  | 'handle'
  | 'join'
  | 'history'
  | 'posting'
  | 'adding'
  | 'readReceipts'
  | 'retentionDays'
  | 'picture'
  | 'topics'
  | 'preview'
> & {
  readonly title: string;
};

/** What people who are not members can see of a group. */
export type GroupSummary = Pick<
  Group,
  'handle' | 'topic' | 'memberCount' | 'readReceipts' | 'preview' | 'readOnly'
> & {
  readonly id: string;
  readonly title: string;
  /** The caller is a member of the group. */
  readonly joined: boolean;
};

/** An invitation to a group. */
export type Invitation = {
  readonly id: string;
  /** Joins the group. Invitation links end with it. */
  readonly code: string;
  readonly createTime: Time;
  readonly expireTime: Time;
  /** 0 if unlimited. */
  readonly maxUses: number;
  readonly uses: number;
  /** Username of its creator. */
  readonly creator: string;
};

/** What an invitation shows before it is used. */
export type InvitedGroup = {
  readonly group: GroupSummary;
  /** Username of the invitation's creator. */
  readonly creator: string;
};

/** A group to join. `invitation`: a code, or a link that ends with one. */
export type JoinTarget =
  | { readonly conversationId: string }
  | { readonly handle: string }
  | { readonly invitation: string };

/** Whether a person is connected. `away`: connected, but not active for 5 minutes. */
export type Presence = 'active' | 'away' | 'offline';

/** A person who is typing in a conversation. */
export type Typing = {
  readonly conversationId: string;
  /** Number of the root of the thread in which the person is typing. Missing: in the conversation. */
  readonly threadSeq?: number;
  readonly accountId: string;
  readonly username: string;
};

/** What a person hides from others. */
export type Privacy = {
  readonly hidePresence: boolean;
  readonly hideTyping: boolean;
  /** The person then can't see what others have read either. */
  readonly hideReading: boolean;
};

/** The people who have read a message. */
export type Readers = {
  /** At most 50 of them. */
  readonly members: readonly Member[];
  /** Number of all readers. */
  readonly count: number;
  /** In direct conversations: the last message that the other person has read. 0 if that is none, or hidden. */
  readonly readSeq: number;
  /** The readers are hidden, whether there are any or not. */
  readonly withheld: boolean;
};

/** A part of a text. `found`: it matches the search. */
export type ExcerptPart = { readonly text: string; readonly found: boolean };

export type SearchHit = {
  readonly message: Message;
  /** A part of the text, or the name of a file, where the search matches. */
  readonly excerpt: readonly ExcerptPart[];
  /** The message's group, if the user has not joined it. */
  readonly unjoinedGroup?: GroupSummary;
};

export type SearchResults = {
  readonly hits: readonly SearchHit[];
  readonly nextPageToken: string;
  /** The search took too long, and there may be more results. */
  readonly isCut: boolean;
  /** Messages from before this time may be missing, because the server is still reading them; 0: none. */
  readonly missingBefore: Time;
  /** Some messages of an encrypted conversation couldn't be decrypted, so they weren't searched. */
  readonly hasUndecrypted?: true;
};

/** A message that waits for the user's acknowledgement. */
export type PendingUrgent = {
  readonly message: Message;
  /** False while the user's quiet hours silence it. */
  readonly mayRing: boolean;
};
