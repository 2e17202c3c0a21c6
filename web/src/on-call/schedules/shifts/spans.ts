import type { Gap, ScheduleCalendar, Shift } from '../../../../../src/client/rpc/on-call-client.js';
import type { Time } from '../../../../../src/client/types.js';
import { hour } from '../../../../../src/platform/time/durations.js';

/** A shift, or a time without one. */
export type Span =
  | (Shift & { readonly reason?: never })
  | (Gap & Partial<Record<'username' | 'overrideId', never>>);

/** Turns differ by this much when clocks change. */

/** The shifts and gaps that overlap a period, in order. */
export function spansOf({ shifts, gaps }: ScheduleCalendar, from: Time, until: Time): readonly Span[] {
  return [...shifts, ...gaps]
    .filter(({ start, end }) => end > from && start < until)
    .sort((a, b) => a.start - b.start);
}

/** The shifts with which `shift` can be swapped. The user's come first. Then it prefers future, equally long and near ones. */
export function swapsFor(shift: Shift, known: readonly Shift[], me: string, now: Time): readonly Shift[] {
  const rank = ({ start, end, username }: Shift) =>
    (username === me ? 0 : 4) +
    (start <= now ? 2 : 0) +
    (Math.abs(end - start - (shift.end - shift.start)) > hour ? 1 : 0);
  return [...new Map(known.map((one) => [one.start, one])).values()]
    .filter(({ username, end }) => username !== shift.username && end > now)
    .sort((a, b) => rank(a) - rank(b) || Math.abs(a.start - shift.start) - Math.abs(b.start - shift.start));
}
