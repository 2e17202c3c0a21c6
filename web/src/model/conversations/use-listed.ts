import { useSyncExternalStore } from 'react';
import { useSession } from '../../session/session-context.js';
import { ListView, type ListState } from './list-view.js';

/** The state of the list of conversations, and the view that changes it. */
export function useListed(): ListState & { readonly view: ListView } {
  const view = ListView.of(useSession().model);
  return { ...useSyncExternalStore(view.subscribe, view.getSnapshot), view };
}
