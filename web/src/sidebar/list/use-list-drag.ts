import { useState, type DOMAttributes, type DragEvent } from 'react';
import { useTouch } from '../../browser/use-media.js';
import type { ListSection } from '../../model/conversations/list-sections.js';
import { useSession } from '../../session/session-context.js';
import { dropTarget, type DropTarget } from './drop-target.js';
import { chunk } from './lazy.js';
import type { ListItem } from './list-items.js';

export type ListDrag = {
  readonly dragged: ListItem | undefined;
  readonly target: DropTarget | undefined;
  /** For the list. Its rows have `data-key`, and whatever belongs to a section has `data-section`. */
  readonly handlers: DOMAttributes<HTMLElement>;
};

/** Drags conversations and folders with the browser's own drag and drop, which also scrolls and handles Escape. */
export function useListDrag(items: readonly ListItem[], sections: readonly ListSection[]): ListDrag {
  const open = useSession();
  const isTouch = useTouch();
  const [draggedKey, setDraggedKey] = useState<string>();
  const [over, setOver] = useState('');
  const dragged = draggedKey === undefined ? undefined : items.find(({ key }) => key === draggedKey);
  const targetAt = (key: string) => dragged && dropTarget(dragged, key, sections);
  const end = () => {
    setDraggedKey(undefined);
    setOver('');
  };
  const onDragOver = (event: DragEvent) => {
    if (!dragged) return;
    const key = dataAt(event, 'section');
    setOver(key);
    if (!targetAt(key)) return;
    event.preventDefault();
    event.dataTransfer.dropEffect = 'move';
  };
  const handlers: ListDrag['handlers'] = {
    onDragStart: (event) => {
      const item = items.find(({ key }) => key === dataAt(event, 'key'));
      if (!item?.section || (item.kind !== 'conversation' && item.kind !== 'heading')) return;
      // A long press opens the row's menu, which has "Move to…".
      if (isTouch) {
        event.preventDefault();
        return;
      }
      // A link can still be dropped on the browser's tabs. Safari drags nothing without data.
      event.dataTransfer.effectAllowed = 'all';
      event.dataTransfer.setData('application/x-holdfast-row', item.key);
      setDraggedKey(item.key);
    },
    onDragEnter: onDragOver,
    onDragOver,
    onDragLeave: ({ currentTarget, relatedTarget }) => {
      if (!(relatedTarget instanceof Node) || !currentTarget.contains(relatedTarget)) setOver('');
    },
    onDragEnd: end,
    onDrop: (event) => {
      const to = targetAt(dataAt(event, 'section'))?.section;
      if (!dragged || !to) return;
      event.preventDefault();
      end();
      const folder = dragged.section?.folder;
      // The chunk has already loaded, because it draws the drop marks.
      void chunk().then(({ moveFolder, moveToSection }) => {
        if (dragged.kind === 'conversation') void moveToSection(open, dragged.key, to);
        else if (folder) void moveFolder(open, folder, sections.filter((one) => one.folder).indexOf(to));
      });
    },
  };
  return { dragged, target: targetAt(over), handlers };
}

function dataAt({ target }: DragEvent, name: 'key' | 'section'): string {
  const holder = target instanceof Element ? target.closest<HTMLElement>(`[data-${name}]`) : null;
  return holder?.dataset[name] ?? '';
}
