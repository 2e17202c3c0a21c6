import { useRef, type KeyboardEvent, type PointerEvent } from 'react';
import { t } from '../../i18n/translate.js';
import { edges, moved, type Edge, type Frame } from './crop.js';
import styles from './crop-frame.module.css';

type CropFrameProps = { readonly frame: Frame; readonly onChange: (frame: Frame) => void };
type Drag = { readonly held: readonly Edge[]; readonly from: Frame; readonly x: number; readonly y: number };

const corners = ['left top', 'right top', 'left bottom', 'right bottom'];
const arrows: Partial<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};
const percent = (part: number) => `${part * 100}%`;

/**
 * The frame on a picture, which fills its parent. The frame, its edges and its corners can be dragged. Without
 * dragging, a click on an edge or a corner and another on the picture put it there. Arrow keys move what has the focus.
 */
export function CropFrame({ frame, onChange }: CropFrameProps) {
  const drag = useRef<Drag>(undefined);
  const clicked = useRef<readonly Edge[]>(undefined);

  const onPointerDown = ({ currentTarget, target, ...event }: PointerEvent<HTMLElement>) => {
    if (!event.isPrimary || event.button !== 0) return;
    currentTarget.setPointerCapture(event.pointerId);
    drag.current = { held: heldBy(target), from: frame, x: event.clientX, y: event.clientY };
  };
  const onPointerMove = ({ currentTarget, clientX, clientY, isPrimary }: PointerEvent<HTMLElement>) => {
    if (!drag.current || !isPrimary) return;
    const { held, from, x, y } = drag.current;
    const { width, height } = currentTarget.getBoundingClientRect();
    onChange(moved(from, held, (clientX - x) / width, (clientY - y) / height));
  };
  const onPointerUp = ({ currentTarget, clientX, clientY, isPrimary }: PointerEvent<HTMLElement>) => {
    if (!drag.current || !isPrimary) return;
    const [{ held, x, y }, before] = [drag.current, clicked.current];
    drag.current = clicked.current = undefined;
    if (Math.hypot(clientX - x, clientY - y) > 3) return;
    if (held.length === 1 || held.length === 2) clicked.current = held;
    else if (before) {
      const box = currentTarget.getBoundingClientRect();
      const across = (clientX - box.x) / box.width - frame[before.includes('left') ? 'left' : 'right'];
      const down = (clientY - box.y) / box.height - frame[before.includes('top') ? 'top' : 'bottom'];
      onChange(moved(frame, before, across, down));
    }
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const arrow = arrows[event.key];
    if (!arrow || event.altKey) return;
    event.preventDefault();
    const step = event.shiftKey ? 0.1 : 0.01;
    onChange(moved(frame, heldBy(event.target), arrow[0] * step, arrow[1] * step));
  };

  const { left, top, right, bottom } = frame;
  const place = { inset: [top, 1 - right, 1 - bottom, left].map(percent).join(' ') };
  return (
    <div
      className={styles.area}
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
      onPointerUp={onPointerUp}
      onKeyDown={onKeyDown}
      onPointerCancel={() => (drag.current = undefined)}
    >
      <div className={styles.veil}>
        <div style={place} />
      </div>
      <div
        className={styles.frame}
        style={place}
        role="group"
        tabIndex={0}
        aria-label={t('files.crop.frame')}
        data-holds={edges.join(' ')}
      >
        {edges.map((edge) => (
          <div
            key={edge}
            className={styles.edge}
            role="slider"
            tabIndex={0}
            aria-label={t(`files.crop.edges.${edge}`)}
            aria-orientation={edge === 'left' || edge === 'right' ? 'horizontal' : 'vertical'}
            aria-valuenow={Math.round(
              100 * (edge === 'left' || edge === 'right' ? frame[edge] : 1 - frame[edge]),
            )}
            data-holds={edge}
          />
        ))}
        {corners.map((corner) => (
          <div key={corner} className={styles.corner} data-holds={corner} />
        ))}
      </div>
    </div>
  );
}

function heldBy(target: EventTarget): readonly Edge[] {
  const holds = target instanceof HTMLElement ? target.dataset.holds : undefined;
  return edges.filter((edge) => holds?.includes(edge));
}
