import { useLayoutEffect, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import styles from './calls.module.css';

/** Small panels beside a button have the same role, but leave the rest of the page in reach. */
const dialogs = '[role="dialog"]:not([data-radix-popper-content-wrapper] *)';

/**
 * A dialog keeps the pointer, the keyboard and screen readers to itself. So while `isUrgent`, the children move into the
 * topmost one, which stays open with all that was typed into it.
 */
export function AboveDialogs({
  isUrgent,
  children,
}: {
  readonly isUrgent: boolean;
  readonly children: ReactNode;
}) {
  const home = useRef<HTMLDivElement>(null);
  const [holder] = useState(newHolder);
  useLayoutEffect(() => {
    const move = () => {
      const place = (isUrgent ? [...document.querySelectorAll(dialogs)].at(-1) : undefined) ?? home.current;
      if (holder.parentElement !== place) place?.append(holder);
    };
    move();
    const observer = new MutationObserver(move);
    if (isUrgent) observer.observe(document.body, { childList: true });
    return () => {
      observer.disconnect();
      holder.remove();
    };
  }, [holder, isUrgent]);
  // The dialog does not hear these keys, so it cannot lead from the last button to its first.
  const goRound = ({ key, shiftKey, target }: KeyboardEvent) => {
    if (key === 'Tab' && !shiftKey && target === [...holder.querySelectorAll('button')].at(-1))
      holder.closest<HTMLElement>(dialogs)?.focus();
  };
  return (
    <div ref={home} className={styles.holder} role="presentation" onKeyDown={goRound}>
      {createPortal(children, holder)}
    </div>
  );
}

function newHolder(): HTMLElement {
  const holder = document.createElement('div');
  holder.className = styles.holder ?? '';
  // The dialog would take it for a press beside itself, and close.
  holder.addEventListener('pointerdown', (event) => event.stopPropagation());
  return holder;
}
