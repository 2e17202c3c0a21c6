import { useEffect, useLayoutEffect, type RefObject } from 'react';
import { focusWriting, hasKeys } from '../../ui/input/focus.js';
import { isTyping } from '../../ui/input/typing.js';
import type { Edit, FocusRequest } from './edit.js';

/** Gives the field the focus when it is due. Returns a function that gives the focus back. */
export function useEditorFocus(
  field: RefObject<HTMLTextAreaElement | null>,
  { id, from }: Edit,
  request: RefObject<FocusRequest | undefined>,
): () => void {
  // After each rendering, because the user can choose to edit a message whose editor is open.
  useLayoutEffect(() => {
    const area = field.current;
    if (!area || request.current?.id !== id) return;
    const { caret } = request.current;
    request.current = undefined;
    area.focus({ preventScroll: true });
    area.setSelectionRange(caret ?? area.value.length, caret ?? area.value.length);
    if (caret === undefined) area.closest('[data-editor]')?.scrollIntoView({ block: 'nearest' });
  });
  // When its message leaves the list or returns to it, the editor is rendered anew.
  useLayoutEffect(() => {
    const area = field.current;
    return () => {
      if (area && area === document.activeElement) request.current ??= { id, caret: area.selectionEnd };
    };
  }, [field, id, request]);
  // A phone's keyboard makes the list shorter.
  useEffect(() => {
    const show = () => {
      if (field.current === document.activeElement)
        field.current?.closest('[data-editor]')?.scrollIntoView({ block: 'nearest' });
    };
    // The list first moves its own rows, in the next frame.
    const onResize = () => requestAnimationFrame(() => setTimeout(show));
    visualViewport?.addEventListener('resize', onResize);
    return () => visualViewport?.removeEventListener('resize', onResize);
  }, [field]);

  return () => {
    const editor = field.current?.closest('[data-editor]');
    if (!editor?.contains(document.activeElement)) return;
    // On a phone, a text field would keep the keyboard open.
    if (from instanceof HTMLElement && (hasKeys() || !isTyping(from))) from.focus({ preventScroll: true });
    if (editor.contains(document.activeElement) && !focusWriting())
      editor.closest<HTMLElement>('[data-row]')?.focus({ preventScroll: true });
  };
}
