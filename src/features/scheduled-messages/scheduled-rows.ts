import type { Check, Store, Write } from '../../storage/kv/store.js';
import type { ProfileRecord } from '../../chat/tables/tables.js';
import { tables } from '../../chat/tables/tables.js';
import type { ScheduledRecord } from './tables.js';
import { applied, storedRecord } from '../../chat/store-access/optimistic.js';
import { scheduledTables } from './tables.js';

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
      tables.profile.key(accountId),
      scheduledTables.message.key(accountId, id),
      scheduledTables.head.key(accountId),
    ];
    const { results } = await store.read(
      [...wanted, tables.rewind.key(), scheduledTables.reopening.key()].map((key) => ({ key })),
    );
    const [profile, message, count, rewound, reopening] = results.map((entries) => entries[0]);
    const stored = storedRecord(message, scheduledTables.message);
    const rewind = storedRecord(rewound, tables.rewind);
    // By revision, so that the author's later decision counts even if the restoring machine's clock was ahead.
    const isRestored = stored !== undefined && rewind !== undefined && stored.revision < rewind.revision;
    return new ScheduledRows(
      ...([store, accountId, id] as const),
      storedRecord(profile, tables.profile)?.record,
      stored?.record,
      storedRecord(count, scheduledTables.head)?.record.count ?? 0,
      isRestored && stored.record.sendTime <= Math.max(rewind.record.reopenedAt, reopening ? startTime : 0),
      wanted.map((key, i) => ({ key, revision: results[i]?.[0]?.revision ?? null })),
    );
  }

  /** Replaces the message, or removes it. Returns undefined if anything has changed since it was read. */
  async commit(record: ScheduledRecord | undefined): Promise<true | undefined> {
    const { accountId, id, checks } = this;
    const key = scheduledTables.message.key(accountId, id);
    const count = this.count + Number(record !== undefined) - Number(this.record !== undefined);
    const writes: Write[] = [
      record
        ? { type: 'put', key, value: scheduledTables.message.encode(record), erase: true }
        : { type: 'delete', key },
      {
        type: 'put',
        key: scheduledTables.head.key(accountId),
        value: scheduledTables.head.encode({ count }),
      },
    ];
    // Cancelling and giving up must work on a full disk too.
    const reserve = record === undefined || record.state === 'refused';
    return applied(await this.store.commit({ reserve, checks, writes }));
  }
}
