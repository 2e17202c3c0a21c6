import { Attachments } from './attachments/attachments.js';
import type { FileKeeper } from './attachments/attachments.js';
import { createAuth } from './auth/create-auth.js';
import type { AuthHooks } from './auth/create-auth.js';
import type { WithheldRows } from './blocking/block-store.js';
import { createBlocking } from './blocking/create-blocking.js';
import type { ChatContext } from './context/chat-context.js';
import { createConversations } from './conversations/create-conversations.js';
import { createDelivery } from './delivery/create-delivery.js';
import type { DeliveryHooks } from './delivery/create-delivery.js';
import { createGroups } from './groups/create-groups.js';
import { createMembership } from './membership/create-membership.js';
import type { MemberRows } from './membership/group-entries.js';
import { MessageViews } from './message-views/message-views.js';
import { createMessages } from './messages/create-messages.js';
import type { ShortcodeCheck } from './messages/message-change-store.js';
import { ScanLimiter } from './paging/scan-limiter.js';
import { createPeople } from './people/create-people.js';
import type { LiveShare, SignalEvent } from './presence/live-signals.js';
import { PresenceTracker } from './presence/presence-tracker.js';
import { createService } from './service/create-service.js';
import type { AnyTable } from './tables/table.js';
import { UnfinishedTasks } from './tasks/unfinished-tasks.js';
import type { TaskRunner } from './tasks/unfinished-tasks.js';
import { createThreads } from './threads/create-threads.js';
import { createUnread } from './unread/create-unread.js';
import { UrgentMessages } from './urgent/urgent-messages.js';
import { createWriter } from './writer/create-writer.js';
import type { WriterOptions } from './writer/forwarding/remote-writer.js';

/** Milliseconds between searches for tasks that another node has left unfinished. */
const defaultSweep = 30_000;

/** Milliseconds before a failed task is retried. */
const defaultRetry = 1_000;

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
};

type CoreHooks = AuthHooks &
  DeliveryHooks & {
    readonly taskRunner: TaskRunner;
    readonly withheldRows: WithheldRows;
    readonly fileKeepers: () => readonly FileKeeper[];
    readonly memberRows: MemberRows;
    readonly isShortcode: ShortcodeCheck;
    readonly signalEvent: SignalEvent;
  };

/** Builds the core in the order of scripts/layers/chat.js. Each folder takes what it needs from those before it. */
export function createCore(context: ChatContext, options: CoreOptions, hooks: CoreHooks) {
  const { sweep = defaultSweep, retry = defaultRetry, share = () => undefined } = options;
  const timing = { sweep, retry };
  const base = {
    context,
    timing,
    isMyTurn: options.isMyTurn ?? (() => true),
    allTables: options.allTables,
    scans: new ScanLimiter(),
    attachments: new Attachments(context, hooks.fileKeepers),
    tasks: new UnfinishedTasks(context, hooks.taskRunner, timing),
  };
  const withPeople = { ...base, ...createPeople(base), ...createService(context) };
  const withAccess = { ...withPeople, ...createMembership(withPeople), ...createAuth(withPeople, hooks) };
  const withWriter = { ...withAccess, ...createWriter(withAccess, options.writers) };
  const { accesses, privacies } = withWriter;
  const blocking = createBlocking(withWriter, hooks.withheldRows);
  const views = new MessageViews(context.store, accesses, blocking.ignored);
  const withViews = { ...withWriter, ...blocking, views };
  const withThreads = { ...withViews, ...createThreads(withViews) };
  const withUnread = { ...withThreads, ...createUnread(withThreads) };
  const withConversations = { ...withUnread, ...createConversations(withUnread) };
  const { feed, delivery } = createDelivery(withConversations, hooks, options.heartbeat);
  const live = new PresenceTracker(
    context,
    feed,
    accesses,
    privacies,
    blocking.blockCache,
    share,
    hooks.signalEvent,
  );
  const withDelivery = { ...withConversations, feed, delivery, live };
  return {
    ...withDelivery,
    ...createGroups(withDelivery, hooks.memberRows),
    ...createMessages(withDelivery, hooks.isShortcode),
    urgent: new UrgentMessages(withDelivery),
  };
}
