import { useMemo, useSyncExternalStore } from 'react';
import { useChat, useSession } from '../../session/session-context.js';
import { ListView } from './list-view.js';
import type { ListState } from './list-view.js';
import { listed } from './listed.js';
import type { Listed } from './listed.js';

/** What the list of conversations shows, and the view that changes it. */
export function useListed(): Listed & ListState & { readonly view: ListView } {
  const view = ListView.of(useSession().model);
  const state = useSyncExternalStore(view.subscribe, view.getSnapshot);
  const { conversations, folders } = useChat();
  return useMemo(
    () => ({ ...listed(conversations, state, folders), ...state, view }),
    [conversations, folders, state, view],
  );
}
