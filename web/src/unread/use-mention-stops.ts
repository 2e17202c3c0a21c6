import { useLayoutEffect, useRef, useState } from 'react';
import type { RefObject } from 'react';
import type { Backlog } from './load-backlog.js';

export type MentionStops = {
  /** Number of mentions that are neither on the screen nor confirmed. */
  readonly remaining: number;
  readonly onScroll: () => void;
  /** Confirms the mentions on the screen, and shows the next one. False if there is none. */
  readonly showNext: () => boolean;
};

/** Leads through the rows with `data-mention`. Scrolling past a mention does not confirm it. */
export function useMentionStops(
  scroller: RefObject<HTMLElement | null>,
  backlog: Backlog | undefined,
): MentionStops {
  const confirmed = useRef(new WeakSet<Element>());
  const [remaining, setRemaining] = useState(0);
  const unconfirmed = (): Element[] =>
    [...(scroller.current?.querySelectorAll('[data-mention]') ?? [])].filter(
      (row) => !confirmed.current.has(row),
    );
  const count = (): void =>
    setRemaining(unconfirmed().filter((row) => !isInSight(row, scroller.current)).length);
  const show = (row: Element | undefined): void => {
    const box = scroller.current;
    if (row && box && !isInSight(row, box)) {
      const { top, height } = row.getBoundingClientRect();
      box.scrollTop += top - box.getBoundingClientRect().top - Math.max(0, (box.clientHeight - height) / 2);
    }
    count();
  };
  useLayoutEffect(() => show(unconfirmed()[0]), [backlog]);
  return {
    remaining,
    onScroll: count,
    showNext: () => {
      for (const row of unconfirmed()) if (isInSight(row, scroller.current)) confirmed.current.add(row);
      const [next] = unconfirmed();
      show(next);
      return next !== undefined;
    },
  };
}

/** Whether the row is wholly visible, or fills the box. */
function isInSight(row: Element, box: Element | null): boolean {
  if (!box) return false;
  const [inner, outer] = [row.getBoundingClientRect(), box.getBoundingClientRect()];
  const visible = Math.min(inner.bottom, outer.bottom) - Math.max(inner.top, outer.top);
  // Scroll positions are rounded.
  return visible >= Math.min(inner.height, box.clientHeight) - 2;
}
