import type { ChatContext } from '../context/chat-context.js';
import type { Accesses } from '../membership/access.js';
import type { DirectConversations } from '../membership/direct-conversations.js';
import type { GroupPeople } from '../membership/group-people.js';
import type { ThreadReaders } from '../threads/thread-readers.js';
import type { DirectUnreadCounts } from '../unread/direct-unread-counts.js';
import type { GroupUnreadCounts } from '../unread/group-unread-counts.js';
import { ConversationStore } from './conversation-store.js';
import { DirectViews } from './direct-views.js';
import { GroupHandles } from './group-handles.js';
import { GroupViews } from './group-views.js';
import { ListOrders } from './list-orders.js';

type ConversationsDependencies = {
  readonly context: ChatContext;
  readonly accesses: Accesses;
  readonly directs: DirectConversations;
  readonly people: GroupPeople;
  readonly directCounts: DirectUnreadCounts;
  readonly groupCounts: GroupUnreadCounts;
  readonly threadReaders: ThreadReaders;
};

export type ConversationsModule = {
  readonly conversations: ConversationStore;
  readonly handles: GroupHandles;
  readonly listOrders: ListOrders;
};

export function createConversations(dependencies: ConversationsDependencies): ConversationsModule {
  const { context, accesses, directs, people, directCounts, groupCounts, threadReaders } = dependencies;
  const handles = new GroupHandles(context);
  const listOrders = new ListOrders(context.store, accesses);
  const conversations = new ConversationStore(
    context,
    directs,
    accesses,
    handles,
    new DirectViews(context, directCounts),
    new GroupViews(context, groupCounts, people, threadReaders),
    threadReaders,
    listOrders,
  );
  return { conversations, handles, listOrders };
}
