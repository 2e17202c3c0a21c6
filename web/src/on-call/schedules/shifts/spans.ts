import type { Gap, ScheduleCalendar, Shift } from '../../../../../src/client/rpc/on-call-client.js';
import type { Time } from '../../../../../src/client/types.js';
import { hour } from '../../../../../src/platform/time/durations.js';

/** A shift, or a time without one. */
export type Span =
  | (Shift & { readonly reason?: never })
  | (Gap & Partial<Record<'username' | 'overrideId' | 'layer' | 'team', never>>);

/** Tells apart the spans of one schedule. */
export function keyOf({ start, username, layer, overrideId }: Span): string {
  return [start, username, layer, overrideId].join();
}

/** The shifts and gaps that overlap a period, in order. */
export function spansOf({ shifts, gaps }: ScheduleCalendar, from: Time, until: Time): readonly Span[] {
  return [...shifts, ...gaps]
    .filter(({ start, end }) => end > from && start < until)
    .sort((a, b) => a.start - b.start);
}

/**
 * The shifts with which `shift` can be swapped: neither person may be on call during the other's shift already. The
 * user's come first. Then it prefers future, equally long and near ones.
 */
export function swapsFor(shift: Shift, known: readonly Shift[], me: string, now: Time): readonly Shift[] {
  const rank = ({ start, end, username }: Shift) =>
    (username === me ? 0 : 4) +
    (start <= now ? 2 : 0) +
    // Turns differ by an hour when clocks change.
    (Math.abs(end - start - (shift.end - shift.start)) > hour ? 1 : 0);
  const overlap = (a: Shift, b: Shift) => Math.max(a.start, b.start, now) < Math.min(a.end, b.end);
  const busy = new Set(
    [shift, ...known.filter((one) => overlap(one, shift))].map(({ username }) => username),
  );
  const own = known.filter(({ username }) => username === shift.username);
  return [...new Map(known.map((one) => [keyOf(one), one])).values()]
    .filter((one) => one.end > now && !busy.has(one.username) && !own.some((other) => overlap(one, other)))
    .sort((a, b) => rank(a) - rank(b) || Math.abs(a.start - shift.start) - Math.abs(b.start - shift.start));
}
