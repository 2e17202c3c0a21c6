import { useEffect, type RefObject } from 'react';
import type { SearchHit } from '../../../src/client/types.js';
import { foundPattern } from '../search/messages/found-pattern.js';
import { rangesIn } from '../search/messages/use-highlights.js';

/** The name of the mark in search-result.module.css. All results share it. */
const markName = 'result';

/** Marks what was found in a result's message. The browser paints the marks over the text, which stays as it is. */
export function useMatches(result: RefObject<HTMLElement | null>, { message, excerpt }: SearchHit): void {
  useEffect(() => {
    const { current } = result;
    const pattern = foundPattern(excerpt);
    if (!current || !pattern || !('highlights' in CSS)) return undefined;
    const marks = CSS.highlights.get(markName) ?? new Highlight();
    CSS.highlights.set(markName, marks);
    let ranges: readonly Range[] = [];
    const clear = () => ranges.forEach((range) => marks.delete(range));
    const mark = () => {
      clear();
      const parts = current.querySelectorAll(
        `[data-seq="${message.seq}"] :is([data-said], [data-file-name])`,
      );
      ranges = [...parts].flatMap((part) => rangesIn(part, pattern));
      for (const range of ranges) marks.add(range);
    };
    mark();
    // Formatting and syntax colors arrive later, and replace the text nodes.
    const observer = new MutationObserver(mark);
    observer.observe(current, { childList: true, characterData: true, subtree: true });
    return () => {
      observer.disconnect();
      clear();
    };
  }, [result, message.seq, excerpt]);
}
