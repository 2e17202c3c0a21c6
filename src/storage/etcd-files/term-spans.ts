/** Entries of one term that a Raft log is known to contain. The term may have further entries before and after them. */
export type TermSpan = {
  readonly term: number;
  readonly first: number;
  readonly last: number;
  /** The earliest known entry with content, and its checksum. A node that forgets its vote can give a term two leaders. */
  readonly sample?: { readonly index: number; readonly crc: number } | undefined;
};

/** The number of terms that a node remembers. */
const maxSpans = 64;

/** Leaves out the entries after `index`. */
export function clipSpans(spans: readonly TermSpan[], index: number): TermSpan[] {
  return spans
    .filter(({ first }) => first <= index)
    .map(({ term, first, last, sample }) => ({
      term,
      first,
      last: Math.min(last, index),
      ...(sample && sample.index <= index && { sample }),
    }));
}

/** Combines two descriptions of the same history. */
export function mergeSpans(older: readonly TermSpan[], newer: readonly TermSpan[]): TermSpan[] {
  const byTerm = new Map<number, TermSpan>();
  for (const span of [...older, ...newer]) {
    const { term, first, last, sample = span.sample } = byTerm.get(span.term) ?? span;
    byTerm.set(term, {
      term,
      first: Math.min(first, span.first),
      last: Math.max(last, span.last),
      ...(sample && { sample }),
    });
  }
  return [...byTerm.values()].sort((a, b) => a.term - b.term).slice(-maxSpans);
}

/** Whether no single log can contain the entries of both. Terms never decrease along a log. */
export function spansConflict(ours: readonly TermSpan[], theirs: readonly TermSpan[]): boolean {
  return ours.some((a) =>
    theirs.some((b) => {
      if (a.term !== b.term) return a.term < b.term ? a.last >= b.first : b.last >= a.first;
      return a.sample !== undefined && a.sample.index === b.sample?.index && a.sample.crc !== b.sample.crc;
    }),
  );
}
