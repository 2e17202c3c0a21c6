import { useLayoutEffect, useRef, type FocusEvent, type RefObject } from 'react';
import { focusIfLost } from '../../ui/input/focus.js';

type Focused = {
  readonly row: Element;
  /** Index of the message. */
  readonly at: number;
  /** Whether to show the focus, as after a key press. */
  readonly visibly: boolean;
};

/**
 * If the focused message disappears, or the one whose menu had the focus, moves the focus to the next
 * message. After a click, moves it to the text field. Returns the focus handler for the list.
 */
export function useRowFocus(
  content: RefObject<HTMLElement | null>,
): (event: FocusEvent<HTMLElement>) => void {
  const focused = useRef<Focused>(undefined);
  useLayoutEffect(() => {
    const { current } = focused;
    if (!current || current.row.isConnected) return;
    focused.current = undefined;
    if (document.activeElement !== document.body) return;
    const all = messagesIn(content.current);
    const next = current.visibly ? (all[current.at] ?? all.at(-1)) : undefined;
    if (next) next.focus({ preventScroll: true });
    else focusIfLost();
  });
  return ({ target }) => {
    const row = target.closest('[data-row="message"]');
    // Menus are outside of the list. The message to which the menu belongs stays the focused one.
    if (!row) return;
    const at = messagesIn(content.current).findIndex((one) => one === row);
    const visibly = target.matches(':focus-visible');
    focused.current = { row, at, visibly };
    if (!visibly) return;
    // What can be done with the message shows as long as the keyboard is in it.
    row.toggleAttribute('data-near', true);
    target.addEventListener('blur', () => row.removeAttribute('data-near'), { once: true });
  };
}

export function messagesIn(list: HTMLElement | null): readonly HTMLElement[] {
  return [...(list?.querySelectorAll<HTMLElement>('[data-row="message"]') ?? [])];
}
