import { useEffect, useRef, type RefObject } from 'react';
import { shortcutKey, typeInto } from '../../ui/input/typing.js';
import type { pastedMarkup } from './pasted-markup.js';

let convert: typeof pastedMarkup | undefined;

async function load(): Promise<void> {
  // Without the converter, the plain text is pasted.
  convert ??= (await import('./pasted-markup.js').catch(() => undefined))?.pastedMarkup;
}

/** Pastes formatted text as markup. Returns the longest paste in the field. */
export function usePaste(field: RefObject<HTMLTextAreaElement | null>): RefObject<string> {
  const longest = useRef('');
  useEffect(() => {
    const area = field.current;
    if (!area) return undefined;
    let wantsPlain = false;
    const onKey = (event: KeyboardEvent) => {
      wantsPlain = event.type === 'keydown' && event.shiftKey && shortcutKey(event) === 'v';
    };
    const onPaste = (event: ClipboardEvent) => {
      const { clipboardData: data } = event;
      if (!data) return;
      const plain = data.getData('text/plain').replaceAll(/\r\n?/g, '\n');
      const copied = { plain, html: data.getData('text/html') };
      const { value: text, selectionStart: from, selectionEnd: to } = area;
      const isPlain = wantsPlain || (data.files.length > 0 && copied.html === '');
      const markup = isPlain ? undefined : convert?.(copied, { text, from, to });
      const kept = text.slice(0, from) + text.slice(to);
      if ((markup ?? plain).length > longest.current.length || !kept.includes(longest.current))
        longest.current = markup ?? plain;
      // Nothing waits for the converter: the browser pastes the plain text, which is replaced if it is still untouched.
      const convertLater = async () => {
        await load();
        const late = convert?.(copied, { text, from, to });
        if (late !== undefined && area.value.startsWith(text.slice(0, from) + plain))
          replaceBeforeCaret(area, from, from + plain.length, late);
      };
      if (markup !== undefined) {
        event.preventDefault();
        typeInto(area, markup);
      } else if (!convert && !isPlain) void convertLater();
    };
    const stop = new AbortController();
    area.addEventListener('keydown', onKey, stop);
    area.addEventListener('keyup', onKey, stop);
    area.addEventListener('paste', onPaste, stop);
    void load();
    return () => stop.abort();
  }, [field]);
  return longest;
}

function replaceBeforeCaret(area: HTMLTextAreaElement, from: number, to: number, text: string): void {
  const { selectionStart, selectionEnd } = area;
  if (document.activeElement !== area || selectionStart < to) return;
  area.setSelectionRange(from, to);
  typeInto(area, text);
  const added = text.length - (to - from);
  area.setSelectionRange(selectionStart + added, selectionEnd + added);
}
