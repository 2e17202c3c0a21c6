import type { ChangeBatch } from '../../storage/kv/store.js';
import type { SessionStore } from '../auth/sessions/session-store.js';
import type { BlockCache } from '../blocking/block-cache.js';
import type { IgnoredReactions } from '../blocking/ignored-reactions.js';
import type { ChatContext } from '../context/chat-context.js';
import type { ConversationStore } from '../conversations/conversation-store.js';
import type { Accesses } from '../membership/access.js';
import type { GroupPeople } from '../membership/group-people.js';
import type { MessageViews } from '../message-views/message-views.js';
import type { PrivacyStore } from '../people/privacy-store.js';
import type { AnyTable } from '../tables/table.js';
import type { ThreadEvents } from '../threads/thread-events.js';
import type { ReadReceiptStore } from '../unread/read-receipt-store.js';
import { ChangeEvents } from './change-events.js';
import { Feed } from './feed.js';
import { Subscriptions } from './subscriptions.js';

const defaultHeartbeat = 25_000;

export type DeliveryHooks = {
  /** Identifies the store in resume tokens. Known once the chat has started. */
  readonly incarnation: () => string;
  /** Called for each change in a conversation; undefined: any may have changed. */
  readonly onConversation: (id: string | undefined) => void;
  /** Called for each commit, after the subscribers; undefined: some were missed. */
  readonly onBatch: (batch: ChangeBatch | undefined) => void;
};

type DeliveryDependencies = {
  readonly context: ChatContext;
  readonly accesses: Accesses;
  readonly allTables: readonly AnyTable[];
  readonly blockCache: BlockCache;
  readonly conversations: ConversationStore;
  readonly ignored: IgnoredReactions;
  readonly people: GroupPeople;
  readonly privacies: PrivacyStore;
  readonly readers: ReadReceiptStore;
  readonly sessions: SessionStore;
  readonly threadEvents: ThreadEvents;
  readonly views: MessageViews;
};

export type DeliveryModule = {
  readonly feed: Feed;
  readonly delivery: Subscriptions;
};

export function createDelivery(
  dependencies: DeliveryDependencies,
  { incarnation, onConversation, onBatch }: DeliveryHooks,
  heartbeat: number = defaultHeartbeat,
): DeliveryModule {
  const { context, accesses, blockCache, conversations, ignored } = dependencies;
  const { people, privacies, readers, sessions, threadEvents, views } = dependencies;
  const feed = new Feed(
    context,
    new ChangeEvents(dependencies.allTables),
    people,
    blockCache,
    privacies,
    (sessionId) => sessions.noteEnding(sessionId),
    onConversation,
    onBatch,
  );
  const delivery = new Subscriptions(
    context,
    feed,
    sessions,
    conversations,
    { accesses, views, readers, ignored, threads: threadEvents },
    incarnation,
    heartbeat,
  );
  return { feed, delivery };
}
