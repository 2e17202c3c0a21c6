import { useSyncExternalStore } from 'react';
import type { OpenSession } from '../session/app.js';
import { useSession } from '../session/session-context.js';
import { CallManager, type CallManagerView } from './call-manager.js';

/** Kept here instead of in the session, so that the first page has nothing of calls. */
const phones = new WeakMap<OpenSession['model'], CallManager>();

/** The calls of this tab. `Calls` starts and stops them. */
export function useCallManager(): CallManagerView & { readonly phone: CallManager } {
  const open = useSession();
  const phone = phones.get(open.model) ?? new CallManager(open);
  phones.set(open.model, phone);
  return { ...useSyncExternalStore(phone.subscribe, phone.getSnapshot), phone };
}
