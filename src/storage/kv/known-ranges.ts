import { firstWhere } from '../../platform/sorted/first-where.js';
import { asBuffer } from '../../platform/as-buffer.js';
import { limits } from './limits.js';
import type { ChangeBatch, Entry, ReadRequest, Revision } from './store.js';

/** Keys and values are Latin-1 strings. They sort like the bytes, and keep no network buffer alive. */
type Row = { readonly key: string; readonly value: string; readonly revision: Revision };

/** `rows`: all with start <= key < end, sorted. `isUsed`: read since the last eviction. */
type Span = { readonly start: string; readonly end: string; readonly rows: Row[]; isUsed: boolean };

/** Bytes of memory that a row or a span takes besides its strings. */
const overhead = 120;
/** A longer span is dropped, because each change moves its rows. */
const maxRows = 512;

/** Ranges of keys whose rows are all known. A single key is a range too, so its absence can be known. */
export class KnownRanges {
  /** Sorted. They neither overlap nor touch. */
  private spans: Span[] = [];
  private bytes = 0;

  /** `capacity`: bytes of memory. */
  constructor(private readonly capacity: number) {}

  /** Undefined if an unknown row could change the result. */
  read(request: ReadRequest): Entry[] | undefined {
    const { start, end, limit, reverse } = rangeOf(request);
    if (start >= end) return [];
    const span = this.spans[firstWhere(this.spans, (one) => (reverse ? one.end >= end : one.end > start))];
    if (!span || (reverse ? span.start >= end : span.start > start)) return undefined;
    const [from, to] = [indexIn(span, start), indexIn(span, end)];
    if (to - from < limit && (span.start > start || span.end < end)) return undefined;
    span.isUsed = true;
    const rows = reverse
      ? span.rows.slice(Math.max(from, to - limit), to).reverse()
      : span.rows.slice(from, Math.min(to, from + limit));
    return rows.map(({ key, value, revision }) => ({ key: bytesOf(key), value: bytesOf(value), revision }));
  }

  /** Takes the result of a read. It replaces what was known of that range. */
  learn(request: ReadRequest, entries: readonly Entry[]): void {
    const range = rangeOf(request);
    const rows = entries.map(({ key, value, revision }) => ({
      key: textOf(key),
      value: textOf(value),
      revision,
    }));
    // A result that has reached its limit says nothing about the keys beyond its last.
    const last = rows.length === range.limit ? rows.at(-1)?.key : undefined;
    const start = last !== undefined && range.reverse ? last : range.start;
    const end = last !== undefined && !range.reverse ? `${last}\0` : range.end;
    if (start >= end) return;
    const from = firstWhere(this.spans, (one) => one.end >= start);
    const to = firstWhere(this.spans, (one) => one.start > end);
    const before = from < to ? this.spans[from] : undefined;
    const after = from < to ? this.spans[to - 1] : undefined;
    this.replace(from, to, {
      start: before && before.start < start ? before.start : start,
      end: after && after.end > end ? after.end : end,
      rows: [
        ...(before?.rows.slice(0, indexIn(before, start)) ?? []),
        ...(range.reverse ? rows.reverse() : rows),
        ...(after?.rows.slice(indexIn(after, end)) ?? []),
      ],
      isUsed: true,
    });
    this.evict();
  }

  apply({ revision, changes }: ChangeBatch): void {
    for (const change of changes) {
      const key = textOf(change.key);
      const at = firstWhere(this.spans, (one) => one.end > key);
      const span = this.spans[at];
      if (!span || span.start > key) continue;
      const index = indexIn(span, key);
      const added = change.type === 'put' ? [{ key, value: textOf(change.value), revision }] : [];
      const removed = span.rows.splice(index, span.rows[index]?.key === key ? 1 : 0, ...added);
      this.bytes += sizeOfRows(added) - sizeOfRows(removed);
      if (span.rows.length > maxRows) this.replace(at, at + 1);
    }
    this.evict();
  }

  clear(): void {
    this.spans = [];
    this.bytes = 0;
  }

  private replace(from: number, to: number, span?: Span): void {
    const added = span && span.rows.length <= maxRows ? [span] : [];
    this.bytes += sizeOfSpans(added) - sizeOfSpans(this.spans.splice(from, to - from, ...added));
  }

  /** Keeps the spans that were read since the last eviction, as far as they fit into half of the capacity. */
  private evict(): void {
    if (this.bytes <= this.capacity) return;
    const used = this.spans.filter(({ isUsed }) => isUsed);
    this.clear();
    for (const span of used) {
      const bytes = this.bytes + sizeOfSpans([span]);
      if (bytes > this.capacity / 2) continue;
      span.isUsed = false;
      this.spans.push(span);
      this.bytes = bytes;
    }
  }
}

function rangeOf(request: ReadRequest): { start: string; end: string; limit: number; reverse: boolean } {
  if ('key' in request) {
    const start = textOf(request.key);
    return { start, end: `${start}\0`, limit: 1, reverse: false };
  }
  const { limit = limits.readEntries, reverse = false } = request;
  return { start: textOf(request.start), end: textOf(request.end), limit, reverse };
}

/** Where the key is, or would be. */
function indexIn({ rows }: Span, key: string): number {
  return firstWhere(rows, (row) => row.key >= key);
}

function sizeOfRows(rows: readonly Row[]): number {
  return rows.reduce((sum, { key, value }) => sum + overhead + key.length + value.length, 0);
}

function sizeOfSpans(spans: readonly Span[]): number {
  return spans.reduce(
    (sum, { start, end, rows }) => sum + overhead + start.length + end.length + sizeOfRows(rows),
    0,
  );
}

function textOf(bytes: Uint8Array): string {
  return asBuffer(bytes).toString('latin1');
}

function bytesOf(text: string): Buffer {
  return Buffer.from(text, 'latin1');
}
