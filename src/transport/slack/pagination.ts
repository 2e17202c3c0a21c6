import type { PageRequest } from '../../chat/context/types.js';
import { maxPageSize } from '../../chat/pagination/pagination.js';
import type { Page } from '../../model/types.js';
import { SlackError, type SlackCall } from './method.js';

export function pageOf({ args }: SlackCall, defaultSize = 100): PageRequest {
  if (!/^\d*$/.test(args.text('limit'))) throw new SlackError('invalid_limit');
  return {
    pageSize: Math.min(args.number('limit') || defaultSize, maxPageSize),
    pageToken: args.text('cursor'),
  };
}

export function nextCursor(cursor: string): object {
  return { response_metadata: { next_cursor: cursor } };
}

/** Reads each page when it is needed. */
export async function* itemsOf<T>(
  list: (page: PageRequest) => Promise<Page<T>>,
  pageSize: number = maxPageSize,
): AsyncGenerator<T> {
  let pageToken = '';
  do {
    const page = await list({ pageSize, pageToken });
    yield* page.items;
    pageToken = page.nextPageToken;
  } while (pageToken !== '');
}
