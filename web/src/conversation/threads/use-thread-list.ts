import { useEffect, useState, useSyncExternalStore } from 'react';
import type { ThreadQuery } from '../../../../src/client/rpc/thread-client.js';
import { ThreadList, type ThreadListSnapshot } from '../../../../src/client/threads/thread-list.js';
import type { ListedThread } from '../../../../src/client/types.js';
import { useChat, useSession } from '../../session/session-context.js';

export type OpenThreadList = ThreadListSnapshot & { readonly list: ThreadList | undefined };

const nothing: ThreadListSnapshot = { threads: [], loaded: false, hasMore: false, problem: undefined };
const never = () => () => undefined;
const none = () => nothing;

/** Keeps a list of threads up to date while the component is rendered. Loads nothing unless `isWanted`. */
export function useThreadList(
  { conversationId, unread, latestReplies }: ThreadQuery,
  isWanted = true,
): OpenThreadList {
  const { model, session } = useSession();
  const [list, setList] = useState<ThreadList>();
  useEffect(() => {
    if (!isWanted) return undefined;
    const opened = new ThreadList(model, session.client, { conversationId, unread, latestReplies });
    opened.start();
    setList(opened);
    return () => opened.close();
  }, [model, session, conversationId, unread, latestReplies, isWanted]);
  return { ...useSyncExternalStore(list?.subscribe ?? never, list?.getSnapshot ?? none), list };
}

/**
 * The followed threads with unread answers, of one group or of all, in the order in which they were begun. Needs no request
 * until a group has any.
 */
export function useUnreadThreads(conversationId: string | undefined): readonly ListedThread[] {
  const hasNews = useChat().conversations.some(
    ({ id, threadNews }) => id === (conversationId ?? id) && (threadNews?.threadCount ?? 0) > 0,
  );
  const [hadNews, setHadNews] = useState(hasNews);
  if (hasNews && !hadNews) setHadNews(true);
  const { threads, hasMore, list } = useThreadList({ conversationId, unread: true }, hadNews);
  const unread = threads.filter(({ thread }) => thread.unreadCount > 0);
  const isShort = hasMore && unread.length < 2;
  useEffect(() => {
    if (isShort) void list?.loadMore();
  }, [list, isShort, threads.length]);
  return unread.sort((a, b) => (a.root?.createTime ?? 0) - (b.root?.createTime ?? 0));
}
