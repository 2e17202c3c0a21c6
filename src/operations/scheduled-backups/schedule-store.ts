import { optimistically } from '../../chat/store-access/optimistic.js';
import { readRow } from '../../chat/store-access/read-rows.js';
import { firstSchemaWith, hasSchema } from '../../chat/store-access/schema.js';
import { tryTransact, type Transaction } from '../../chat/store-access/transaction.js';
import type { Revision, Store } from '../../storage/kv/store.js';
import { emptyRecord, scheduleTable, type ScheduleRecord } from './schedule-record.js';

export type ScheduleState = { readonly record: ScheduleRecord; readonly revision: Revision | null };

/** Reads and writes the shared record. Throws StoreError. */
export class ScheduleStore {
  /** As last read or written. */
  cached: ScheduleRecord | undefined;
  private revision: Revision = 0;

  constructor(private readonly store: Store) {}

  /** Reads this node's copy, which may be behind. `replace` notices that. */
  async read(signal: AbortSignal): Promise<ScheduleState> {
    const row = await readRow(this.store, scheduleTable.at(), { atLeast: this.revision, signal });
    this.cached = row?.record ?? emptyRecord;
    return { record: this.cached, revision: row?.revision ?? null };
  }

  /** Returns false if the record has changed since. Uses the reserve, because a full store needs backups too. */
  async replace(old: ScheduleState, fields: Partial<ScheduleRecord>, signal: AbortSignal): Promise<boolean> {
    const record = { ...old.record, ...fields };
    const hasDisk = await hasSchema(this.store, firstSchemaWith.backupDisk, { signal });
    const stored = hasDisk ? record : { ...record, disk: undefined };
    const write = (tx: Transaction): void => {
      tx.check(scheduleTable.at(), old.revision === null ? undefined : { revision: old.revision });
      tx.put(scheduleTable.at(), stored);
      tx.useReserve();
    };
    const result = await tryTransact(this.store, write, { signal });
    this.revision = result.revision ?? (await this.store.read([], { signal })).revision;
    if (result.ok) this.cached = record;
    return result.ok;
  }

  /** Returns false, and changes nothing, if this node is not the holder. */
  async updateAs(
    holder: string,
    change: (record: ScheduleRecord) => Partial<ScheduleRecord>,
    signal: AbortSignal,
  ): Promise<boolean> {
    return optimistically(async () => {
      const state = await this.read(signal);
      if (state.record.holder !== holder) return false;
      return (await this.replace(state, change(state.record), signal)) ? true : undefined;
    });
  }
}
