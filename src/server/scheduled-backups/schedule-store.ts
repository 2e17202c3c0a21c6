import { optimistically, storedRecord } from '../../chat/store-access/optimistic.js';
import type { Revision, Store } from '../../storage/kv/store.js';
import { emptyRecord, scheduleKey, scheduleRecord } from './schedule-record.js';
import type { ScheduleRecord } from './schedule-record.js';

export type ScheduleState = { readonly record: ScheduleRecord; readonly revision: Revision | null };

/** Reads and writes the shared record. Throws StoreError. */
export class ScheduleStore {
  /** As last read or written. */
  cached: ScheduleRecord | undefined;
  private revision: Revision = 0;

  constructor(private readonly store: Store) {}

  /** Reads this node's copy, which may be behind. `replace` notices that. */
  async read(signal: AbortSignal): Promise<ScheduleState> {
    const { results } = await this.store.read([{ key: scheduleKey }], { atLeast: this.revision, signal });
    const state = storedRecord(results[0]?.[0], scheduleRecord) ?? { record: emptyRecord, revision: null };
    this.cached = state.record;
    return state;
  }

  /** Returns false if the record has changed since. Uses the reserve, because a full store needs backups too. */
  async replace(old: ScheduleState, fields: Partial<ScheduleRecord>, signal: AbortSignal): Promise<boolean> {
    const record = { ...old.record, ...fields };
    const result = await this.store.commit(
      {
        checks: [{ key: scheduleKey, revision: old.revision }],
        writes: [{ type: 'put', key: scheduleKey, value: scheduleRecord.encode(record) }],
        reserve: true,
      },
      { signal },
    );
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
