import type { Store } from '../../storage/kv/store.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import type { Time } from '../context/types.js';
import { read } from '../store-access/read-rows.js';
import type { LogRecord } from '../tables/service-tables.js';
import { tables } from '../tables/tables.js';

/** The entries of the audit log since a time, newest first, without sign-ins. */
export async function* recentAuditEntries(
  store: Pick<Store, 'read'>,
  since: Time,
): AsyncGenerator<LogRecord> {
  for (let range = tables.log.range(); ;) {
    const [rows] = await read(store, [range.last(500)]);
    for (const { record } of rows) {
      if (record.time < since) return;
      yield record;
    }
    const oldest = rows.at(-1);
    if (!oldest) return;
    range = tables.log.between([], oldest.parts);
    await yieldToEventLoop();
  }
}
