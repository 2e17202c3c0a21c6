import { useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import { nameMatcher } from '../../../src/client/rules/name-match.js';
import { profileOf } from '../../../src/client/people.js';
import type { Profile } from '../../../src/client/types.js';
import { useSession } from '../session/session-context.js';
import { NameSearch, type Found, type Named } from './name-search.js';
import { peopleOf } from './people-search.js';

/** Milliseconds to wait after the last key. */
const pause = 120;

export type Search<T> = Found<T> & {
  /** Whether the results belong to the current text. */
  readonly answered: boolean;
  readonly loadMore: () => void;
};

const none: Found<never> = { found: [], hasMore: true, loading: true, problem: '' };
const never = () => () => undefined;

/**
 * Finds items for the typed text. The previous results stay until the new ones are loaded. `named`: pass the
 * same object each time. `query`: undefined for no search.
 */
export function useNameSearch<T>(named: Named<T>, query: string | undefined): Search<T> {
  const [search, setSearch] = useState<NameSearch<T>>();
  useEffect(() => {
    if (query === undefined) return;
    const next = new NameSearch(named, query);
    // When a list is loaded again, keep its length.
    const least = search?.query === query ? search.getSnapshot().found.length : 0;
    const timer = setTimeout(() => {
      void next.loadMore(least).then(() => setSearch((before) => (next.closed ? before : next)));
    }, pause);
    return () => {
      clearTimeout(timer);
      next.close();
    };
  }, [named, query]);
  const snapshot = useSyncExternalStore(search?.subscribe ?? never, search?.getSnapshot ?? (() => none));
  const answered = search?.query === query;
  return { ...snapshot, answered, loadMore: () => void search?.loadMore() };
}

/**
 * Of the previous results, only those stay that match the new text, so that somebody who types quickly chooses nobody
 * else. `query`: undefined for no search. `turn`: another number reads the same people again.
 */
export function usePeopleSearch(query: string | undefined, turn = 0, withBots = false): Search<Profile> {
  const { session, saved, model } = useSession();
  const { client } = session;
  const { accountId, username } = saved;
  const { people: known } = model;
  const people = useMemo(() => {
    const self = known.of(accountId) ?? profileOf({ id: accountId, username, createTime: 0 });
    return peopleOf(client, self, known, withBots);
  }, [client, known, accountId, username, turn, withBots]);
  const search = useNameSearch(people, query);
  return search.answered ? search : { ...search, found: search.found.filter(nameMatcher(query ?? '')) };
}

/** Loads more when the last rendered row is near the end of the results. */
export function useMoreNearEnd<T>({ found, hasMore, problem, loadMore }: Search<T>, last = -1): void {
  const isNear = hasMore && problem === '' && found.length > 0 && last > found.length - 10;
  useEffect(() => {
    if (isNear) loadMore();
    // Checks again whenever more results have been loaded.
  }, [isNear, found.length]);
}
