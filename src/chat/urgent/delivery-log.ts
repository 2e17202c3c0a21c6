import type { AttemptLabel, DeliveryMethod, DeliveryResult } from '../../model/content/urgent-timeline.js';
import { encodeKey, rangeOf } from '../../storage/kv/key-codec.js';
import type { KeyPart } from '../../storage/kv/key-codec.js';
import type { Key, Store, Write } from '../../storage/kv/store.js';
import type { Time } from '../context/types.js';
import { tables } from '../tables/tables.js';
import { timelinePosition } from '../tables/timeline-records.js';
import type { TimelineRecord } from '../tables/timeline-records.js';
import { applied, optimistically } from '../store-access/optimistic.js';
import { readRange } from '../store-access/read-all.js';

const rowsPerCommit = 400;

/** `guard`: a row of the same partition that is deleted with the log, or before it. Without it nothing is written. */
export type LogPlace = { readonly prefix: readonly KeyPart[]; readonly guard: Key };

export type LoggedDelivery = AttemptLabel & {
  readonly time: Time;
  readonly recipient: TimelineRecord['recipient'];
  readonly method: DeliveryMethod;
  readonly result: DeliveryResult;
};

/** Records deliveries, with one row for each recipient, method and result. Needs schema 7. */
export class DeliveryLog {
  /** The last write to each log. The next one must see its rows to fold into them. */
  private readonly writing = new Map<string, Promise<void>>();

  constructor(private readonly store: Store) {}

  /** Idempotent: an attempt counts once, however often it is tried. */
  async add(place: LogPlace, deliveries: readonly LoggedDelivery[]): Promise<void> {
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

  private async write({ prefix, guard }: LogPlace, deliveries: readonly LoggedDelivery[]) {
    const [[guarding] = []] = (await this.store.read([{ key: guard }])).results;
    if (!guarding) return true;
    const stored = await readRange(this.store, rangeOf(prefix));
    const known = new Map(
      stored.map(({ value }) => tables.timelineEntry.decode(value)).map((row) => [foldName(row), row]),
    );
    const writes = deliveries.flatMap((one): Write[] => {
      const first = known.get(foldName(one)) ?? { ...one, event: null, count: 0, lastAttempt: 0 };
      if (first.lastAttempt >= one.attempt) return [];
      const row = { ...first, count: first.count + 1, lastAttempt: one.attempt, lastTime: one.time };
      const key = encodeKey([...prefix, ...timelinePosition(row)]);
      return [{ type: 'put', key, value: tables.timelineEntry.encode(row) }];
    });
    const checks = [{ key: guard, revision: guarding.revision }];
    for (let at = 0; at < writes.length; at += rowsPerCommit) {
      const some = writes.slice(at, at + rowsPerCommit);
      if (!applied(await this.store.commit({ reserve: true, checks, writes: some }))) return undefined;
    }
    return true;
  }
}

/** Each step calls its hook once, and has a row of its own for that. */
function foldName(row: Pick<TimelineRecord, 'recipient' | 'method' | 'result' | 'step'>): string {
  return [row.recipient, row.method, row.result, row.method === 'hook' ? row.step : 0].join(' ');
}
