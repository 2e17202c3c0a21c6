import {
  useEffect,
  useEffectEvent,
  useImperativeHandle,
  useRef,
  useState,
  type PointerEvent,
  type RefObject,
} from 'react';
import { classes } from '../../ui/styles/classes.js';
import { whole, within, zoomBy, type Point, type Zoom } from './zoom.js';
import styles from './zoomed-picture.module.css';

export type ZoomKeys = { readonly by: (factor: number) => void; readonly reset: () => void };

type ZoomedPictureProps = {
  readonly url: string;
  readonly name: string;
  /** Of the whole picture, also while a smaller one is shown. 0: unknown. */
  readonly width: number;
  readonly height: number;
  /** Receives the actions for keys. */
  readonly keys: RefObject<ZoomKeys | null>;
  /** Called when the picture is first enlarged. */
  readonly onZoom: () => void;
  /** Called after a swipe: to the next picture, to the one before, or away. */
  readonly onSwipe: (to: 1 | -1 | 'away') => void;
  readonly onError: () => void;
};

const twice = 2.5;
/** Pixels of a swipe that count. */
const enough = 60;

/** A picture that wheels, fingers, double clicks and keys enlarge. */
export function ZoomedPicture(props: ZoomedPictureProps) {
  const { url, name, width, height, keys, onZoom, onSwipe, onError } = props;
  const place = useRef<HTMLDivElement>(null);
  const image = useRef<HTMLImageElement>(null);
  const [zoom, setZoom] = useState<Zoom>(whole);
  const fingers = useRef(new Map<number, Point>());
  const from = useRef<Point>(undefined);

  const change = (make: (zoom: Zoom) => Zoom) => {
    const [room, picture] = [place.current, image.current];
    if (!room || !picture) return;
    const next = within(
      make(zoom),
      { width: picture.offsetWidth, height: picture.offsetHeight },
      { width: room.clientWidth, height: room.clientHeight },
    );
    if (next.scale > 1) onZoom();
    setZoom(next);
  };
  /** From the middle of the place. */
  const pointOf = ({ clientX, clientY }: { readonly clientX: number; readonly clientY: number }): Point => {
    const { left = 0, top = 0, width = 0, height = 0 } = place.current?.getBoundingClientRect() ?? {};
    return { x: clientX - left - width / 2, y: clientY - top - height / 2 };
  };
  useImperativeHandle(keys, () => ({
    by: (factor) => change((now) => zoomBy(now, factor)),
    reset: () => setZoom(whole),
  }));

  const onWheel = useEffectEvent((event: WheelEvent) => {
    event.preventDefault();
    // Some wheels count lines.
    const pixels = event.deltaMode === 0 ? event.deltaY : event.deltaY * 30;
    change((now) => zoomBy(now, Math.exp(-pixels / 400), pointOf(event)));
  });
  useEffect(() => {
    const { current } = place;
    const listen = (event: WheelEvent) => onWheel(event);
    current?.addEventListener('wheel', listen, { passive: false });
    return () => current?.removeEventListener('wheel', listen);
  }, []);

  const onDown = (event: PointerEvent<HTMLElement>) => {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    fingers.current.set(event.pointerId, pointOf(event));
    from.current = fingers.current.size === 1 ? pointOf(event) : undefined;
  };
  const onMove = (event: PointerEvent<HTMLElement>) => {
    const before = fingers.current.get(event.pointerId);
    if (!before) return;
    const now = pointOf(event);
    const other = [...fingers.current].find(([id]) => id !== event.pointerId)?.[1];
    fingers.current.set(event.pointerId, now);
    if (other) {
      const middle = { x: (now.x + other.x) / 2, y: (now.y + other.y) / 2 };
      const factor = distance(now, other) / Math.max(1, distance(before, other));
      change((shown) => zoomBy(shown, factor, middle));
    } else if (zoom.scale > 1) {
      change(({ scale, x, y }) => ({ scale, x: x + now.x - before.x, y: y + now.y - before.y }));
    }
  };
  const onUp = (event: PointerEvent<HTMLElement>) => {
    const begun = from.current;
    const end = fingers.current.get(event.pointerId);
    fingers.current.delete(event.pointerId);
    from.current = undefined;
    if (!begun || !end || zoom.scale > 1 || event.pointerType !== 'touch') return;
    const [right, down] = [end.x - begun.x, end.y - begun.y];
    if (Math.abs(right) > enough && Math.abs(right) > Math.abs(down)) onSwipe(right < 0 ? 1 : -1);
    else if (Math.abs(down) > enough * 1.5) onSwipe('away');
  };
  const { scale, x, y } = zoom;
  const size = width > 0 && height > 0 && sizeIn(width, height);
  return (
    <div
      ref={place}
      className={classes(styles.place, scale > 1 && styles.large)}
      onPointerDown={onDown}
      onPointerMove={onMove}
      onPointerUp={onUp}
      onPointerCancel={({ pointerId }) => fingers.current.delete(pointerId)}
      onDoubleClick={(event) => {
        const point = pointOf(event);
        if (scale > 1) setZoom(whole);
        else change((now) => zoomBy(now, twice, point));
      }}
    >
      <img
        ref={image}
        className={styles.picture}
        src={url}
        alt={name}
        draggable={false}
        style={{ ...size, transform: `translate(${x}px, ${y}px) scale(${scale})` }}
        onError={onError}
      />
    </div>
  );
}

/** As large as the place allows, but not larger than the picture. */
function sizeIn(width: number, height: number) {
  const ratio = width / height;
  return { width: `min(100cqw, ${100 * ratio}cqh, ${width}px)`, aspectRatio: ratio };
}

function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}
