import { useEffect, useEffectEvent, useRef, type RefObject } from 'react';
import type { Message } from '../../../../src/client/types.js';
import { ReplyIcon } from '../../ui/icons/icons.js';
import type { RowActions } from '../../model/messages/row-actions.js';
import { forwards } from '../../ui/text/direction.js';
import styles from './swipe-to-reply.module.css';

type SwipeToReplyProps = {
  readonly list: RefObject<HTMLElement | null>;
  readonly messages: readonly Message[];
  readonly onReply: RowActions['reply'];
};

/**
 * Distances in pixels: at which a movement counts as a swipe, at which it begins a reply, and the maximum
 * that the message moves.
 */
const slack = 12;
const enough = 56;
const longest = 80;

/** Swiping a message to the right begins a reply to it; to the left in languages that are written that way. */
export function SwipeToReply({ list, messages, onReply }: SwipeToReplyProps) {
  const sign = useRef<HTMLDivElement>(null);
  const find = useEffectEvent((seq: number) => messages.find((one) => one.seq === seq && !one.deleted));
  const reply = useEffectEvent(onReply);
  useEffect(() => {
    const { current } = list;
    const onDown = (event: PointerEvent) => {
      if (event.pointerType !== 'touch' || !event.isPrimary || !(event.target instanceof Element)) return;
      const row = event.target.closest<HTMLElement>('[data-seq]');
      const message = row && find(Number(row.dataset.seq));
      if (!message || row.querySelector('[data-editor]') || scrollsSideways(event.target, row)) return;
      follow({ event, row, sign: sign.current, onDone: () => reply(message) });
    };
    current?.addEventListener('pointerdown', onDown);
    return () => current?.removeEventListener('pointerdown', onDown);
  }, [list]);
  return (
    <div ref={sign} className={styles.sign} aria-hidden="true">
      <ReplyIcon size={20} />
    </div>
  );
}

type Swipe = {
  readonly event: PointerEvent;
  readonly row: HTMLElement;
  /** An icon that shows when releasing the finger begins a reply. */
  readonly sign: HTMLElement | null;
  readonly onDone: () => void;
};

/** Moves the message with the finger. Browsers cancel this if the finger scrolls vertically. */
function follow({ event: { clientX, clientY }, row, sign, onDone }: Swipe): void {
  const over = new AbortController();
  const { signal } = over;
  let moved = 0;
  const show = (pixels: number) => {
    moved = pixels;
    const shown = Math.min(pixels, longest);
    row.style.transform = shown > 0 ? `translateX(${shown * forwards}px)` : '';
    if (!sign) return;
    const top = clientY - (sign.offsetParent?.getBoundingClientRect().top ?? 0);
    sign.style.top = `${top}px`;
    sign.style.opacity = `${Math.min(1, shown / enough)}`;
    sign.toggleAttribute('data-counts', pixels >= enough);
  };
  const end = () => {
    over.abort();
    if (moved > 0) row.animate([{ transform: row.style.transform }, {}], 160);
    show(0);
  };
  addEventListener(
    'pointermove',
    (move) => {
      const [along, down] = [(move.clientX - clientX) * forwards, Math.abs(move.clientY - clientY)];
      if (moved === 0 && (down > slack || along < -slack)) over.abort();
      else if (moved > 0 || along > slack) show(Math.max(1, along - slack));
    },
    { signal },
  );
  addEventListener('pointercancel', end, { signal });
  addEventListener(
    'pointerup',
    () => {
      const counts = moved >= enough;
      end();
      if (counts) onDone();
    },
    { signal },
  );
}

/** Whether the swipe begins on content that moves horizontally itself, such as wide code. */
function scrollsSideways(from: Element, row: Element): boolean {
  if (from.matches('input')) return true;
  for (let at: Element | null = from; at && at !== row; at = at.parentElement) {
    if (at.scrollWidth > at.clientWidth && getComputedStyle(at).overflowX === 'auto') return true;
  }
  return false;
}
