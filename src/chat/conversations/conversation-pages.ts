import type { Caller, Conversation, ConversationPage } from '../context/types.js';
import { maxPageSize } from '../pagination/pagination.js';
import type { ListRequest } from './conversations.js';

export type ConversationLister = { list(caller: Caller, request: ListRequest): Promise<ConversationPage> };

/** Yields all conversations of somebody, page by page, the latest first. */
export async function* conversationPages(
  conversations: ConversationLister,
  caller: Caller,
): AsyncGenerator<readonly Conversation[]> {
  for (let pageToken = ''; ;) {
    const request = { kinds: ['direct', 'group'] as const, pageSize: maxPageSize, pageToken };
    const { items, nextPageToken } = await conversations.list(caller, request);
    yield items;
    pageToken = nextPageToken;
    if (pageToken === '') return;
  }
}
