import {
  isContactKind,
  type AttemptLabel,
  type DeliveryMethod,
  type DeliveryResult,
} from '../../model/content/urgent-timeline.js';
import type { KeyPart } from '../../storage/kv/key-codec.js';
import type { Store } from '../../storage/kv/store.js';
import type { Time } from '../context/types.js';
import { timelinePosition, type TimelinePosition, type TimelineRecord } from '../tables/timeline-records.js';
import { optimistically } from '../store-access/optimistic.js';
import { readRow, readRows } from '../store-access/read-rows.js';
import { tryTransact } from '../store-access/transaction.js';
import type { RowRef, Table } from '../tables/table.js';

const rowsPerCommit = 400;

/**
 * The log is the rows of `table` that begin with `prefix`. `guard`: a row of the same partition that is deleted with the log,
 * or before it. Without it nothing is written.
 */
export type LogPlace<Prefix extends KeyPart[]> = {
  readonly table: Table<[...Prefix, ...TimelinePosition], TimelineRecord>;
  readonly prefix: Prefix;
  readonly guard: RowRef<KeyPart[], unknown>;
};

export type LoggedDelivery = AttemptLabel & {
  readonly time: Time;
  /** For a result that was reported later: when the page was sent. Each send counts once. */
  readonly sendTime?: Time;
  readonly recipient: TimelineRecord['recipient'];
  readonly method: DeliveryMethod;
  readonly result: DeliveryResult;
};

/** Records deliveries, with one row for each recipient, method and result. */
export class DeliveryLog {
  /** The last write to each log. The next one must see its rows to fold into them. */
  private readonly writing = new Map<string, Promise<void>>();

  constructor(private readonly store: Store) {}

  /** Idempotent: an attempt counts once, however often it is tried. */
  async add<Prefix extends KeyPart[]>(
    place: LogPlace<Prefix>,
    deliveries: readonly LoggedDelivery[],
  ): Promise<void> {
    if (deliveries.length === 0) return;
    const name = place.prefix.join(' ');
    const write = async (): Promise<void> => {
      await optimistically(async () => this.write(place, deliveries));
    };
    const done = (this.writing.get(name) ?? Promise.resolve()).then(write, write);
    this.writing.set(name, done);
    try {
      await done;
    } finally {
      if (this.writing.get(name) === done) this.writing.delete(name);
    }
  }

  /** Undefined if the guard has changed. */
  private async write<Prefix extends KeyPart[]>(
    { table, prefix, guard }: LogPlace<Prefix>,
    deliveries: readonly LoggedDelivery[],
  ): Promise<true | undefined> {
    const guarding = await readRow(this.store, guard);
    if (!guarding) return true;
    const stored = await readRows(this.store, table.startingWith(...prefix));
    const known = new Map(stored.map(({ record }) => [foldName(record), record]));
    const records = deliveries.flatMap((one) => {
      const first = known.get(foldName(one)) ?? {
        ...one,
        event: null,
        count: 0,
        lastAttempt: 0,
        lastTime: 0,
      };
      // A call can be repeated within one attempt.
      const isKnown = isContactKind(one.method)
        ? first.count > 0 && first.lastTime >= (one.sendTime ?? one.time)
        : first.lastAttempt >= one.attempt;
      if (isKnown) return [];
      return { ...first, count: first.count + 1, lastAttempt: one.attempt, lastTime: one.time };
    });
    // Two nodes can hear of one result at once. Both rewrite the row of its send, so that only one adds a row.
    const added = records.find(({ count, method }) => count === 1 && method && isContactKind(method));
    const sendRow =
      added &&
      stored.find(({ record }) => record.recipient === added.recipient && record.method === added.method);
    for (let at = 0; at < records.length; at += rowsPerCommit) {
      const { ok } = await tryTransact(this.store, (tx) => {
        tx.check(guard, guarding);
        if (sendRow) tx.replace(sendRow, sendRow.record);
        for (const record of records.slice(at, at + rowsPerCommit))
          tx.put(table.at(...prefix, ...timelinePosition(record)), record);
        tx.useReserve();
      });
      if (!ok) return undefined;
    }
    return true;
  }
}

/** Each step calls its hook once, and has a row of its own for that. */
function foldName(row: Pick<TimelineRecord, 'recipient' | 'method' | 'result' | 'step'>): string {
  return [row.recipient, row.method, row.result, row.method === 'hook' ? row.step : 0].join(' ');
}
