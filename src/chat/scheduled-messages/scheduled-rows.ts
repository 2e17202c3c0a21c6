import type { Check, Store, Write } from '../../storage/kv/store.js';
import { records } from '../records/records.js';
import type { ProfileRecord } from '../records/records.js';
import { scheduledKeys } from '../records/scheduled-records.js';
import type { ScheduledRecord } from '../records/scheduled-records.js';
import { applied, storedRecord } from '../store-access/optimistic.js';
import { keys } from '../store-keys/keys.js';

/** One scheduled message and what its commits check, from one snapshot. */
export class ScheduledRows {
  private constructor(
    private readonly store: Store,
    private readonly accountId: string,
    private readonly id: string,
    readonly profile: ProfileRecord | undefined,
    /** Undefined if there is no such message. */
    readonly record: ScheduledRecord | undefined,
    /** Number of the account's scheduled messages. */
    readonly count: number,
    /** A restore has brought the message back after its time. The lost history may have sent, changed or cancelled it. */
    readonly isInDoubt: boolean,
    private readonly checks: readonly Check[],
  ) {}

  /** `startTime`: when this node began to serve, which can be long after a restore has ended. */
  static async read(store: Store, accountId: string, id: string, startTime = 0): Promise<ScheduledRows> {
    const wanted = [
      keys.profile(accountId),
      scheduledKeys.message(accountId, id),
      scheduledKeys.count(accountId),
    ];
    const { results } = await store.read(
      [...wanted, keys.rewind(), keys.reopening()].map((key) => ({ key })),
    );
    const [profile, message, count, rewound, reopening] = results.map((entries) => entries[0]);
    const stored = storedRecord(message, records.scheduled);
    const rewind = storedRecord(rewound, records.rewind);
    // By revision, so that the author's later decision counts even if the restoring machine's clock was ahead.
    const isRestored = stored !== undefined && rewind !== undefined && stored.revision < rewind.revision;
    return new ScheduledRows(
      ...([store, accountId, id] as const),
      storedRecord(profile, records.profile)?.record,
      stored?.record,
      storedRecord(count, records.scheduling)?.record.count ?? 0,
      isRestored && stored.record.sendTime <= Math.max(rewind.record.reopenedAt, reopening ? startTime : 0),
      wanted.map((key, i) => ({ key, revision: results[i]?.[0]?.revision ?? null })),
    );
  }

  /** Replaces the message, or removes it. Returns undefined if anything has changed since it was read. */
  async commit(record: ScheduledRecord | undefined): Promise<true | undefined> {
    const { accountId, id, checks } = this;
    const key = scheduledKeys.message(accountId, id);
    const count = this.count + Number(record !== undefined) - Number(this.record !== undefined);
    const writes: Write[] = [
      record
        ? { type: 'put', key, value: records.scheduled.encode(record), erase: true }
        : { type: 'delete', key },
      { type: 'put', key: scheduledKeys.count(accountId), value: records.scheduling.encode({ count }) },
    ];
    // Cancelling and giving up must work on a full disk too.
    const reserve = record === undefined || record.state === 'refused';
    return applied(await this.store.commit({ reserve, checks, writes }));
  }
}
