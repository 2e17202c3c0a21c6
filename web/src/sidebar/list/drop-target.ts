import { homeOf, type ListSection } from '../../model/conversations/list-sections.js';
import type { ListItem } from './list-items.js';

/** `side`: only for a folder, which takes the place of the folder in `section`. */
export type DropTarget = { readonly section: ListSection; readonly side?: 'before' | 'after' };

/** Where a row goes if it is dropped on the section with this key. Undefined if it would stay where it is. */
export function dropTarget(
  dragged: ListItem,
  over: string,
  sections: readonly ListSection[],
): DropTarget | undefined {
  const pointed = sections.find(({ key }) => key === over);
  if (!pointed) return undefined;
  const from = dragged.section?.key;
  if (dragged.kind === 'conversation') {
    // Channels and direct messages don't mix, so both sections stand for the conversation's own.
    const isHome = pointed.kind === 'channels' || pointed.kind === 'direct';
    const section = isHome ? sections.find(({ kind }) => kind === homeOf(dragged.conversation)) : pointed;
    return section && section.key !== from ? { section } : undefined;
  }
  const folders = sections.filter(({ folder }) => folder);
  const section = pointed.folder ? pointed : folders.at(pointed.kind === 'favorites' ? 0 : -1);
  if (!section || section.key === from) return undefined;
  const isUpward = folders.indexOf(section) < folders.findIndex(({ key }) => key === from);
  return { section, side: isUpward ? 'before' : 'after' };
}
