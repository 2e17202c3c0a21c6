import type { ChatContext } from '../context/chat-context.js';
import type { DirectConversations } from '../membership/direct-conversations.js';
import type { ConversationWriters } from '../writer/conversation-writers.js';
import { BlockCache } from './block-cache.js';
import { BlockStore } from './block-store.js';
import type { WithheldRows } from './block-store.js';
import { IgnoredReactions } from './ignored-reactions.js';

type BlockingDependencies = {
  readonly context: ChatContext;
  readonly directs: DirectConversations;
  readonly writers: ConversationWriters;
};

export type BlockingModule = {
  readonly blocks: BlockStore;
  readonly blockCache: BlockCache;
  readonly ignored: IgnoredReactions;
};

export function createBlocking(
  { context, directs, writers }: BlockingDependencies,
  withheldRows: WithheldRows,
): BlockingModule {
  const blockCache = new BlockCache(context.store);
  return {
    blocks: new BlockStore(context, directs, writers, withheldRows),
    blockCache,
    ignored: new IgnoredReactions(context.store, blockCache),
  };
}
