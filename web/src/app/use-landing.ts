import { useEffect } from 'react';
import { localStore } from '../browser/page-storage.js';
import { arrivalGroup } from '../model/conversations/arrival.js';
import { go, useRoute } from '../navigation/route.js';
import { useChat, useSession } from '../session/session-context.js';

const landedKey = 'holdfast/landed';

/** Opens a newcomer's first group, once, unless the address names another page. */
export function useLanding(): void {
  const { accountId } = useSession().saved;
  const { conversations, loaded } = useChat();
  const { page } = useRoute();
  // Only the first list counts: a group that is joined later does not open by itself.
  useEffect(() => {
    const group = loaded && arrivalGroup(conversations, accountId);
    if (!group || localStore.getItem(landedKey) === accountId) return;
    localStore.setItem(landedKey, accountId);
    if (page === 'home' || page === 'reset') go({ page: 'conversation', id: group.id });
  }, [loaded, accountId]);
}
