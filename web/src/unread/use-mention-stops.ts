import { useLayoutEffect, useRef, useState, type RefObject } from 'react';
import { isMention, type Backlog } from './load-backlog.js';

export type MentionStops = {
  /** Number of mentions that are neither on the screen nor confirmed. */
  readonly remaining: number;
  readonly onScroll: () => void;
  /** Confirms the mentions on the screen, and shows the next one. False if there is none. */
  readonly showNext: () => boolean;
};

/** Leads through the messages that mention the user. Scrolling past a mention does not confirm it. */
export function useMentionStops(
  scroller: RefObject<HTMLElement | null>,
  backlog: Backlog | undefined,
  accountId: string,
): MentionStops {
  const confirmed = useRef(new WeakSet<Element>());
  const [remaining, setRemaining] = useState(0);
  const seqs = [backlog, ...(backlog?.threads ?? [])].flatMap(
    (excerpt) => excerpt?.messages.filter((one) => isMention(one, accountId)).map(({ seq }) => seq) ?? [],
  );
  const unconfirmed = (): Element[] =>
    [...(scroller.current?.querySelectorAll<HTMLElement>('[data-row="message"]') ?? [])].filter(
      (row) => seqs.includes(Number(row.dataset.seq)) && !confirmed.current.has(row),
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
