import type { Store } from '../../storage/kv/store.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import type { Time } from '../context/types.js';
import type { LogRecord } from '../tables/service-tables.js';
import { serviceTables } from '../tables/service-tables.js';

/** The entries of the audit log since a time, newest first, without sign-ins. */
export async function* recentAuditEntries(
  store: Pick<Store, 'read'>,
  since: Time,
): AsyncGenerator<LogRecord> {
  const { start, end: last } = serviceTables.log.range();
  for (let end = last; ;) {
    const [entries = []] = (await store.read([{ start, end, reverse: true, limit: 500 }])).results;
    for (const { value } of entries) {
      const record = serviceTables.log.decode(value);
      if (record.time < since) return;
      yield record;
    }
    const oldest = entries.at(-1);
    if (!oldest) return;
    end = oldest.key;
    await yieldToEventLoop();
  }
}
