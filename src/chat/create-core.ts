import type { ChangeBatch } from '../storage/kv/store.js';
import { Attachments, type FileKeeper } from './attachments/attachments.js';
import { LoginGuard } from './auth/passwords/login-guard.js';
import type { DirectoryAuthenticator, LocalLoginRule } from './auth/sessions/login-sources.js';
import type { NewDevice } from './auth/sessions/session-opening.js';
import { SessionStore } from './auth/sessions/session-store.js';
import { BlockCache } from './blocking/block-cache.js';
import { BlockStore, type WithheldRows } from './blocking/block-store.js';
import { IgnoredReactions } from './blocking/ignored-reactions.js';
import type { AmendmentRule } from './commits/messages/amendment.js';
import type { ChatContext } from './context/chat-context.js';
import type { Caller } from './context/types.js';
import { ConversationStore } from './conversations/conversation-store.js';
import { DirectViews } from './conversations/direct-views.js';
import { GroupHandles } from './conversations/group-handles.js';
import { GroupViews } from './conversations/group-views.js';
import { ListOrders, mostCachedRanks } from './conversations/list-orders.js';
import { ChangeEvents } from './delivery/change-events.js';
import { Feed } from './delivery/feed.js';
import { Subscriptions } from './delivery/subscriptions.js';
import { ExternalMembers } from './groups/external-members.js';
import { GroupAdmissions } from './groups/group-admissions.js';
import { GroupDeletion, type DeletedGroupRows } from './groups/group-deletion.js';
import { GroupInvitations } from './groups/group-invitations.js';
import { GroupMembers } from './groups/group-members.js';
import { GroupOwners } from './groups/group-owners.js';
import { GroupStore } from './groups/group-store.js';
import { MemberList } from './groups/member-list.js';
import { OpenGroupList } from './groups/open-group-list.js';
import { Accesses } from './membership/access.js';
import { DirectConversations } from './membership/direct-conversations.js';
import type { MemberRows } from './membership/group-entries.js';
import { GroupPeople } from './membership/group-people.js';
import { MessageViews } from './message-views/message-views.js';
import { MentionResolver } from './messages/mention-resolver.js';
import { MessageChangeStore, type ShortcodeCheck } from './messages/message-change-store.js';
import { MessageStore } from './messages/message-store.js';
import { SentMessages } from './messages/sent-messages.js';
import { ScanLimiter } from './pagination/scan-limiter.js';
import { PrivacyStore } from './people/privacy-store.js';
import { ProfileStore } from './people/profile-store.js';
import { Usernames } from './people/usernames.js';
import type { LiveShare, SignalEvent } from './presence/live-signals.js';
import { PresenceTracker } from './presence/presence-tracker.js';
import { SettingsStore } from './service/service-settings.js';
import { ServiceStore } from './service/service-store.js';
import { SignInLog } from './service/sign-in-log.js';
import type { AnyTable } from './tables/table.js';
import { UnfinishedTasks, type TaskRunner } from './tasks/unfinished-tasks.js';
import { ThreadEvents } from './threads/thread-events.js';
import { ThreadReaders } from './threads/thread-readers.js';
import { ThreadStore } from './threads/thread-store.js';
import { ThreadedPages } from './threads/threaded-pages.js';
import { DirectUnreadCounts } from './unread/direct-unread-counts.js';
import { GroupUnreadCounts } from './unread/group-unread-counts.js';
import { ReadReceiptStore } from './unread/read-receipt-store.js';
import { UnreadList } from './unread/unread-list.js';
import { StandIns } from './urgent/stand-ins.js';
import { UrgentMessages } from './urgent/urgent-messages.js';
import { UrgentSends } from './urgent/urgent-sends.js';
import { ConversationWriters } from './writer/conversation-writers.js';
import type { WriterOptions } from './writer/forwarding/remote-writer.js';
import { WriterCoordinator } from './writer/forwarding/writer-coordinator.js';

/** Milliseconds between searches for tasks that another node has left unfinished. */
const defaultSweep = 30_000;

/** Milliseconds before a failed task is retried. */
const defaultRetry = 1_000;

const defaultHeartbeat = 25_000;

export type CoreOptions = {
  /** Those of the core and of all features. */
  readonly allTables: readonly AnyTable[];
  /** Whether this node does the work that one node does for all. Default: always. */
  readonly isMyTurn?: (() => boolean) | undefined;
  /** Milliseconds between the heartbeats of a stream. Default: 25,000. */
  readonly heartbeat?: number;
  /** Milliseconds between searches for tasks that another node has left unfinished. Default: 30,000. */
  readonly sweep?: number;
  /** Milliseconds before a failed task, such as an account deletion, is retried. Default: 1,000. */
  readonly retry?: number;
  /**
   * Sends presence and typing signals to the other nodes. Must not throw; signals may get lost. Default: does
   * nothing.
   */
  readonly share?: (share: LiveShare) => void;
  /** Default: this node commits all operations by itself. */
  readonly writers?: WriterOptions | undefined;
  /** The share of their full size that the large caches get. Default: 1. */
  readonly cacheScale?: number;
};

/** How the core calls features. `ChatHost` passes each call on. */
export type CoreHooks = {
  readonly loginRule: LocalLoginRule;
  /** Returns undefined if there is no directory. */
  readonly directoryLogin: () => DirectoryAuthenticator | undefined;
  /** Must not throw. */
  readonly onNewDevice: (opened: NewDevice) => Promise<void>;
  /** A bot has used one of its tokens. Must not throw. */
  readonly onBotRequest: (botId: string) => void;
  /** Throws BOT_CREATOR_GONE. */
  readonly requireBotCreator: (bot: Caller) => Promise<void>;
  /** Identifies the store in resume tokens. Known once the chat has started. */
  readonly incarnation: () => string;
  /** Called at least once for each conversation that a commit changes; undefined: any may have changed. */
  readonly onConversation: (id: string | undefined) => void;
  /** Called for each commit, after the subscribers; undefined: some were missed. */
  readonly onBatch: (batch: ChangeBatch | undefined, onlyMessages?: boolean) => void;
  readonly taskRunner: TaskRunner;
  readonly withheldRows: WithheldRows;
  readonly fileKeepers: () => readonly FileKeeper[];
  readonly memberRows: MemberRows;
  readonly deletedGroupRows: DeletedGroupRows;
  /** A group is being deleted. Its rows and members still exist, unless the deletion is repeated. Must be idempotent. */
  readonly groupClosed: (groupId: string) => Promise<void>;
  /** Removes what features have in other partitions about a deleted conversation, whose own rows still exist. Must be idempotent. */
  readonly forgetConversation: (id: string) => Promise<void>;
  readonly isShortcode: ShortcodeCheck;
  readonly signalEvent: SignalEvent;
  readonly amendmentRule: AmendmentRule;
};

/** Builds the core in the order of scripts/layers/chat.js. Each step takes what it needs from those before it. */
export function createCore(context: ChatContext, options: CoreOptions, hooks: CoreHooks) {
  const foundation = createFoundation(context, options, hooks);
  const reading = { ...foundation, ...createReading(foundation, options, hooks) };
  const groups = createGroups(reading, hooks);
  const standIns = new StandIns(context, groups.members);
  return {
    ...reading,
    ...groups,
    ...createMessages(reading, standIns, hooks),
    standIns,
    urgent: new UrgentMessages({ ...reading, standIns }),
  };
}

type Foundation = ReturnType<typeof createFoundation>;
type Reading = Foundation & ReturnType<typeof createReading>;

/** Who people are, what they may see, and the writers of conversations. */
function createFoundation(context: ChatContext, options: CoreOptions, hooks: CoreHooks) {
  const { sweep = defaultSweep, retry = defaultRetry, isMyTurn = () => true, allTables } = options;
  const { loginRule, directoryLogin, onNewDevice, onBotRequest, requireBotCreator } = hooks;
  const timing = { sweep, retry };
  const scans = new ScanLimiter();
  const attachments = new Attachments(context, hooks.fileKeepers);
  const usernames = new Usernames(context.store);
  const service = new ServiceStore(context);
  const signInLog = new SignInLog(context, service);
  const people = new GroupPeople(context.store);
  const guard = new LoginGuard(context);
  const coordinator = new WriterCoordinator(context, options.writers);
  return {
    context,
    timing,
    isMyTurn,
    allTables,
    scans,
    attachments,
    usernames,
    service,
    signInLog,
    people,
    guard,
    coordinator,
    tasks: new UnfinishedTasks(context, hooks.taskRunner, timing),
    profiles: new ProfileStore(context, scans, attachments),
    privacies: new PrivacyStore(context),
    settings: new SettingsStore(context, service),
    accesses: new Accesses(context.store, usernames, people),
    directs: new DirectConversations(context),
    sessions: new SessionStore(
      context,
      guard,
      signInLog,
      loginRule,
      directoryLogin,
      onNewDevice,
      onBotRequest,
      requireBotCreator,
    ),
    writers: new ConversationWriters(context, people, {
      coordinator,
      amendmentRule: hooks.amendmentRule,
      cacheScale: options.cacheScale ?? 1,
    }),
  };
}

/** What one person sees of conversations, in responses and in streams. */
function createReading(foundation: Foundation, options: CoreOptions, hooks: CoreHooks) {
  const { context, accesses, directs, people, privacies, scans, sessions, writers } = foundation;
  const { cacheScale = 1, heartbeat = defaultHeartbeat, share = () => undefined } = options;
  const { store } = context;
  const blockCache = new BlockCache(store);
  const ignored = new IgnoredReactions(store, blockCache);
  const views = new MessageViews(store, accesses, ignored);
  const threadReaders = new ThreadReaders(store, accesses, people);
  const directCounts = new DirectUnreadCounts(store);
  const groupCounts = new GroupUnreadCounts(store, people);
  const readers = new ReadReceiptStore(store, accesses, scans);
  const handles = new GroupHandles(context);
  const listOrders = new ListOrders(store, accesses, {
    cachedRanks: Math.round(cacheScale * mostCachedRanks),
  });
  const conversations = new ConversationStore(
    context,
    directs,
    accesses,
    handles,
    new DirectViews(context, directCounts, threadReaders),
    new GroupViews(context, groupCounts, people, threadReaders),
    threadReaders,
    listOrders,
  );
  const feed = new Feed(
    context,
    new ChangeEvents(options.allTables),
    people,
    blockCache,
    privacies,
    (sessionId) => sessions.noteEnding(sessionId),
    hooks.onConversation,
    hooks.onBatch,
  );
  const streamParts = {
    accesses,
    views,
    readers,
    ignored,
    threads: new ThreadEvents(store, people, threadReaders),
  };
  return {
    blockCache,
    ignored,
    views,
    threadReaders,
    directCounts,
    groupCounts,
    readers,
    handles,
    listOrders,
    conversations,
    feed,
    blocks: new BlockStore(context, directs, writers, hooks.withheldRows),
    threads: new ThreadStore({ ...foundation, views, readers: threadReaders }),
    unread: new UnreadList(context, accesses, directCounts, groupCounts, threadReaders),
    delivery: new Subscriptions(
      context,
      feed,
      sessions,
      conversations,
      streamParts,
      hooks.incarnation,
      heartbeat,
    ),
    live: new PresenceTracker(context, feed, accesses, privacies, blockCache, share, hooks.signalEvent),
  };
}

function createGroups(
  reading: Reading,
  { memberRows, deletedGroupRows, groupClosed, forgetConversation }: CoreHooks,
) {
  const { context, accesses, handles, people, scans, usernames, writers } = reading;
  const members = new GroupMembers(context, writers, accesses, usernames, handles, memberRows);
  const deletion = new GroupDeletion(
    context,
    writers,
    handles,
    memberRows,
    deletedGroupRows,
    groupClosed,
    forgetConversation,
  );
  return {
    groups: new GroupStore({
      ...reading,
      members,
      deletion,
      memberList: new MemberList(context.store, accesses, scans),
      openGroups: new OpenGroupList(context.store, usernames, scans),
      invitations: new GroupInvitations(context, writers, accesses, usernames, people),
    }),
    members,
    externalMembers: new ExternalMembers(context, writers, members),
    admissions: new GroupAdmissions(context, writers, handles, members),
    owners: new GroupOwners(context, writers),
    groupDeletion: deletion,
  };
}

function createMessages(reading: Reading, standIns: StandIns, { isShortcode }: CoreHooks) {
  const { context, accesses, attachments, directs, ignored } = reading;
  const { live, threadReaders, unread, usernames, views, writers } = reading;
  const mentions = new MentionResolver(context.store, accesses, live, views, context.now);
  return {
    messages: new MessageStore(
      context,
      directs,
      writers,
      accesses,
      usernames,
      unread,
      views,
      mentions,
      attachments,
      new ThreadedPages(context.store, accesses, views, threadReaders),
      new UrgentSends(context, accesses, usernames, standIns),
    ),
    changes: new MessageChangeStore(
      context,
      writers,
      accesses,
      usernames,
      views,
      mentions,
      ignored,
      isShortcode,
    ),
    sent: new SentMessages(context, writers),
  };
}
