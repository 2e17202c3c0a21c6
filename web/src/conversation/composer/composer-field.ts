import { useLayoutEffect, type RefObject } from 'react';
import { activePane } from '../../ui/input/focus.js';

/** Makes the field as high as its text. */
export function useFittedHeight(field: RefObject<HTMLElement | null>, text: string): void {
  useLayoutEffect(() => {
    const { current } = field;
    // Newer browsers fit the field to its text themselves, without two more layouts for each letter.
    if (!current || CSS.supports('field-sizing:content')) return;
    const box = current.parentElement;
    // Keep the height of the box while the field is measured. Otherwise, the messages above would scroll.
    if (box) box.style.minHeight = `${box.offsetHeight}px`;
    current.style.height = 'auto';
    current.style.height = `${current.scrollHeight}px`;
    if (box) box.style.minHeight = '';
  }, [field, text]);
}

export function isOneLine(field: HTMLElement): boolean {
  return field.scrollHeight < 60;
}

/** Moves the focus to the last message. */
export function toMessages(): void {
  const rows = activePane().querySelectorAll<HTMLElement>('[data-row="message"]');
  rows[rows.length - 1]?.focus();
}
