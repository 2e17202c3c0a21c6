import { useLayoutEffect, useRef, type RefObject } from 'react';
import { classes } from '../../ui/styles/classes.js';
import { DownIcon } from '../../ui/icons/icons.js';
import { t } from '../../i18n/translate.js';
import styles from './unread-elsewhere.module.css';

type UnreadElsewhereProps = {
  /** Indexes of the unread conversations in the list. */
  readonly unread: readonly number[];
  /** The visible part of the list. */
  readonly inSight: { readonly first: number; readonly last: number } | undefined;
  readonly onShow: (at: number) => void;
};

/** A button that scrolls to the next unread conversation below the visible part, or else above it. */
export function UnreadElsewhere({ unread, inSight, onShow }: UnreadElsewhereProps) {
  const button = useClearOfOpenRow();
  if (!inSight) return null;
  const below = unread.filter((at) => at > inSight.last);
  const above = unread.filter((at) => at < inSight.first);
  const [next = above.at(-1)] = below;
  if (next === undefined) return null;
  const count = below.length || above.length;
  return (
    <div className={styles.place}>
      <button ref={button} type="button" className={styles.button} onClick={() => onShow(next)}>
        {below.length > 0 ? t('menus.unreadBelow', { count }) : t('menus.unreadAbove', { count })}
        <span className={classes(below.length === 0 && styles.up)}>
          <DownIcon size={16} />
        </span>
      </button>
    </div>
  );
}

/** Pixels between the lifted button and the open row. */
const gap = 4;

/** Lifts the button above the row of the open conversation whenever the two would overlap. */
function useClearOfOpenRow(): RefObject<HTMLButtonElement | null> {
  const ref = useRef<HTMLButtonElement>(null);
  // Runs after each rendering, because rows change places.
  useLayoutEffect(() => {
    const button = ref.current;
    const list = button?.closest('nav');
    if (!button || !list) return undefined;
    const lift = () => {
      button.style.translate = '';
      const { top, bottom } = button.getBoundingClientRect();
      const row = list.querySelector('[aria-current="page"]')?.getBoundingClientRect();
      if (row && row.top < bottom && row.bottom > top)
        button.style.translate = `0 ${row.top - bottom - gap}px`;
    };
    lift();
    const observer = new ResizeObserver(lift);
    observer.observe(list);
    list.addEventListener('scroll', lift, { passive: true });
    return () => {
      observer.disconnect();
      list.removeEventListener('scroll', lift);
    };
  });
  return ref;
}
