import { useSyncExternalStore } from 'react';
import type { ChatClient } from '../../../src/client/chat-client.js';
import { LiveList } from '../../../src/client/state/live-list.js';
import type { LiveListSnapshot } from '../../../src/client/state/live-list.js';
import type { ChatEvent } from '../../../src/client/types.js';
import type { OpenSession } from './app.js';
import { useSession } from './session-context.js';

/** Makes a hook for a list that is loaded at its first use, and stays current as long as the session's model lives. */
export function sessionList<T>(
  changed: ChatEvent['type'],
  load: (client: ChatClient) => Promise<readonly T[]>,
): () => LiveListSnapshot<T> {
  const lists = new WeakMap<OpenSession['model'], LiveList<T>>();
  const listOf = ({ model, session }: OpenSession): LiveList<T> => {
    const known = lists.get(model);
    if (known) return known;
    const list = new LiveList(async () => load(session.client));
    lists.set(model, list);
    list.start(model, changed);
    return list;
  };
  return function useList() {
    const list = listOf(useSession());
    return useSyncExternalStore(list.subscribe, list.getSnapshot);
  };
}
