export type Tap = Pick<MouseEvent, 'detail' | 'timeStamp' | 'clientX' | 'clientY'>;

/** The most milliseconds and pixels between the two halves of a double tap. */
const double = { time: 500, distance: 48 };
let last: Tap | undefined;

/**
 * Whether a click is the second half of a double tap, which can land on another alert if the first half has moved a list.
 * Not every browser counts taps in `detail`.
 */
export function isSecondTap({ detail, timeStamp, clientX, clientY }: Tap): boolean {
  // A key has no position.
  if (detail === 0) return false;
  const before = last;
  last = { detail, timeStamp, clientX, clientY };
  if (detail > 1) return true;
  if (!before || timeStamp - before.timeStamp > double.time) return false;
  return Math.hypot(clientX - before.clientX, clientY - before.clientY) <= double.distance;
}
