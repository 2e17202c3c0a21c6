import type { Shift } from '../../../../../src/client/rpc/on-call-client.js';
import type { Time } from '../../../../../src/client/types.js';

/** A period in which an edit puts `gained` on call, and takes `lost` off. Both have usernames. */
export type ShiftDifference = {
  readonly start: Time;
  readonly end: Time;
  readonly gained: readonly string[];
  readonly lost: readonly string[];
};

/**
 * Compares two lists of shifts within a period. A difference continues across times at which nobody is on call, so that a
 * week of office hours is one difference.
 */
export function shiftDifferences(
  before: readonly Shift[],
  after: readonly Shift[],
  from: Time,
  until: Time,
): readonly ShiftDifference[] {
  const inside = [...before, ...after]
    .flatMap(({ start, end }) => [start, end])
    .filter((time) => time > from && time < until);
  const edges = [...new Set([from, ...inside, until])].sort((a, b) => a - b);
  const [wereOnCall, areOnCall] = [sweep(before), sweep(after)];
  const differences: ShiftDifference[] = [];
  let isOpen = false;
  for (const [at, start] of edges.slice(0, -1).entries()) {
    const [were, are, end] = [wereOnCall(start), areOnCall(start), edges[at + 1] ?? until];
    if (were.length + are.length === 0) continue;
    const gained = are.filter((name) => !were.includes(name));
    const lost = were.filter((name) => !are.includes(name));
    const last = isOpen ? differences.at(-1) : undefined;
    isOpen = gained.length + lost.length > 0;
    if (last?.gained.join() === gained.join() && last.lost.join() === lost.join())
      differences[differences.length - 1] = { ...last, end };
    else if (isOpen) differences.push({ start, end, gained, lost });
  }
  return differences;
}

/** Returns a function that lists who is on call. Call it with increasing times. */
function sweep(shifts: readonly Shift[]): (time: Time) => readonly string[] {
  const waiting = shifts.toSorted((a, b) => b.start - a.start);
  let open: Shift[] = [];
  return (time) => {
    open.push(...waiting.splice(waiting.findLastIndex(({ start }) => start > time) + 1));
    open = open.filter(({ end }) => end > time);
    return [...new Set(open.map(({ username }) => username))].sort();
  };
}
