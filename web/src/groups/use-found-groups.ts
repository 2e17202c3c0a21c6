import { useMemo } from 'react';
import type { GroupSummary } from '../../../src/client/types.js';
import { textOfPattern } from '../../../src/client/input/wildcard.js';
import type { Named } from '../people/name-search.js';
import { useNameSearch, type Search } from '../people/use-name-search.js';
import { useSession } from '../session/session-context.js';

/** Finds open groups by words of their handles and titles. */
export function useOpenGroups(query: string | undefined): Search<GroupSummary> {
  const { client } = useSession().session;
  const groups = useMemo<Named<GroupSummary>>(
    () => ({
      read: (request, options) =>
        client.groups.list({ ...request, text: textOfPattern(request.pattern) }, options),
      idOf: ({ id }) => id,
    }),
    [client],
  );
  return useNameSearch(groups, query);
}
