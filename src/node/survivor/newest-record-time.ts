import { backupParts, kindOf, recordOf } from '../../data/backup/backup-kind.js';
import { MomentReader } from '../../data/store-io/moment-reader.js';
import { limits } from '../../storage/kv/limits.js';
import type { Moment } from '../../storage/kv/moment.js';

/** Fields that tell when something has happened, unlike those that tell when something is due. */
const fields = ['createTime', 'editTime', 'lastTime', 'saveTime'] as const;

/** A lower bound for the time of the last write: deletions, for example, leave no time. Undefined for an empty store. */
export async function newestRecordTime(moment: Moment, signal?: AbortSignal): Promise<number | undefined> {
  const reader = new MomentReader(moment, async () => Promise.resolve(), limits.readEntries);
  const now = Date.now();
  let newest = 0;
  for (const { range } of backupParts) {
    for await (const { entries } of reader.pages(range)) {
      signal?.throwIfAborted();
      for (const { key, value } of entries) {
        const kind = kindOf(key);
        const record: Partial<Record<(typeof fields)[number], number>> =
          (kind && recordOf(kind, key, value)) ?? {};
        // An import or a wrong clock can leave dates in the future.
        newest = Math.max(newest, ...fields.map((field) => record[field] ?? 0).filter((time) => time <= now));
      }
    }
  }
  return newest || undefined;
}
