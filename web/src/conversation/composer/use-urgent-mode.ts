import { useLayoutEffect, useSyncExternalStore } from 'react';
import type { UrgentMode } from '../../../../src/model/content/urgent.js';
import { useSession } from '../../session/session-context.js';

/** Name under which a draft's urgency is stored. */
export function urgencyName(draft: string): string {
  return `urgency ${draft}`;
}

/** The urgency of a draft, which stays on this device. Undefined: the message is not urgent. */
export function useUrgentMode(
  draft: string,
): [UrgentMode | undefined, (mode: UrgentMode | undefined) => void] {
  const { drafts } = useSession();
  const name = urgencyName(draft);
  const stored = useSyncExternalStore(drafts.subscribe, () => drafts.get(name));
  // The text was deleted, or sent from another device: the next message must not alert anybody.
  useLayoutEffect(() => {
    if (drafts.isBlank(draft)) drafts.set(name, '');
  }, [drafts, draft, name]);
  return [stored === 'any' || stored === 'each' ? stored : undefined, (mode) => drafts.set(name, mode ?? '')];
}
