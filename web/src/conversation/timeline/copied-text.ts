import type { ClipboardEvent } from 'react';

/** Copying messages takes exactly their texts, without names, times, and line breaks of the layout. */
export function onCopy(event: ClipboardEvent<HTMLElement>): void {
  const selection = getSelection();
  if (!selection || selection.isCollapsed) return;
  const range = selection.getRangeAt(0);
  const parts = [...event.currentTarget.querySelectorAll('[data-said]')]
    .filter((text) => range.intersectsNode(text))
    .map((text) => selectedIn(text, range))
    .filter((part) => part !== '');
  if (parts.length === 0) return;
  event.preventDefault();
  event.clipboardData.setData('text/plain', parts.join('\n'));
}

/** The selected part of a message, as it was typed. */
function selectedIn(text: Element, range: Range): string {
  const part = document.createRange();
  part.selectNodeContents(text);
  const all = part.cloneContents();
  if (part.comparePoint(range.startContainer, range.startOffset) === 0)
    part.setStart(range.startContainer, range.startOffset);
  if (part.comparePoint(range.endContainer, range.endOffset) === 0)
    part.setEnd(range.endContainer, range.endOffset);
  const selected = part.cloneContents();
  // Formatting signs are in the page but hidden. If all visible text is selected, copy them as well.
  if (without(selected, hidden) === without(all, hidden)) return without(all, tools);
  // Within code, the hidden signs are the indentation of its list or quote.
  if (part.commonAncestorContainer.parentElement?.closest('pre')) return without(selected, hidden);
  // If only a part of formatted words is selected, leave out their signs, because one of the two would be
  // missing.
  for (const words of selected.querySelectorAll('[data-marked]')) {
    const marks = words.querySelectorAll(':scope > [hidden]');
    if (marks.length === 1) marks[0]?.remove();
  }
  return without(selected, tools);
}

const tools = '[data-tool]';
const hidden = `[hidden], ${tools}`;

function without(part: DocumentFragment, selector: string): string {
  const rest = part.cloneNode(true) as DocumentFragment;
  for (const element of rest.querySelectorAll(selector)) element.remove();
  return rest.textContent;
}
