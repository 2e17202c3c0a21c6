import type { SearchHit } from '../../../../src/client/types.js';
import { foundPattern } from './found-pattern.js';
import { rangesIn } from './use-highlights.js';

/** The name of the mark in find-bar.module.css. */
const markName = 'revealed';
/** Pixels at the edges of the list that buttons and the day can cover. */
const margin = 64;

let pending: AbortController | undefined;

/** Call this before going to a hit. Once a list shows the message, this unfolds it, and scrolls to the match and marks it. */
export function revealHit({ message, excerpt }: SearchHit): void {
  pending?.abort();
  const stop = new AbortController();
  pending = stop;
  const { signal } = stop;
  const onShown = ({ target: row }: Event) => {
    if (!(row instanceof HTMLElement) || Number(row.dataset.seq) !== message.seq) return;
    for (const type of ['pointerdown', 'keydown'])
      addEventListener(type, () => stop.abort(), { signal, capture: true });
    whenFormatted(row, signal, () => {
      row.querySelector('[hidden="until-found"]')?.dispatchEvent(new Event('beforematch'));
      // A row that the browser has skipped so far needs its real height now.
      row.style.contentVisibility = 'visible';
      const match = bestMatch(row, foundPattern(excerpt));
      if (!match) return;
      scrollToMatch(match, row);
      if (!('highlights' in CSS)) return;
      CSS.highlights.set(markName, new Highlight(match));
      // Syntax colours arrive later, and replace the marked text nodes.
      const observer = new MutationObserver(() => {
        const moved = bestMatch(row, foundPattern(excerpt));
        if (moved) CSS.highlights.set(markName, new Highlight(moved));
      });
      observer.observe(row, { childList: true, subtree: true });
      signal.addEventListener('abort', () => {
        observer.disconnect();
        CSS.highlights.delete(markName);
      });
    });
  };
  addEventListener('messageshown', onShown, { signal });
}

/** The part of the page that formats and folds texts may still be loading. */
function whenFormatted(row: Element, signal: AbortSignal, then: () => void): void {
  const check = () => {
    if (row.querySelector('[data-unformatted]')) return;
    observer.disconnect();
    if (!signal.aborted) then();
  };
  const observer = new MutationObserver(check);
  observer.observe(row, { childList: true, subtree: true });
  check();
}

/** The first match of the rarest word: in a log, the other words of a query may be in every line. */
function bestMatch(row: Element, pattern: RegExp | undefined): Range | undefined {
  if (!pattern) return undefined;
  const words = new Map<string, { readonly first: Range; readonly count: number }>();
  for (const part of row.querySelectorAll('[data-said], [data-file-name]')) {
    for (const range of rangesIn(part, pattern)) {
      if (range.startContainer.parentElement?.closest('[hidden]')) continue;
      const word = range.toString().toLowerCase();
      const { first = range, count = 0 } = words.get(word) ?? {};
      words.set(word, { first, count: count + 1 });
    }
  }
  return [...words.values()].sort((a, b) => a.count - b.count)[0]?.first;
}

/** Scrolls the list, and sideways a wide block of code or a table, unless the match is in sight. */
function scrollToMatch(match: Range, row: Element): void {
  const { top, bottom, left, right } = match.getBoundingClientRect();
  const wide = match.startContainer.parentElement?.closest('pre, table')?.parentElement;
  if (wide) {
    const box = wide.getBoundingClientRect();
    if (left < box.left || right > box.right - margin)
      wide.scrollLeft += (left + right - box.left - box.right) / 2;
  }
  const list = row.parentElement?.parentElement;
  if (!list) return;
  const box = list.getBoundingClientRect();
  if (top < box.top || bottom > box.bottom - margin) list.scrollTop += top - box.top - box.height / 2;
  // The browser's event comes a frame later, after the list has restored its former position.
  list.dispatchEvent(new Event('scroll'));
}
