import { useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { classes } from '../../ui/styles/classes.js';
import styles from './horizontal-scroller.module.css';

type HorizontalScrollerProps = {
  readonly label: string;
  readonly className: string | undefined;
  readonly children: ReactNode;
};

/**
 * Scrolls horizontally if its content is wide, and can then be focused. It fades out at the sides where there
 * is more.
 */
export function HorizontalScroller({ label, className, children }: HorizontalScrollerProps) {
  const box = useRef<HTMLDivElement>(null);
  const [left, setLeft] = useState(false);
  const [right, setRight] = useState(false);
  const look = () => {
    const { current } = box;
    if (!current) return;
    const { scrollLeft, scrollWidth, clientWidth } = current;
    const hidden = scrollWidth - clientWidth;
    // In right-to-left text, scroll positions start at 0 and are negative.
    const before = getComputedStyle(current).direction === 'rtl' ? hidden + scrollLeft : scrollLeft;
    setLeft(before >= 1);
    setRight(hidden - before >= 1);
  };
  useLayoutEffect(() => {
    const { current } = box;
    if (!current) return;
    const observer = new ResizeObserver(look);
    observer.observe(current);
    for (const child of current.children) observer.observe(child);
    return () => observer.disconnect();
  }, []);
  return (
    <div
      ref={box}
      role="group"
      data-wide
      aria-label={label}
      className={classes(left && styles.moreLeft, right && styles.moreRight, className)}
      tabIndex={left || right ? 0 : undefined}
      onScroll={look}
    >
      {children}
    </div>
  );
}
