import type { Period } from './source-setup.js';

/** `who`: a username, or a description of someone without an account. */
export type Duty = Period & { readonly who: string };

/** A period in which the two pagers disagree, with everyone whom each has on call. */
export type Difference = Period & {
  readonly source: readonly string[];
  readonly holdfast: readonly string[];
};

/** Compares who is on call at each instant, so it doesn't matter where either side splits its shifts. */
export function compareShifts(
  source: readonly Duty[],
  holdfast: readonly Duty[],
  period: Period,
): Difference[] {
  const counts = [new Map<string, number>(), new Map<string, number>()] as const;
  const edges = counts
    .flatMap((count, side) =>
      (side === 0 ? source : holdfast).flatMap(({ who, ...duty }) => {
        const [start, end] = [Math.max(duty.start, period.start), Math.min(duty.end, period.end)];
        return start < end
          ? [
              { time: start, count, who, by: 1 },
              { time: end, count, who, by: -1 },
            ]
          : [];
      }),
    )
    .sort((a, b) => a.time - b.time);
  const differences: Difference[] = [];
  for (const [i, { time, count, who, by }] of edges.entries()) {
    const now = (count.get(who) ?? 0) + by;
    if (now === 0) count.delete(who);
    else count.set(who, now);
    const end = edges[i + 1]?.time ?? time;
    if (end === time) continue;
    const next = {
      start: time,
      end,
      source: [...counts[0].keys()].sort(),
      holdfast: [...counts[1].keys()].sort(),
    };
    if (isSame(next.source, next.holdfast)) continue;
    const last = differences.at(-1);
    const goesOn =
      last?.end === time && isSame(last.source, next.source) && isSame(last.holdfast, next.holdfast);
    if (goesOn) differences[differences.length - 1] = { ...last, end };
    else differences.push(next);
  }
  return differences;
}

/** The time for which people are on call on only one side, summed over the people. */
export function mismatch(differences: readonly Difference[]): number {
  return differences.reduce((sum, { start, end, source, holdfast }) => {
    const shared = source.filter((one) => holdfast.includes(one)).length;
    return sum + (end - start) * (source.length + holdfast.length - 2 * shared);
  }, 0);
}

function isSame(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((one, i) => one === b[i]);
}
