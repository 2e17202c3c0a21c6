import { useEffect, useState, useSyncExternalStore } from 'react';
import { SearchClient } from '../../../../src/client/rpc/search-client.js';
import { useChat, useSession } from '../../session/session-context.js';
import { useOnlyJoined } from '../filters/only-joined.js';
import { MessageSearch, noMessages, type FoundMessages } from './message-search.js';

/** Milliseconds to wait after the last key. */
const pause = 120;
/** Milliseconds until the search is repeated while the server has not read all messages yet; later ones take longer. */
const repeatPause = 2_000;
const longestPause = 20_000;

export type ShownSearch = FoundMessages & {
  /** Whether the results belong to the current text. */
  readonly answered: boolean;
  readonly loadMore: () => void;
};

type Wanted = {
  readonly query: string;
  readonly conversationId?: string | undefined;
  readonly pageSize: number;
};

/** A repetition that fails does not take the place of results for the same text. */
function isBetter(next: MessageSearch, before: MessageSearch | undefined): boolean {
  if (next.closed) return false;
  const isRepetition =
    before?.request.query === next.request.query &&
    before.request.conversationId === next.request.conversationId &&
    before.request.includeUnjoined === next.request.includeUnjoined;
  return !isRepetition || next.getSnapshot().problem === '';
}

const never = () => () => undefined;
const nothing = () => noMessages;

/**
 * Searches messages for the typed text. The previous results stay until the new ones are there, and an answer to an
 * earlier text is ignored. An empty query searches nothing.
 */
export function useMessageSearch({ query, conversationId, pageSize }: Wanted): ShownSearch {
  const { session, model } = useSession();
  const { client } = session;
  const [search, setSearch] = useState<MessageSearch>();
  const [turn, setTurn] = useState(0);
  const includeUnjoined = !useOnlyJoined();
  useEffect(() => {
    if (query === '') {
      setSearch(undefined);
      return;
    }
    const calls = SearchClient.of(client);
    const next = new MessageSearch(async (request, options) => calls.messages(request, options), {
      query,
      conversationId,
      includeUnjoined,
      wordForms: true,
      pageSize,
    });
    const timer = setTimeout(() => {
      void next.loadMore().then(() => setSearch((before) => (isBetter(next, before) ? next : before)));
    }, pause);
    const unlisten = model.on((event) => {
      next.apply(event);
      if (next.isOutdatedBy(event)) setTurn((before) => before + 1);
    });
    return () => {
      clearTimeout(timer);
      unlisten();
      next.close();
    };
  }, [client, model, query, conversationId, includeUnjoined, pageSize, turn]);
  const found = useSyncExternalStore(search?.subscribe ?? never, search?.getSnapshot ?? nothing);

  // Not while somebody reads further pages, which would be lost.
  const isBehind = found.missingBefore > 0 && found.hits.length <= pageSize;
  useEffect(() => {
    if (!isBehind) return;
    const timer = setTimeout(
      () => setTurn((before) => before + 1),
      Math.min(longestPause, repeatPause * (turn + 1)),
    );
    return () => clearTimeout(timer);
  }, [isBehind, search, turn]);

  const isConnected = useChat().connection.state === 'connected';
  useEffect(() => {
    if (isConnected && search?.getSnapshot().problem !== '') void search?.loadMore();
  }, [isConnected, search]);

  const { request } = search ?? {};
  const answered =
    (request?.query ?? '') === query && (!request || request.conversationId === conversationId);
  return { ...found, answered, loadMore: () => void search?.loadMore() };
}
