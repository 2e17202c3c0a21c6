import type { Time } from '../../../chat/context/types.js';
import type { Access } from '../../../chat/membership/access.js';
import { read } from '../../../chat/store-access/read-rows.js';
import type { HistoryRecord } from '../../../chat/tables/alert-tables.js';
import { isReadable, readableUpTo } from '../../../chat/tables/readable-ranges.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import { alertLimits } from '../../../model/content/alert-limits.js';
import type { AlertStatistics } from '../../../model/alerts.js';
import { limits } from '../../../storage/kv/limits.js';
import type { Store } from '../../../storage/kv/store.js';

/** Rows that are read of each conversation at first. Each further read doubles that. */
const firstBatch = 32;
/** Rows of one conversation that a reader who has left and rejoined may skip. Older ones are not listed. */
const maxSkipped = 20_000;

export type PastAlert = HistoryRecord & {
  readonly conversationId: string;
  readonly seq: number;
  readonly createTime: Time;
};
export type HistoryPosition = readonly [createTime: Time, conversationId: string, seq: number];

/** One conversation's readable rows, newest first. */
class Cursor {
  /** The newest one is last. */
  rows: PastAlert[] = [];
  isDone = false;
  private batch = firstBatch;
  private skipped = 0;

  /** `end`: the key's parts of the first row that is too new. */
  constructor(
    private readonly access: Access,
    private readonly since: Time,
    private end: readonly [Time, number],
  ) {
    this.isDone = end[0] < since;
  }

  get next(): ReturnType<typeof tables.alertHistory.between> {
    const { id } = this.access;
    return tables.alertHistory.between([id, this.since], [id, ...this.end]).last(this.batch);
  }

  take(found: readonly RowOf<typeof tables.alertHistory>[]): void {
    const { readable } = this.access;
    const [, time = 0, lastSeq = 0] = found.at(-1)?.parts ?? [];
    this.rows = found
      .map(({ parts: [conversationId, createTime, seq], record }) => ({
        conversationId,
        createTime,
        seq,
        ...record,
      }))
      .filter(({ seq }) => isReadable(readable, seq))
      .reverse();
    this.skipped += found.length - this.rows.length;
    this.isDone =
      found.length < this.batch || readableUpTo(readable, lastSeq) === 0 || this.skipped > maxSkipped;
    this.end = [time, lastSeq];
    this.batch = Math.min(2 * this.batch, limits.readEntries);
  }
}

/** Merges the newest `count` alerts of a period that come after `position`. The work doesn't grow with older alerts. */
export async function readHistory(
  store: Store,
  conversations: readonly Access[],
  period: { readonly since: Time; readonly until: Time; readonly position: HistoryPosition | undefined },
  count: number,
  /** Leaves out some of the alerts. */
  filter?: (some: readonly PastAlert[]) => Promise<readonly PastAlert[]>,
): Promise<readonly PastAlert[]> {
  const { since, until, position } = period;
  const endIn = (id: string): readonly [Time, number] => {
    if (!position || position[0] >= until) return [until, 0];
    const [time, lastId, seq] = position;
    return [time, id === lastId ? seq : id < lastId ? Number.MAX_SAFE_INTEGER : 0];
  };
  // Among alerts of the same time, the conversation with the greater id comes first.
  let cursors = conversations
    .toSorted((a, b) => (a.id < b.id ? 1 : -1))
    .map((access) => new Cursor(access, since, endIn(access.id)));
  const timeOf = ({ rows }: Cursor): Time => rows.at(-1)?.createTime ?? 0;
  const found: PastAlert[] = [];
  while (found.length < count) {
    cursors = cursors.filter(({ rows, isDone }) => rows.length > 0 || !isDone);
    if (cursors.length === 0) break;
    const empty = cursors.filter(({ rows }) => rows.length === 0);
    if (empty.length > 0) {
      const results = await read(
        store,
        empty.map(({ next }) => next),
      );
      for (const [i, cursor] of empty.entries()) cursor.take(results[i] ?? []);
      const kept = filter && new Set(await filter(empty.flatMap(({ rows }) => rows)));
      if (kept) for (const cursor of empty) cursor.rows = cursor.rows.filter((row) => kept.has(row));
    } else found.push(...cursors.reduce((a, b) => (timeOf(b) > timeOf(a) ? b : a)).rows.splice(-1));
  }
  return found;
}

/** Undefined if it hasn't happened. The clocks of two nodes can differ. */
export function secondsUntil(time: Time, createTime: Time): number | undefined {
  return time === 0 ? undefined : Math.max(0, Math.round((time - createTime) / 1_000));
}

export function statisticsOf(all: readonly PastAlert[]): AlertStatistics {
  const alerts = all.slice(0, alertLimits.maxCounted);
  const toAcknowledge = alerts.flatMap((one) => secondsUntil(one.acknowledgeTime, one.createTime) ?? []);
  const toResolve = alerts.flatMap((one) => secondsUntil(one.resolveTime, one.createTime) ?? []);
  return {
    count: alerts.length,
    acknowledgedCount: toAcknowledge.length,
    resolvedCount: toResolve.length,
    ...(toAcknowledge.length > 0 && { medianSecondsToAcknowledge: median(toAcknowledge) }),
    ...(toResolve.length > 0 && { medianSecondsToResolve: median(toResolve) }),
    truncated: all.length > alerts.length,
  };
}

function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return Math.round(((sorted[Math.floor(middle)] ?? 0) + (sorted[Math.ceil(middle)] ?? 0)) / 2);
}
