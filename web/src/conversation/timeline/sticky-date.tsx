import { useEffect, useEffectEvent, useState, type RefObject } from 'react';
import type { Message, Time } from '../../../../src/client/types.js';
import { dayAfter } from '../../../../src/platform/time/device-clock.js';
import { dayName } from '../../ui/time/times.js';
import styles from './divider-row.module.css';
import type { ScrollAnchor } from './scroll-anchor.js';

/** Milliseconds after the last scrolling for which the day stays. */
const patience = 1_200;
/** Pixels from the top within which the row of a day would collide with this one. */
const close = 48;

type StickyDateProps = {
  readonly scroller: RefObject<HTMLElement | null>;
  readonly keeper: RefObject<ScrollAnchor | undefined>;
  readonly messages: readonly Message[];
};

/** The day of the topmost message, while somebody scrolls. Screen readers meet the days between the messages. */
export function StickyDate({ scroller, keeper, messages }: StickyDateProps) {
  const [day, setDay] = useState<Time>();
  const look = useEffectEvent(() => {
    const { atBottom = true, seen = [] } = keeper.current ?? {};
    const at = seen.findIndex(({ element }) => element.hasAttribute('data-seq'));
    const isThere = seen.some(
      ({ element, top }, i) => (top < close || i < at) && element.matches('[data-row="day"]'),
    );
    const first = seen[at]?.element;
    const seq = Number(first?.getAttribute('data-seq'));
    const time = messages.find((message) => message.seq === seq)?.createTime;
    // The same time for all messages of a day, so that most scrolling renders nothing.
    setDay(atBottom || isThere || time === undefined ? undefined : dayAfter(time, 0));
  });
  useEffect(() => {
    const { current } = scroller;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const onScroll = () => {
      look();
      clearTimeout(timer);
      timer = setTimeout(() => setDay(undefined), patience);
    };
    current?.addEventListener('scroll', onScroll, { passive: true });
    return () => {
      clearTimeout(timer);
      current?.removeEventListener('scroll', onScroll);
    };
  }, [scroller]);
  return (
    day !== undefined && (
      <div className={styles.above} aria-hidden="true">
        <span>{dayName(day, Date.now())}</span>
      </div>
    )
  );
}
