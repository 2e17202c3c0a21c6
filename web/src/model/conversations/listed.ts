import { inListOrder } from '../../../../src/client/conversations/conversation-list.js';
import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import type { Folder } from '../../../../src/client/folders/folder-client.js';
import { inFolderOrder } from '../../../../src/client/folders/folder-order.js';
import type { ListState } from './list-view.js';

export type Listed = {
  /** The conversations that have a row, in their order. */
  readonly shown: readonly ListedConversation[];
  readonly archived: readonly ListedConversation[];
  /** Whether there are enough conversations for filters to help, or one is chosen. */
  readonly hasFilters: boolean;
};

/** Fewer conversations are taken in at a glance. */
const enoughToFilter = 6;

/** Divides the model's conversations as the user has chosen. */
export function listed(
  conversations: readonly ListedConversation[],
  state: ListState,
  folders: readonly Folder[] = [],
): Listed {
  const { showing, kept, moves } = state;
  const all = moves.size === 0 ? conversations : moved(conversations, moves);
  const archived = all.filter(({ section }) => section === 'archive');
  if (showing === 'archive') return { shown: archived, archived, hasFilters: false };
  const others = all.filter(({ section }) => section !== 'archive');
  const shown = others.filter((one) =>
    showing === 'unread'
      ? hasUnread(one) || kept.has(one.id)
      : showing === 'all' || (showing === 'groups') === (one.group !== undefined),
  );
  return {
    shown: showing === 'all' ? inFolderOrder(shown, folders) : shown,
    archived,
    hasFilters: showing !== 'all' || others.length >= enoughToFilter,
  };
}

/** Whether its row has a badge, also if it is muted. */
export function hasUnread({ unreadCount, markedUnread, added, threadNews }: ListedConversation): boolean {
  return (
    unreadCount > 0 || markedUnread === true || added !== undefined || (threadNews?.threadCount ?? 0) > 0
  );
}

/** In the order that the model will have. */
function moved(
  conversations: readonly ListedConversation[],
  moves: ListState['moves'],
): ListedConversation[] {
  return conversations
    .map((one) => (moves.has(one.id) ? { ...one, ...moves.get(one.id) } : one))
    .sort(inListOrder);
}
