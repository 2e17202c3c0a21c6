import type { History } from '../history/history.js';
import type { OperationName } from '../history/record.js';
import { clockTolerance } from './clocks.js';
import { faultsOf, heldFaults } from './refusals.js';

/** Milliseconds after a minority of wrong clocks until the nodes agree on the time again. */
const clockSettling = 30_000;
/** Sends that take at most so many milliseconds show that a majority is up and the machine keeps pace. */
const quick = 250;
/** During these, sends can be quick while a step is slow or refused, or waits for the standby to notice. */
const unclearFaults: ReadonlySet<string> = new Set(['slow', 'quota', 'defragment', 'halt']);
const sends: ReadonlySet<OperationName> = new Set(['send', 'sendToGroup', 'post', 'pipelinedSend']);

/** The starts of the seconds in which most successful sends were quick. Only these count towards a delay. */
export function workingSeconds(history: History): number[] {
  const unclear = faultsOf(history).filter(({ kind }) => unclearFaults.has(kind));
  // G19 allows this time to move the jobs away from a half-broken node.
  for (const fault of heldFaults(history))
    if (fault.recovery > 0) unclear.push({ ...fault, to: fault.from + fault.recovery });
  const balances = new Map<number, number>();
  for (const { request, start, end } of history.calls.filter(({ outcome }) => outcome === 'ok')) {
    if (!sends.has(request.op) || unclear.some(({ from, to }) => from <= start && start <= to)) continue;
    const second = secondOf(start);
    balances.set(second, (balances.get(second) ?? 0) + (end - start <= quick ? 1 : -1));
  }
  return [...balances].flatMap(([second, balance]) => (balance > 0 ? [second] : []));
}

export function secondOf(moment: number): number {
  return Math.floor(moment / 1_000) * 1_000;
}

/** Milliseconds by which wrong clocks may have moved the service's time in this period. */
export function clockError(history: History, start: number, end: number): number {
  const wrong = faultsOf(history).filter(({ kind, from }) => kind.startsWith('clock') && from <= end);
  if (wrong.length === 0) return 0;
  // Nothing bounds the effects of a wrong majority.
  if (history.notes.every(({ trueTime }) => trueTime === undefined)) return Infinity;
  return wrong.some(({ to }) => start <= to + clockSettling) ? clockTolerance : 0;
}
