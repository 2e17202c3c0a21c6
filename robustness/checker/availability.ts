import type { Call, History } from '../history/history.js';
import type { OperationName } from '../history/record.js';
import { faultsOf, heldFaults } from './refusals.js';
import type { Findings } from './violation.js';

/** Milliseconds for an election, while all nodes and clients share a few cores. */
const settling = 5_000;
/** Minimum milliseconds that a fault must last after that, so that there are enough calls. */
const lasting = 1_500;

const writes: ReadonlySet<OperationName> = new Set(['send', 'markRead', 'deleteMessages']);

/** Milliseconds after which a call without an answer counts as a failure. */
const patience = 1_000;
/** Number of failed calls without a success that prove a problem. */
const enough = 5;
/** Milliseconds within which a client's calls belong to one burst. */
const burst = 50;

/** The calls to the nodes in a period, and their results. */
class Demand {
  /** Streams that have received something in this period. */
  private readonly heard: ReadonlySet<string>;
  private readonly calls: readonly Call[];

  constructor(history: History, from: number, to: number) {
    const events = history.events.filter(({ at }) => at >= from && at <= to);
    this.heard = new Set(events.map(({ id }) => id));
    this.calls = history.calls.filter(
      (call) => this.heard.has(call.id) || (call.start >= from && call.end <= to && !this.tooShort(call)),
    );
  }

  of(node: number): Call[] {
    return this.calls.filter((call) => call.node === node);
  }

  /** `status` proves nothing, because it does not use the store. */
  served({ id, outcome, request }: Call): boolean {
    if (request.op === 'subscribe') return this.heard.has(id);
    return outcome === 'ok' && request.op !== 'status';
  }

  /** Whether the node had enough time and still failed. */
  inVain(call: Call): boolean {
    const { start, end, outcome, reason, request } = call;
    if (reason === 'STORE_UNAVAILABLE' || reason === 'SEARCH_UNAVAILABLE') return true;
    const silent = request.op === 'subscribe' ? !this.served(call) : outcome === 'unknown';
    return silent && end - start > patience;
  }

  /** Whether a stream was closed before it had to receive anything. */
  private tooShort({ start, end, reason, request }: Call): boolean {
    return request.op === 'subscribe' && reason === '' && end - start <= patience;
  }
}

/**
 * Checks G2: while a minority of the nodes has failed, all others serve every kind of call. Checks only
 * periods without other events, from `settling` after the last fault began until the first one is healed.
 * Returns the number of these periods.
 */
export function checkAvailability(history: History, size: number, findings: Findings): number {
  const borne = Math.floor((size - 1) / 2);
  const all = faultsOf(history);
  let judged = 0;
  for (const { from, to } of heldFaults(history)) {
    const others = all.filter((fault) => fault.from < to && fault.to > from);
    const begin = from + Math.max(settling, ...others.map(({ recovery }) => recovery));
    if (to - begin < lasting) continue;
    const gone = new Set(others.filter(({ stops }) => stops).flatMap(({ nodes }) => nodes));
    // These faults stop nodes or the store at times that are not recorded.
    const unclear = others.some(
      ({ kind, from: began }) =>
        began > from || ['rolling-restart', 'replace', 'quota', 'defragment', 'slow'].includes(kind),
    );
    if (gone.size > borne || unclear) continue;
    judged += 1;
    const demand = new Demand(history, begin, to);
    const names = [...gone].map((other) => `node${other + 1}`).join(', ');
    const meanwhile = gone.size === 0 ? 'no node was gone' : `only ${names} were gone`;
    const left = Array.from({ length: size }, (_, node) => node).filter((node) => !gone.has(node));
    for (const node of left) {
      const calls = demand.of(node);
      const served = calls.filter((call) => demand.served(call));
      const writesInVain = calls.filter((call) => writes.has(call.request.op) && demand.inVain(call));
      if (calls.length >= enough && served.length === 0) {
        const what = `node${node + 1} has served none of ${calls.length} calls while ${meanwhile}`;
        findings.add({ promise: 'G2', kind: 'unavailable', what, at: begin });
      } else if (
        attemptsIn(writesInVain) >= enough &&
        !served.some(({ request }) => writes.has(request.op))
      ) {
        const what = `node${node + 1} has taken no write while ${meanwhile}`;
        findings.add({ promise: 'G2', kind: 'no-write', what, at: begin });
      } else {
        const others = left.filter((other) => other !== node).flatMap((other) => demand.of(other));
        for (const [op, tries] of inVainOf(demand, calls, others)) {
          const what = `node${node + 1} has done no ${op}, which others did, while ${meanwhile}: ${tries.map(({ id }) => id).join(', ')}`;
          findings.add({ promise: 'G2', kind: 'in-vain', what, at: begin });
        }
      }
    }
  }
  return judged;
}

/** The timeouts of one burst count once, because a single slow moment explains all of them. */
function attemptsIn(failed: readonly Call[]): number {
  const counted: Call[] = [];
  for (const call of failed) {
    const isSameBurst = ({ client, start }: Call) =>
      client === call.client && Math.abs(start - call.start) < burst;
    if (call.outcome !== 'unknown' || !counted.some(isSameBurst)) counted.push(call);
  }
  return counted.length;
}

/** Returns operations that always failed on a node, in enough attempts, while they succeeded on others. */
function inVainOf(
  demand: Demand,
  calls: readonly Call[],
  others: readonly Call[],
): Map<OperationName, readonly Call[]> {
  const found = new Map<OperationName, readonly Call[]>();
  for (const op of new Set(calls.map(({ request }) => request.op))) {
    // These overlap and have a short deadline, so one slow read would count as many failures.
    if (op === 'readFlag') continue;
    const own = calls.filter(({ request }) => request.op === op);
    const tries = own.filter((call) => demand.inVain(call));
    const elsewhere = others.some((call) => call.request.op === op && demand.served(call));
    if (attemptsIn(tries) >= enough && elsewhere && !own.some((call) => demand.served(call)))
      found.set(op, tries);
  }
  return found;
}
