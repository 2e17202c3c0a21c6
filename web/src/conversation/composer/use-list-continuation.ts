import { useEffect } from 'react';
import { locatedNodes } from '../../../../src/client/markup/markup-node.js';
import { parseMarkup } from '../../../../src/client/markup/parse-markup.js';
import { typeInto } from '../../ui/input/typing.js';
import { hasOpenFence } from './open-fence.js';

const itemStart = /^([ >]*)(?:[-*•]|\d{1,8}[.)]) (?:\[[ xX]\] )?/;

/** A new line behind an item begins the next item. Behind an empty item, it ends the list. */
export function useListContinuation(field: HTMLTextAreaElement): void {
  useEffect(() => {
    const onInput = (event: InputEvent) => {
      const isBreak = event.inputType === 'insertLineBreak';
      if ((!isBreak && event.data !== ' ') || !event.cancelable) return;
      const before = field.value.slice(0, field.selectionStart);
      const start = before.lastIndexOf('\n') + 1;
      const [marker, indent = ''] = itemStart.exec(before.slice(start)) ?? [];
      if (marker === undefined || hasOpenFence(before)) return;
      const words = before.slice(start + marker.length);
      const next = `\n${marker.replace(/\d+/, (number) => String(Number(number) + 1)).replace(/x/i, ' ')}`;
      const isAtEnd = !/./.test(field.value.charAt(field.selectionEnd));
      // A marker that is typed out of habit replaces the one that was added.
      if (!isBreak && start > 0 && /^ *(?:[-*+]|\d+\.)$/.test(words))
        typeInto(field, `${indent}${words} `, start);
      else if (isBreak && words === '' && isAtEnd) typeInto(field, '', start);
      else if (isBreak && endsInItem(`${before}${next}x`)) typeInto(field, next);
      else return;
      event.preventDefault();
    };
    field.addEventListener('beforeinput', onInput);
    return () => field.removeEventListener('beforeinput', onInput);
  }, [field]);
}

function endsInItem(text: string): boolean {
  return locatedNodes(parseMarkup(text)).some(({ node, to }) => node.kind === 'item' && to === text.length);
}
