import type { History } from '../history/history.js';
import { faultsOf, heldFaults } from './refusals.js';
import type { Findings } from './violation.js';

/** Milliseconds from the network's return until everything must work, while all nodes and clients share a few cores. */
export const returnLimit = 15_000;

/** Checks G19: however long the network was down, each node soon takes messages again, and the phone rings. */
export function checkOutages(history: History, size: number, findings: Findings): void {
  const rang = Object.values(history.of('lookAtPhone').at(-1)?.result.rang ?? {});
  const faults = faultsOf(history);
  for (const { kind, from, to } of heldFaults(history)) {
    const due = to + returnLimit;
    if (kind !== 'outage' || faults.some((other) => other.from > from && other.from < due)) continue;
    const isInTime = (time: number): boolean => time > to && time <= due;
    const add = (what: string): void =>
      findings.add({
        promise: 'G19',
        kind: 'slow-return',
        at: to,
        what: `${what} within ${returnLimit / 1_000} s after an outage of ${Math.round((to - from) / 1_000)} s`,
      });
    for (let node = 0; node < size; node += 1) {
      const sends = history.of('send').filter((call) => call.node === node && isInTime(call.end));
      if (sends.length > 0 && sends.every(({ outcome }) => outcome !== 'ok'))
        add(`node${node + 1} confirmed none of ${sends.length} messages`);
    }
    if (history.of('pagePhone').some(({ start }) => isInTime(start)) && !rang.some(isInTime))
      add('no page rang');
  }
}
