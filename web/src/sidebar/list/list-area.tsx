import { useMemo, useState } from 'react';
import { useListed } from '../../model/conversations/use-listed.js';
import { useChat } from '../../session/session-context.js';
import { LazyBoundary } from '../../ui/lazy/lazy-boundary.js';
import { lazy } from '../../ui/lazy/lazy-component.js';
import { useSections } from '../sections/use-sections.js';
import { ConversationList } from './conversation-list.js';
import { RoleWatcher } from './lazy.js';
import { archiveItems, listItems, type Abilities } from './list-items.js';
import { useListKeys } from './use-list-keys.js';
import { useWholeList } from './use-whole-list.js';

const InviteDialog = lazy(async () => (await import('../onboarding/invite-dialog.js')).InviteDialog);
const NoConversations = lazy(async () => (await import('./no-conversations.js')).NoConversations);

/** The list with everything that outlasts its rows. `hidden`: a search has taken its place, but its keys still work. */
export function ListArea({ hidden }: { readonly hidden: boolean }) {
  const { conversations, beginnings, loaded } = useChat();
  const isArchive = useListed().showing === 'archive';
  const arranged = useSections();
  const { sections, archived } = arranged;
  const [abilities, setAbilities] = useState<Abilities>({ isGuest: false, canInvite: false });
  const [isInviting, setInviting] = useState(false);
  const items = useMemo(
    () => (isArchive ? archiveItems(archived) : listItems(sections, beginnings, abilities)),
    [isArchive, archived, sections, beginnings, abilities],
  );
  const retry = useWholeList();
  useListKeys(sections, isArchive ? archived : undefined);
  const isEmpty = loaded && conversations.length + beginnings.length === 0;
  const shared = { abilities, onInvite: () => setInviting(true) };
  return (
    <>
      {!hidden && !isEmpty && (
        <ConversationList {...shared} arranged={arranged} items={items} onRetry={retry} />
      )}
      {!hidden && isEmpty && (
        <LazyBoundary>
          <NoConversations {...shared} />
        </LazyBoundary>
      )}
      <LazyBoundary>
        <RoleWatcher onChange={setAbilities} />
      </LazyBoundary>
      {isInviting && (
        <LazyBoundary>
          <InviteDialog onClose={() => setInviting(false)} />
        </LazyBoundary>
      )}
    </>
  );
}
