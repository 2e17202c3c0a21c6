import type { Call, History } from '../history/history.js';
import type { OperationName } from '../history/record.js';
import { faultsOf, heldFaults } from './refusals.js';
import type { Findings } from './violation.js';

/** Milliseconds within which a recovered cluster must ring the phone, while all nodes and clients share a few cores. */
const ringLimit = 10_000;
/** A median of up to so many milliseconds always passes, because the machine's speed varies more than twofold. */
const noise = 500;
/** Number of sends through a node that make a median meaningful. */
const enough = 5;
/** Sends that their sender is normally allowed to make. */
const sendOperations: ReadonlySet<OperationName> = new Set(['send', 'post', 'pipelinedSend']);

/** Partial faults are in force from `begin` to `to`. The other nodes must work from `from`. */
type Period = {
  readonly begin: number;
  readonly from: number;
  readonly to: number;
  readonly faulty: readonly number[];
  readonly name: string;
};

type Add = (kind: string, what: string, promise?: 'run') => void;

/**
 * Checks G19: every confirmed page rings, and the healthy nodes recover while a partial fault lasts. Unlike the checks of
 * G14 and G16, this one counts every second, because a slow cluster is the failure that it looks for.
 */
export function checkPartialFailures(history: History, size: number, findings: Findings): void {
  const rang = history.of('lookAtPhone').at(-1)?.result.rang;
  const pages = history.of('pagePhone').filter(({ outcome }) => outcome === 'ok');
  // Another check reports a run that was cut short.
  for (const { id, request, start } of pages) {
    if (rang && rang[request.page] === undefined)
      findings.add({ promise: 'G19', kind: 'never-rang', what: `the page of ${id} never rang`, at: start });
  }
  for (const period of periodsOf(history)) {
    const add: Add = (kind, what, promise) =>
      findings.add({
        promise: promise ?? 'G19',
        kind,
        what: `${what} during ${period.name}`,
        at: period.from,
      });
    checkSends(history, size, period, add);
    if (!rang) continue;
    const { begin, from, to } = period;
    if (!pages.some(({ start, end }) => start >= from && end <= to)) add('no-page', 'no page was confirmed');
    for (const { id, request, end } of pages) {
      const due = Math.max(end, from) + ringLimit;
      const time = rang[request.page] ?? -Infinity;
      if (end >= begin - ringLimit && due <= to && time > due)
        add('rang-late', `the page of ${id} rang after ${Math.round((time - end) / 1_000)} s`);
    }
  }
}

function checkSends(history: History, size: number, { from, to, faulty }: Period, add: Add): void {
  const faults = faultsOf(history);
  const sends = history.calls.filter(({ request }) => sendOperations.has(request.op));
  const control = sends.filter(
    ({ outcome, start, end }) =>
      outcome === 'ok' && faults.every((fault) => end < fault.from || start > fault.to),
  );
  const limit = Math.max(noise, 2 * medianOf(control));
  const byNode = Array.from({ length: size }, (_, node) =>
    sends.filter(
      (call) => call.node === node && !faulty.includes(node) && call.start >= from && call.start < to,
    ),
  );
  if (byNode.every(({ length }) => length < enough))
    add('recovery-unproven', 'too few sends were tried', 'run');
  for (const [node, own] of byNode.entries()) {
    const median = medianOf(own);
    if (own.length < enough || median <= limit) continue;
    const how =
      median === Infinity ? 'failed' : `took ${Math.round(median)} ms or more (limit: ${Math.round(limit)})`;
    add('not-recovered', `at least half of ${own.length} sends through node${node + 1} ${how}`);
  }
}

/** One period for each group of simultaneous faults. The schedule never mixes partial faults with others. */
function periodsOf(history: History): Period[] {
  const partial = heldFaults(history).filter(({ recovery, to }) => recovery > 0 && to < Infinity);
  return partial.flatMap((fault) => {
    const group = partial.filter(({ from, to }) => from < fault.to && to > fault.from);
    if (group[0] !== fault) return [];
    return {
      begin: fault.from,
      from: Math.max(...group.map(({ from, recovery }) => from + recovery)),
      to: Math.min(...group.map(({ to }) => to)),
      faulty: group.flatMap(({ nodes }) => nodes),
      name: group.map(({ kind, nodes: [node = 0] }) => `${kind} of node${node + 1}`).join(' and '),
    };
  });
}

/** Milliseconds. A failed send counts as endless. 0 without sends. */
function medianOf(sends: readonly Call[]): number {
  const times = sends.map(({ outcome, start, end }) => (outcome === 'ok' ? end - start : Infinity));
  return times.sort((a, b) => a - b)[Math.floor(times.length / 2)] ?? 0;
}
