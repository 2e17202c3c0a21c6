import type { Folder } from '../../model/folder.js';
import type { Conversation } from '../types.js';

type Placed = Pick<Conversation, 'id' | 'section'>;

/** The folder that a conversation is shown in. A pinned or archived one returns to its folder afterwards. */
export function shownFolder(
  { id, section = 'main' }: Placed,
  folders: readonly Folder[],
): Folder | undefined {
  return section === 'main' ? folders.find(({ conversationIds }) => conversationIds.includes(id)) : undefined;
}

/** Pinned conversations, those of each folder, then the others. Each part keeps its order. */
export function inFolderOrder<T extends Placed>(
  conversations: readonly T[],
  folders: readonly Folder[],
): readonly T[] {
  if (folders.length === 0) return conversations;
  const ranks = new Map(
    folders.flatMap(({ conversationIds }, at) => conversationIds.map((id) => [id, at] as const)),
  );
  const rank = ({ id, section = 'main' }: T) =>
    section === 'pinned' ? -1 : ((section === 'main' ? ranks.get(id) : undefined) ?? folders.length);
  return [...conversations].sort((a, b) => rank(a) - rank(b));
}
