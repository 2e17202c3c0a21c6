import { useEffect, type RefObject } from 'react';
import { isPointed, writingField } from './focus.js';

export const isMac = /Mac|iPhone|iPad/.test(navigator.userAgent);
/** Keys that lists and buttons use as well, but only after keyboard navigation. */
const shared = [' ', 'Enter', 'Delete'];

/** Attributes for fields with names, which browsers must not correct. */
export const forNames = {
  autoComplete: 'off',
  autoCapitalize: 'none',
  spellCheck: false,
  maxLength: 64,
} as const;

/**
 * Whether an input method handles the key. Safari reports the end of a conversion before the Enter key that
 * ended it. Then only the key code shows it, which is the same in all browsers.
 */
export function isConverting(event: KeyboardEvent): boolean {
  // oxlint-disable-next-line typescript/no-deprecated -- nothing else tells
  return event.isComposing || event.keyCode === 229;
}

/**
 * The key of a shortcut, without its modifiers. Keyboards for other scripts have no Latin letters, so the
 * place of the key counts there, as in the shortcuts of browsers.
 */
export function shortcutKey({ key, code }: Pick<KeyboardEvent, 'key' | 'code'>): string {
  const letter = isCharacter(key) && key > '~' ? /^Key(.)$/.exec(code)?.[1] : undefined;
  return isCharacter(key) ? (letter ?? key).toLowerCase() : key;
}

/** Some keys produce several letters, such as the Arabic لا. The names of other keys are in English. */
function isCharacter(key: string): boolean {
  return key.length === 1 || key > '~';
}

export function isTyping(target: EventTarget | null): boolean {
  const fields = 'input:not([type=checkbox], [type=radio]), textarea, select, [contenteditable]';
  return target instanceof HTMLElement && target.matches(fields);
}

/** Moves typed characters into this field if the focus is outside of all text fields. */
export function useTypingAnywhere(field: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (!writes(event) || isTyping(event.target) || field.current !== writingField()) return;
      if (shared.includes(event.key) && !isPointed() && event.target !== document.body) return;
      if (document.querySelector('[role="dialog"], [role="menu"]')) return;
      // Some lists have their own text field.
      if (event.target instanceof Element && event.target.closest('[data-own-field]')) return;
      // The browser enters the character into the focused element. No other listener should handle the key.
      field.current?.focus({ preventScroll: true });
      event.stopPropagation();
      if (event.key === 'Enter') event.preventDefault();
    };
    addEventListener('keydown', onKey, true);
    return () => removeEventListener('keydown', onKey, true);
  }, [field]);
}

/** Inserts text at the cursor, or replaces text from `from` on, so that it can be undone like typing. */
export function typeInto(field: HTMLTextAreaElement, text: string, from = field.selectionStart): void {
  field.focus();
  field.setSelectionRange(from, field.selectionEnd);
  // Chromium misplaces the cursor if an empty text replaces the last line.
  const command = text === '' && from < field.selectionEnd ? 'delete' : 'insertText';
  // oxlint-disable-next-line typescript/no-deprecated -- there is no other way
  if (document.execCommand(command, false, text)) return;
  // For browsers that don't support this command. The change can't be undone then.
  field.setRangeText(text, from, field.selectionEnd, 'end');
  field.dispatchEvent(new Event('input', { bubbles: true }));
}

/** Whether the key would change a text. */
function writes(event: KeyboardEvent): boolean {
  const { key, altKey, ctrlKey, metaKey } = event;
  if (shortcutKey(event) === 'v' && (isMac ? metaKey : ctrlKey) && !altKey) return true;
  // With AltGr, and with ⌥ on a Mac, keys produce characters.
  const plain = event.getModifierState('AltGraph') || (!ctrlKey && !metaKey && (!altKey || isMac));
  return plain && (isCharacter(key) || ['Dead', 'Process', 'Backspace', ...shared].includes(key));
}
