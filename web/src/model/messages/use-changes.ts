import { useSyncExternalStore } from 'react';
import type { ChangeEntry } from '../../../../src/client/outbox/outbox-entry.js';
import { useSession } from '../../session/session-context.js';

type Changes = Readonly<Record<'sending' | 'delayed' | 'refused', readonly ChangeEntry[]>>;

/** The user's edits, deletions and reactions that no server has accepted, in all conversations. */
export function useChanges(): Changes {
  const { session, model } = useSession();
  const { outbox } = session;
  const changes = useSyncExternalStore(model.subscribe, () => outbox.changes).filter(
    ({ isStale }) => !isStale,
  );
  const isDelayed = useSyncExternalStore(
    model.subscribe,
    () =>
      model.getSnapshot().connection.state !== 'connected' ||
      [...outbox.entries, ...outbox.changes].some(({ state, problem }) => problem && state !== 'refused'),
  );
  const waiting = changes.filter(({ state }) => state !== 'refused');
  return {
    sending: isDelayed ? [] : waiting,
    delayed: isDelayed ? waiting : [],
    refused: changes.filter(({ state }) => state === 'refused'),
  };
}
