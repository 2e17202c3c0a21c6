import type { ListedConversation } from '../../../../src/client/conversations/conversation-list.js';
import type { Folder } from '../../../../src/client/folders/folder-client.js';
import { shownFolder } from '../../../../src/client/folders/folder-order.js';
import { hasUnread } from '../../model/conversations/listed.js';

export type ListItem =
  | { readonly kind: 'conversation'; readonly conversation: ListedConversation }
  /** Without a folder: of the other conversations. `hiddenUnread`: unread conversations that have no row. */
  | { readonly kind: 'heading'; readonly folder?: Folder; readonly hiddenUnread: number };

/** The rows of the list. A collapsed folder still shows mentions, unread direct messages and the open conversation. */
export function listItems(
  conversations: readonly ListedConversation[],
  folders: readonly Folder[],
  isOpen: (conversation: ListedConversation) => boolean,
): readonly ListItem[] {
  const row = (conversation: ListedConversation): ListItem => ({ kind: 'conversation', conversation });
  if (folders.length === 0) return conversations.map(row);
  const places = conversations.map((one) =>
    one.section === 'pinned' ? 'pinned' : shownFolder(one, folders),
  );
  const within = (place: (typeof places)[number]) => conversations.filter((_, at) => places[at] === place);
  const items = within('pinned').map(row);
  for (const folder of folders) {
    const stays = (one: ListedConversation) => !folder.collapsed || isOpen(one) || addressesUser(one);
    const own = within(folder);
    const hiddenUnread = own.filter((one) => !stays(one) && hasUnread(one)).length;
    items.push({ kind: 'heading', folder, hiddenUnread }, ...own.filter(stays).map(row));
  }
  const others = within(undefined).map(row);
  return others.length === 0 ? items : [...items, { kind: 'heading', hiddenUnread: 0 }, ...others];
}

/** Also if the conversation is muted. */
function addressesUser({ group, threadNews, unreadCount }: ListedConversation): boolean {
  return (group ? group.mentionCount + (threadNews?.mentionCount ?? 0) : unreadCount) > 0;
}
