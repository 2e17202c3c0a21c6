import type { FaultRecord } from '../history/record.js';
import type { History } from '../history/history.js';
import type { Findings } from './violation.js';

/** Milliseconds within which a node without a majority must refuse calls. */
const promised = 5_000;
/** Additional milliseconds, because all nodes and clients share a few cores. */
const slack = 1_000;
/** Milliseconds after which requests that were in transit when a node was cut off have arrived. */
const noticing = 1_000;

type Span = { readonly from: number; readonly to: number };
/** `recovery`: as in `FaultRecord`, or 0. */
type Fault = Span & {
  readonly kind: string;
  readonly nodes: readonly number[];
  readonly stops: boolean;
  readonly recovery: number;
};

/** Returns all faults with their complete time, from before they began until everything worked again. */
export function faultsOf(history: History): Fault[] {
  const byId = new Map<string, FaultRecord[]>();
  for (const record of history.faults) byId.set(record.id, [...(byId.get(record.id) ?? []), record]);
  return [...byId.values()].flatMap((records) => {
    const [begin] = records;
    if (!begin) return [];
    const end = records.find(({ phase }) => phase === 'end')?.at ?? Infinity;
    const { at, kind, nodes, stops, recovery = 0 } = begin;
    return [{ from: at, to: end, kind, nodes, stops, recovery }];
  });
}

/** Returns the time in which each fault was in force, from `held` to `heal`. */
export function heldFaults(history: History): Fault[] {
  const held = history.faults.filter(({ phase }) => phase === 'held');
  return held.map(({ id, at, kind, nodes, stops, recovery = 0 }) => {
    const heal = history.faults.find((record) => record.id === id && record.phase === 'heal');
    return { from: at, to: heal?.at ?? Infinity, kind, nodes, stops, recovery };
  });
}

/**
 * Checks G9: a node without a majority answers within 5 s and acknowledges nothing. Checks this only while
 * the node certainly has no majority: it is cut off in both directions, or too many other nodes have failed.
 * Checks G10: no call fails with INTERNAL.
 */
export function checkRefusals(history: History, size: number, findings: Findings): void {
  for (const { id, node, request, reason, start } of history.calls) {
    if (reason !== 'INTERNAL') continue;
    const what = `${id} (${request.op} on node${node + 1}) was refused with INTERNAL`;
    findings.add({ promise: 'G10', kind: 'internal', what, at: start });
  }
  for (const { node, from, to } of helplessTimes(history, size)) {
    for (const call of history.calls) {
      const { id, start, end, request, outcome } = call;
      if (call.node !== node || request.op === 'subscribe' || start >= to || end <= from) continue;
      const by = Math.max(start, from) + promised + slack;
      if (end > by && to > by && end !== Infinity) {
        const what = `${id} (${request.op}) took ${Math.round(end - start)} ms on node${node + 1}, which could reach no majority`;
        findings.add({ promise: 'G9', kind: 'late', what, at: start });
      }
      // Calls that read or write the store need the other nodes.
      if (outcome === 'ok' && request.op !== 'status' && start > from + noticing && end < to) {
        const what = `${id} (${request.op}) was answered by node${node + 1}, which could reach no majority`;
        findings.add({ promise: 'G9', kind: 'alone', what, at: start });
      }
    }
  }
}

/** Returns the nodes that run without a majority, with the times for which this is certain. */
function helplessTimes(history: History, size: number): (Span & { readonly node: number })[] {
  const held = heldFaults(history)
    .map((fault) => (fault.kind === 'outage' ? { ...fault, kind: 'cut' } : fault))
    .filter(({ kind }) => ['kill', 'pause', 'cut'].includes(kind));
  const moments = [...new Set(held.flatMap(({ from, to }) => [from, to]))].sort((a, b) => a - b);
  const times: { node: number; from: number; to: number }[] = [];
  for (const [i, from] of moments.entries()) {
    const to = moments[i + 1] ?? Infinity;
    const now = held.filter((fault) => fault.from <= from && fault.to >= to);
    const gone = new Set(now.flatMap(({ nodes }) => nodes));
    const lost = size - gone.size <= size / 2;
    for (let node = 0; node < size; node += 1) {
      const own = now.filter(({ nodes }) => nodes.includes(node)).map(({ kind }) => kind);
      const runs = !own.includes('kill') && !own.includes('pause');
      if (!runs || !(own.includes('cut') || lost)) continue;
      const before = times.find((time) => time.node === node && time.to === from);
      if (before) before.to = to;
      else times.push({ node, from, to });
    }
  }
  return times;
}
