import { isDeepStrictEqual } from 'node:util';
import type { Core } from '../../../chat/chat-host.js';
import { yieldToEventLoop } from '../../../chat/concurrency/yield-to-event-loop.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import type { AuditEntry, Page, PageRequest } from '../../../chat/context/types.js';
import { Pagination } from '../../../chat/pagination/pagination.js';
import { foldUsername } from '../../../chat/people/username.js';
import { staffReader } from '../../../chat/service/staff-reader.js';
import { tables } from '../../../chat/tables/tables.js';
import { resetLife, type LogRecord } from '../../../chat/tables/service-tables.js';
import { defaultSettings } from '../../../chat/service/service-settings.js';
import type { Actor } from '../../../chat/service/staff.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { deleteRows } from '../../../chat/store-access/transaction.js';
import { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import { day } from '../../../platform/time/durations.js';

/** Log entries per read, and the maximum to examine for one page. */
const together = 500;
const scanLimit = 10_000;
/** Maximum number of sign-ins to keep, so that strangers can't fill the store. */
const maxSignIns = 200_000;
/** Milliseconds between searches for expired entries. */
const interval = 3_600_000;

export type AuditQuery = PageRequest & {
  /** Only entries in which this person acted or was affected; '': all entries. */
  readonly username: string;
  /** Leaves out sign-ins. */
  readonly actsOnly: boolean;
};

/**
 * Shows the audit log and deletes expired entries. Only ServiceStore adds entries, and nobody can change
 * them.
 */
export class AuditLog {
  readonly pruning: SingletonJob;

  constructor(private readonly parts: Pick<Core, 'context' | 'isMyTurn' | 'settings'>) {
    const { logger } = parts.context;
    this.pruning = new SingletonJob(parts, {
      name: 'audit_log_pruning',
      interval,
      fixedRate: true,
      run: async () => this.prune(),
      onError: (err) => logger.warn({ err }, 'could not delete old audit log entries'),
    });
  }

  /**
   * Newest first. A page can be shorter than requested, or empty, and still have a next one. Throws
   * ADMINISTRATORS_ONLY.
   */
  async list(actor: Actor, query: AuditQuery): Promise<Page<AuditEntry>> {
    const { store } = this.parts.context;
    const { username, actsOnly } = query;
    const folded = foldUsername(username);
    const pagination = new Pagination(['audit log', folded, actsOnly ? 1 : 0], query, ['number']);
    const logs = actsOnly ? [tables.log] : [tables.log, tables.signInLog];
    const items: AuditEntry[] = [];
    let before =
      pagination.position?.[0] ?? ((await readRow(store, tables.logHead.at()))?.record.last ?? 0) + 1;
    for (let scanned = 0; scanned < scanLimit; scanned += together) {
      const from = Math.max(1, before - together);
      const ranges = logs.map((table) => table.between([from], [before]));
      const rows = await read(staffReader(store, actor), ranges);
      const found = rows.flat().map(({ parts: [number], record }) => ({ number, record }));
      for (const { number, record } of found.sort((a, b) => b.number - a.number)) {
        if (folded !== '' && !concerns(record, folded)) continue;
        if (items.length === pagination.size) {
          return { items, nextPageToken: pagination.tokenAt([items.at(-1)?.number ?? 1]) };
        }
        items.push(view(number, record));
      }
      before = from;
      if (from === 1) return { items, nextPageToken: '' };
      await yieldToEventLoop();
    }
    return { items, nextPageToken: pagination.tokenAt([before]) };
  }

  /** Deletes entries older than the settings permit, and the oldest sign-ins beyond the maximum. */
  async prune(): Promise<void> {
    const { store } = this.parts.context;
    const settings = await readRow(store, tables.settings.at());
    const kept = (settings?.record ?? defaultSettings).logDays * day;
    // Sign-up would close without this entry.
    const opening = await this.parts.settings.openingEntry(settings);
    for (const table of [tables.log, tables.signInLog]) {
      // Only the log knows who has made a link for a password that still works.
      const oldest =
        confirmedTime(this.parts.context) - (table === tables.log ? Math.max(kept, resetLife.first) : kept);
      const range = table.range();
      let surplus = table === tables.log ? 0 : (await store.count(range)) - maxSignIns;
      while (!this.pruning.closed) {
        const [rows] = await read(store, [range.first(200)]);
        const over = rows.filter(
          ({ record }, i) => i < surplus || (record.time < oldest && !isDeepStrictEqual(record, opening)),
        );
        if (over.length === 0) break;
        await deleteRows(store, over);
        surplus -= over.length;
        await yieldToEventLoop();
      }
    }
  }
}

function concerns({ actor, subject }: LogRecord, folded: string): boolean {
  return foldUsername(actor) === folded || foldUsername(subject) === folded;
}

function view(number: number, record: LogRecord): AuditEntry {
  const { time, by, actor, address, action, subject, before, after, count } = record;
  return { number, time, by, actor, address, action, subject, before, after, count };
}
