import type { Shift } from '../../../../../src/client/rpc/on-call-client.js';
import type { Span } from './spans.js';

/** `lane`: from 0. `members`: the shifts of a large team's turn, which share one bar. */
export type PlacedSpan = { readonly span: Span; readonly lane: number; readonly members?: readonly Shift[] };

/** A larger team would make the calendar too tall to read. */
const mostBars = 3;

/** Gives overlapping spans different lanes, and returns them in order. Lower layers come first. */
export function inLanes(spans: readonly Span[]): readonly PlacedSpan[] {
  const turns = new Map<unknown, Shift[]>();
  const bars: Omit<PlacedSpan, 'lane'>[] = [];
  for (const span of spans) {
    if (span.team === undefined) bars.push({ span });
    else {
      const key = [span.team, span.layer, span.start, span.end].join();
      turns.set(key, [...(turns.get(key) ?? []), span]);
    }
  }
  for (const members of turns.values())
    for (const [at, span] of members.entries())
      if (members.length <= mostBars) bars.push({ span });
      else if (at === 0) bars.push({ span, members });
  // An override gets the hole that it leaves in the first layer, before a higher layer can take it.
  const rank = ({ layer }: Span) => layer ?? 1.5;
  const lanes: Span[][] = [];
  return bars
    .sort((a, b) => rank(a.span) - rank(b.span) || a.span.start - b.span.start)
    .map((bar) => {
      const { start, end } = bar.span;
      const free = lanes.findIndex((taken) => !taken.some((one) => one.start < end && one.end > start));
      const lane = free < 0 ? lanes.length : free;
      (lanes[lane] ??= []).push(bar.span);
      return { ...bar, lane };
    })
    .sort((a, b) => a.span.start - b.span.start || a.lane - b.lane);
}
