import { read } from '../../../chat/store-access/read-rows.js';
import { tryTransact, type Transaction } from '../../../chat/store-access/transaction.js';
import type { ProfileRecord } from '../../../chat/tables/account-tables.js';
import type { Store } from '../../../storage/kv/store.js';
import { tables } from '../../../chat/tables/tables.js';
import { scheduledTables, type ScheduledRecord } from './tables.js';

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
    private readonly checkUnchanged: (tx: Transaction) => void,
  ) {}

  /** `startTime`: when this node began to serve, which can be long after a restore has ended. */
  static async read(store: Store, accountId: string, id: string, startTime = 0): Promise<ScheduledRows> {
    const own = [
      tables.profile.at(accountId),
      scheduledTables.message.at(accountId, id),
      scheduledTables.head.at(accountId),
    ] as const;
    const [found, rewind, reopening] = await read(store, [
      own,
      tables.rewind.at(),
      scheduledTables.reopening.at(),
    ]);
    const [profile, message, head] = found;
    // By revision, so that the author's later decision counts even if the restoring machine's clock was ahead.
    const isRestored = message !== undefined && rewind !== undefined && message.revision < rewind.revision;
    return new ScheduledRows(
      ...([store, accountId, id] as const),
      profile?.record,
      message?.record,
      head?.record.count ?? 0,
      isRestored && message.record.sendTime <= Math.max(rewind.record.reopenedAt, reopening ? startTime : 0),
      (tx) => own.forEach((place, i) => tx.check(place, found[i])),
    );
  }

  /** Replaces the message, or removes it. False if anything has changed since it was read. */
  async write(record: ScheduledRecord | undefined): Promise<boolean> {
    const place = scheduledTables.message.at(this.accountId, this.id);
    const count = this.count + Number(record !== undefined) - Number(this.record !== undefined);
    const { ok } = await tryTransact(this.store, (tx) => {
      this.checkUnchanged(tx);
      if (record) tx.put(place, record, { erase: true });
      else tx.delete(place);
      tx.put(scheduledTables.head.at(this.accountId), { count });
      // Cancelling and giving up must work on a full disk too.
      if (!record || record.state === 'refused') tx.useReserve();
    });
    return ok;
  }
}
