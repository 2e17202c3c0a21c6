import type { Change } from '../../storage/kv/store.js';
import { partitions } from './partitions.js';

/** The partition that a change belongs to. */
export type Partition = { readonly type: 'user' | 'conversation'; readonly id: string };

export function partitionOf({ key }: Change): Partition | undefined {
  const conversationId = partitions.conversation.idOf(key);
  if (conversationId !== undefined) return { type: 'conversation', id: conversationId };
  const accountId = partitions.user.idOf(key);
  return accountId === undefined ? undefined : { type: 'user', id: accountId };
}
