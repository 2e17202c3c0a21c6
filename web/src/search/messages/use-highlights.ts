import { useEffect, type RefObject } from 'react';
import type { SearchHit } from '../../../../src/client/types.js';
import { foundPattern } from './found-pattern.js';

/** The names of the marks in find-bar.module.css. */
const names = { others: 'found', shown: 'found-shown' } as const;

/**
 * Marks what was found in the messages of the conversation around the bar. The browser paints the marks over the texts,
 * which stay as they are. `shown`: number of the message that stands out.
 */
export function useHighlights(
  bar: RefObject<HTMLElement | null>,
  hits: readonly SearchHit[],
  shown: number | undefined,
): void {
  useEffect(() => {
    const pane = bar.current?.parentElement;
    // Older browsers show only the message itself.
    if (!pane || !('highlights' in CSS) || hits.length === 0) return;
    const patterns = new Map(hits.map(({ message, excerpt }) => [message.seq, foundPattern(excerpt)]));
    const mark = () => {
      const marks = { others: new Highlight(), shown: new Highlight() };
      for (const row of pane.querySelectorAll<HTMLElement>('[data-row="message"]')) {
        const seq = Number(row.dataset.seq);
        const pattern = patterns.get(seq);
        if (!pattern) continue;
        for (const part of row.querySelectorAll('[data-said], [data-file-name]')) {
          for (const range of rangesIn(part, pattern)) marks[seq === shown ? 'shown' : 'others'].add(range);
        }
      }
      for (const kind of ['others', 'shown'] as const) CSS.highlights.set(names[kind], marks[kind]);
    };
    mark();
    // Rows come and go with scrolling.
    const observer = new MutationObserver(mark);
    observer.observe(pane, { childList: true, characterData: true, subtree: true });
    return () => {
      observer.disconnect();
      for (const name of Object.values(names)) CSS.highlights.delete(name);
    };
  }, [bar, hits, shown]);
}

/** Where the text of an element matches. Formatting can divide a match among several nodes. */
export function rangesIn(element: Element, pattern: RegExp): readonly Range[] {
  const nodes: { readonly node: Node; readonly start: number }[] = [];
  let text = '';
  const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    nodes.push({ node, start: text.length });
    text += node.nodeValue ?? '';
  }
  const placeOf = (at: number) => nodes.findLast(({ start }) => start <= at);
  return [...text.matchAll(pattern)].flatMap(({ 0: found, index }) => {
    const [first, last] = [placeOf(index), placeOf(index + found.length - 1)];
    if (!first || !last) return [];
    const range = document.createRange();
    range.setStart(first.node, index - first.start);
    range.setEnd(last.node, index + found.length - last.start);
    return [range];
  });
}
