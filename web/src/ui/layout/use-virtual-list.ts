import {
  useCallback,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type CSSProperties,
  type RefCallback,
} from 'react';
import { useTextScale } from '../styles/appearance.js';

type Range = { readonly first: number; readonly last: number };

export type VirtualList = {
  /** Ref for the element that contains the rows. One of its parents must scroll. */
  readonly list: RefCallback<HTMLElement>;
  /** Height of the whole list in pixels. */
  readonly height: number;
  /** Indexes of the rows to render. */
  readonly rows: readonly number[];
  /** Pixels above a row. */
  readonly topOf: (at: number) => number;
  /** Positions a row. */
  readonly styleOf: (at: number) => CSSProperties;
  /** Indexes of the first and last visible row. Undefined before the first layout. */
  readonly inSight: Range | undefined;
  /** Scrolls to a row: as little as possible, or until it is in the middle. */
  readonly show: (at: number, where: 'near' | 'middle') => void;
};

/** Number of additional rows that are rendered above and below the visible ones. */
const around = 8;
/** Pixels of the lowest row that a list may have. */
const lowestRow = 24;

/**
 * A virtual list: only the rows near the visible part are rendered. `usualHeight`: pixels at the usual text size, of all
 * rows or of each one. Memoize an array.
 */
export function useVirtualList(count: number, usualHeight: number | readonly number[]): VirtualList {
  const scale = useTextScale();
  const geometry = useMemo(() => geometryOf(usualHeight, scale), [usualHeight, scale]);
  const { topOf } = geometry;
  // Other rows need no new observers. They change the list's height, which is observed.
  const latest = useRef(geometry);
  useLayoutEffect(() => {
    latest.current = geometry;
  });
  const [inSight, setInSight] = useState<Range>();
  const element = useRef<HTMLElement>(undefined);

  const list = useCallback((shown: HTMLElement | null) => {
    if (!shown) return undefined;
    element.current = shown;
    const scroller = scrollerOf(shown);
    const look = () => {
      const above = scroller.getBoundingClientRect().top - shown.getBoundingClientRect().top;
      const first = Math.max(0, latest.current.rowAt(above));
      const last = latest.current.rowAt(above + scroller.clientHeight - 1);
      setInSight((before) => (before?.first === first && before.last === last ? before : { first, last }));
    };
    look();
    const observer = new ResizeObserver(look);
    // What is above the list in the same scroller can change its height.
    for (const one of [scroller, shown, ...scroller.children]) observer.observe(one);
    scroller.addEventListener('scroll', look, { passive: true });
    return () => {
      element.current = undefined;
      observer.disconnect();
      scroller.removeEventListener('scroll', look);
    };
  }, []);

  const show = (at: number, where: 'near' | 'middle') => {
    if (!element.current) return;
    const scroller = scrollerOf(element.current);
    const listTop = element.current.getBoundingClientRect().top - scroller.getBoundingClientRect().top;
    const top = listTop + topOf(at);
    const room = scroller.clientHeight - (topOf(at + 1) - topOf(at));
    if (where === 'middle') scroller.scrollTop += top - room / 2;
    else if (top < 0) scroller.scrollTop += top;
    else if (top > room) scroller.scrollTop += top - room;
  };

  const first = Math.max(0, (inSight?.first ?? 0) - around);
  const end = Math.min(count, (inSight?.last ?? -1) + 1 + around);
  const rows = Array.from({ length: Math.max(0, end - first) }, (_, i) => first + i);
  const styleOf = (at: number) => ({
    height: topOf(at + 1) - topOf(at),
    transform: `translateY(${topOf(at)}px)`,
  });
  return { list, height: topOf(count), rows, topOf, styleOf, inSight, show };
}

/** Converts between indexes and pixels. Beyond the end, `rowAt` counts rows that may come later. */
type Geometry = { readonly topOf: (at: number) => number; readonly rowAt: (y: number) => number };

function geometryOf(usualHeight: number | readonly number[], scale: number): Geometry {
  if (typeof usualHeight === 'number') {
    const height = Math.round(usualHeight * scale);
    return { topOf: (at) => at * height, rowAt: (y) => Math.floor(y / height) };
  }
  let end = 0;
  const bottoms = usualHeight.map((height) => (end += Math.round(height * scale)));
  return {
    topOf: (at) => bottoms[at - 1] ?? 0,
    rowAt: (y) =>
      y < end
        ? bottoms.findIndex((bottom) => bottom > y)
        : bottoms.length + Math.floor((y - end) / lowestRow),
  };
}

/** The nearest parent that scrolls. */
function scrollerOf(element: HTMLElement): HTMLElement {
  for (let at = element.parentElement; at; at = at.parentElement) {
    if (getComputedStyle(at).overflowY !== 'visible') return at;
  }
  return document.documentElement;
}
