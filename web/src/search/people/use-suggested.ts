import { useEffect, useState } from 'react';
import { ClientError } from '../../../../src/client/client-error.js';
import { isWith } from '../../../../src/client/rules/conversation-names.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import type { Profile } from '../../../../src/client/types.js';
import { useChat, useSession } from '../../session/session-context.js';
import { suggested, type Mate, type Suggested } from './suggested.js';

/** Number of latest groups whose members are suggested, and of members of each. */
const most = { groups: 3, members: 50 };

/** Whom the user may want to talk to, out of the members of the latest groups and these people. */
export function useSuggested(people: readonly Profile[], wanted = true): readonly Suggested[] {
  const { saved, model } = useSession();
  const { conversations } = useChat();
  const mates = useMates(wanted);
  if (!wanted) return [];
  return suggested({
    mates,
    people,
    isKnown: ({ accountId, username }) =>
      accountId === saved.accountId ||
      model.blocked.has(accountId) ||
      conversations.some((conversation) => isWith(conversation, username)),
    now: serverClock.time(),
  });
}

/** The members of the latest groups. */
function useMates(wanted: boolean): readonly Mate[] {
  const { client } = useSession().session;
  const { conversations } = useChat();
  const [mates, setMates] = useState<readonly Mate[]>([]);
  const groups = conversations.filter(({ group }) => group).slice(0, most.groups);
  const ids = groups.map(({ id }) => id).join(' ');
  useEffect(() => {
    if (!wanted || ids === '') return;
    const stop = new AbortController();
    const { signal } = stop;
    const load = async ({ id, title }: (typeof groups)[number]) => {
      const page = { conversationId: id, pageSize: most.members, pageToken: '' };
      const { items } = await client.groups.listMembers(page, { signal });
      return items.map(({ accountId, username }) => ({ accountId, username, group: title }));
    };
    Promise.all(groups.map(load)).then(
      (found) => setMates(found.flat()),
      (error: unknown) => {
        // Suggestions are no reason to report a problem.
        if (!signal.aborted && !(error instanceof ClientError)) throw error;
      },
    );
    return () => stop.abort();
  }, [client, ids, wanted]);
  return mates;
}
