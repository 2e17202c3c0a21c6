import { useEffect } from 'react';
import { go } from '../navigation/route.js';
import { useHotkeys, type Hotkeys } from '../ui/input/use-hotkeys.js';

/** A part of the page, and the element in it that takes the focus. */
type Area = { readonly box: Element; readonly entry: HTMLElement };

const hotkeys: Hotkeys = {
  'mod+j': () => {
    // The view leaves the focus in a text field.
    if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
    go({ page: 'unread' });
    document.querySelector<HTMLElement>('[data-messages]')?.focus();
  },
};

/** F6 moves the focus from the list to the messages to the field, and Shift+F6 back. Mod+J opens the unread view. */
export function useAreaKeys(): void {
  useHotkeys(hotkeys);
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      // Also with Ctrl or ⌘, for browsers that keep F6 to themselves.
      if (event.key !== 'F6' || event.altKey || document.querySelector('[role="dialog"], [role="menu"]'))
        return;
      const all = event.shiftKey ? areas().toReversed() : areas();
      const at = all.findIndex(({ box }) => box.contains(document.activeElement));
      // Areas that are hidden or covered refuse the focus.
      for (const { entry } of [...all.slice(at + 1), ...all.slice(0, at + 1)]) {
        entry.focus();
        if (document.activeElement !== entry) continue;
        event.preventDefault();
        return;
      }
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);
}

function areas(): Area[] {
  const boxes = document.querySelectorAll<HTMLElement>(
    'main nav, [data-pane] ol, [data-messages], [data-writing]',
  );
  return [...boxes].flatMap((box) => {
    const entry = entryOf(box);
    return entry ? [{ box, entry }] : [];
  });
}

function entryOf(box: HTMLElement): HTMLElement | null | undefined {
  if (box.localName === 'nav')
    return box.querySelector<HTMLElement>('a[aria-current]') ?? box.querySelector('a');
  if (box.localName !== 'ol') return box;
  // The last message in sight, because scrolling to a later one would read those in between.
  const bottom = box.parentElement?.getBoundingClientRect().bottom ?? 0;
  const rows = [...box.querySelectorAll<HTMLElement>('[data-row="message"]')];
  return rows.findLast((row) => row.getBoundingClientRect().top < bottom);
}
