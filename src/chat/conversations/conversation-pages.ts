import type { Caller, Conversation } from '../context/types.js';
import { maxPageSize } from '../paging/paging.js';
import type { Conversations } from './conversations.js';

/** Yields all conversations of somebody, page by page, the latest first. */
export async function* conversationPages(
  conversations: Pick<Conversations, 'list'>,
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
