import { useEffect, useRef, type KeyboardEvent, type RefObject } from 'react';
import { hasKeys, isFinding } from '../../ui/input/focus.js';
import { isConverting, useTypingAnywhere } from '../../ui/input/typing.js';
import { toMessages } from './composer-field.js';
import type { ComposerProps } from './composer-props.js';
import { hasOpenFence } from './open-fence.js';

type FieldKey = KeyboardEvent<HTMLTextAreaElement>;

/** Gives the field the focus when it is due, and returns what Enter and the up arrow do there. */
export function useFieldKeys(
  { about, onLast }: ComposerProps,
  field: RefObject<HTMLTextAreaElement | null>,
  text: string,
  send: () => void,
): (event: FieldKey) => void {
  const begun = useRef(about);
  useEffect(() => {
    const { current } = field;
    // Continue a draft at its end.
    current?.setSelectionRange(current.value.length, current.value.length);
    if (begun.current !== about || (hasKeys() && !isFinding())) current?.focus({ preventScroll: true });
    begun.current = about;
  }, [field, about]);
  useTypingAnywhere(field);

  return (event) => {
    if (isSendKey(event)) {
      event.preventDefault();
      send();
    } else if (isPlainUp(event) && text === '') {
      event.preventDefault();
      if (about !== undefined || !onLast()) toMessages();
    }
  };
}

export function isSendKey(event: FieldKey): boolean {
  if (event.key !== 'Enter' || event.shiftKey || isConverting(event.nativeEvent)) return false;
  if (event.ctrlKey || event.metaKey) return true;
  // In code, Enter starts a new line. It must not replace what was selected to make it code.
  const { value, selectionStart, selectionEnd } = event.currentTarget;
  return hasKeys() && !(selectionStart === selectionEnd && hasOpenFence(value.slice(0, selectionStart)));
}

export function isPlainUp({ key, altKey, ctrlKey, metaKey, nativeEvent }: FieldKey): boolean {
  return key === 'ArrowUp' && !altKey && !ctrlKey && !metaKey && !isConverting(nativeEvent);
}
