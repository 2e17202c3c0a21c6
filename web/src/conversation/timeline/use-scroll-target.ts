import { useLayoutEffect, useRef, type RefObject } from 'react';
import type { Timeline } from '../../../../src/client/timeline.js';
import type { ReadPosition } from './read-position.js';
import type { ScrollAnchor } from './scroll-anchor.js';

/** Selects the line above the new messages. */
export const newLine = '[data-row="new"]';
/** Pixels above the line before which reading begins. */
export const aboveLine = 72;

type LeadParts = {
  readonly timeline: Timeline;
  readonly place: ReadPosition;
  readonly content: RefObject<HTMLElement | null>;
  readonly keeper: RefObject<ScrollAnchor | undefined>;
  /** The number after which messages are new, and whether the list has the line above them. */
  readonly newAfter: number | undefined;
  readonly hasLine: boolean;
  /** As in `TimelineSnapshot`; undefined while nobody looks. */
  readonly missed: number | undefined;
};

/**
 * Leads the reader to the line above the new messages, unless they have scrolled elsewhere, and again when messages arrive
 * that were sent while the page had no connection. Returns a function to call when the reader goes on to the newest ones.
 */
export function useScrollTarget({
  timeline,
  place,
  content,
  keeper,
  newAfter,
  hasLine,
  missed,
}: LeadParts): () => void {
  /** For which line the reader was led, or has gone on. */
  const led = useRef<Pick<LeadParts, 'newAfter' | 'missed'>>(undefined);
  useLayoutEffect(() => {
    const line = content.current?.querySelector(newLine);
    const isMore = hasMissed(timeline, missed, led.current?.missed);
    if (!line || (led.current?.newAfter === newAfter && !isMore)) return;
    led.current = { newAfter, missed };
    if (place.skipped) return;
    if (isMore && keeper.current?.isAbove(line)) keeper.current.show(line, aboveLine);
    else keeper.current?.begin(line, aboveLine);
  }, [newAfter, hasLine, missed, timeline, place, content, keeper]);

  // More messages may have arrived unseen than the timeline holds.
  const known = useRef<Pick<LeadParts, 'newAfter' | 'missed'>>({ newAfter: undefined, missed });
  useLayoutEffect(() => {
    const isMore = hasMissed(timeline, missed, known.current.missed);
    const isMoved = newAfter !== known.current.newAfter && keeper.current?.atBottom === true;
    known.current = { newAfter, missed: missed ?? known.current.missed };
    const { hasOlder, messages } = timeline.getSnapshot();
    const beyond = hasOlder && (messages[0]?.seq ?? 0) > (newAfter ?? Infinity) + 1;
    if (!beyond || place.skipped || !(isMore || isMoved)) return;
    keeper.current?.toBottom();
    led.current = undefined;
    place.moved();
    void timeline.showUnread();
  }, [newAfter, missed, timeline, place, keeper]);

  return () => {
    led.current = { newAfter, missed };
  };
}

/** Whether messages were missed since `before`, and something is unread. */
function hasMissed(timeline: Timeline, missed = 0, before = 0): boolean {
  return missed > before && (timeline.getSnapshot().conversation?.unreadCount ?? 0) > 0;
}
