import type { History } from '../history/history.js';
import type { Traffic } from '../history/transport-record.js';
import { forbiddenTries } from '../checker/encryption/encryption.js';
import { heldFaults } from '../checker/refusals.js';

export function summary(history: History): string[] {
  const outcomes = { ok: 0, refused: 0, unknown: 0 };
  for (const { outcome } of history.calls) outcomes[outcome] += 1;
  const operations = count(
    history.calls.filter(({ outcome }) => outcome === 'ok').map(({ request }) => request.op),
  );
  const faults = count(heldFaults(history).map(({ kind }) => kind));
  const ofDisks = history.faults.filter(({ phase, repair }) => phase === 'end' && repair);
  const together = mostAtOnce(history);
  return [
    `${history.calls.length} calls: ${outcomes.ok} ok, ${outcomes.refused} refused, ${outcomes.unknown} unknown; ${history.events.length} events`,
    ...trafficLines(history),
    `done: ${told(operations)}`,
    ...encryptionLines(history),
    `faults: ${told(faults)}; nodes gone at a time: ${together} at most`,
    ...(ofDisks.length > 0
      ? [
          `${ofDisks.filter(({ repair }) => repair?.done).length} of ${ofDisks.length} disk faults ended with a repair`,
        ]
      : []),
  ];
}

function trafficLines({ traffic }: History): string[] {
  return [...new Set(traffic.map(({ transport }) => transport))].map((transport) => {
    const own = traffic.filter((record) => record.transport === transport);
    const total = (key: keyof Traffic) => own.reduce((sum, record) => sum + record[key], 0);
    return `over ${transport}: ${total('calls')} calls ok, ${total('events')} events, ${total('interrupted')} interrupted`;
  });
}

function encryptionLines({ encryption }: Pick<History, 'encryption'>): string[] {
  const done = encryption.filter(({ failure }) => failure === undefined);
  const read = done.flatMap((step) => ('messages' in step ? (step.messages ?? []) : []));
  return [
    `encrypted: ${told(count(done.map(({ op }) => op)))}`,
    `encrypted messages read: ${told(count(read.map(({ state }) => state)))}`,
    `ciphertexts tried with keys that must not open them: ${told(count(forbiddenTries(encryption)))}`,
  ];
}

function count(names: readonly string[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
  return counts;
}

function told(counts: ReadonlyMap<string, number>): string {
  const sorted = [...counts].sort(([, a], [, b]) => b - a);
  return sorted.map(([name, number]) => `${name} ${number}`).join(', ') || 'none';
}

function mostAtOnce(history: History): number {
  const held = heldFaults(history).filter(({ stops }) => stops);
  const sizes = held.map(({ from }) => {
    const now = held.filter((fault) => fault.from <= from && fault.to > from);
    return new Set(now.flatMap(({ nodes }) => nodes)).size;
  });
  return Math.max(0, ...sizes);
}
