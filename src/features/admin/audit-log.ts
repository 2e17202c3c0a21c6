import { Job } from '../../platform/jobs/job.js';
import { decodeKey } from '../../storage/kv/key-codec.js';
import { yieldToEventLoop } from '../../chat/concurrency/yield-to-event-loop.js';
import type { ChatContext } from '../../chat/context/chat-context.js';
import { confirmedTime } from '../../chat/context/confirmed-time.js';
import type { AuditEntry, Page, PageRequest } from '../../chat/context/types.js';
import { Paging } from '../../chat/paging/paging.js';
import { foldUsername } from '../../chat/people/username.js';
import { tables } from '../../chat/tables/tables.js';
import { resetLife, serviceTables } from '../../chat/tables/service-tables.js';
import type { LogRecord } from '../../chat/tables/service-tables.js';
import { decodeSettings } from '../../chat/service/service-settings.js';
import { Staff } from '../../chat/service/staff.js';
import type { Actor } from '../../chat/service/staff.js';

/** Log entries per read, and the maximum to examine for one page. */
const together = 500;
const scanLimit = 10_000;
const day = 86_400_000;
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
  private readonly job: Job;

  constructor(
    private readonly context: ChatContext,
    /** Whether this node deletes expired entries. */
    isMyTurn: () => boolean,
  ) {
    this.job = new Job({
      name: 'audit_log_pruning',
      observer: context.jobObserver,
      interval,
      fixedRate: true,
      run: async () => (isMyTurn() ? this.prune() : 'skipped'),
      onError: (err) => context.logger.warn({ err }, 'old entries of the audit log cannot be deleted now'),
    });
  }

  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  /**
   * Newest first. A page can be shorter than requested, or empty, and still have a next one. Throws
   * ADMINISTRATORS_ONLY.
   */
  async list(actor: Actor, query: AuditQuery): Promise<Page<AuditEntry>> {
    const { store } = this.context;
    const { username, actsOnly } = query;
    const folded = foldUsername(username);
    const paging = new Paging(['audit log', folded, actsOnly ? 1 : 0], query, ['number']);
    const parts = actsOnly ? [tables.log] : [tables.log, tables.signInLog];
    const items: AuditEntry[] = [];
    const about = [{ key: tables.staff.key() }, { key: tables.logHead.key() }];
    let before = paging.position?.[0];
    for (let scanned = 0; scanned < scanLimit; scanned += together) {
      if (before === undefined) {
        const head = (await store.read(about)).results[1]?.[0];
        before = (head ? serviceTables.logHead.decode(head.value).last : 0) + 1;
      }
      const from = Math.max(1, before - together);
      const ranges = parts.map((part) => part.between([from], [before ?? 1]));
      const { results } = await store.read([...about, ...ranges]);
      Staff.from(results[0]?.[0]).requireAdministrator(actor);
      const found = results
        .slice(2)
        .flat()
        .map(({ key, value }) => {
          return { number: Number(decodeKey(key).at(-1)), record: serviceTables.log.decode(value) };
        });
      for (const { number, record } of found.sort((a, b) => b.number - a.number)) {
        if (folded !== '' && !concerns(record, folded)) continue;
        if (items.length === paging.size) {
          return { items, nextPageToken: paging.tokenAt([items.at(-1)?.number ?? 1]) };
        }
        items.push(view(number, record));
      }
      before = from;
      if (from === 1) return { items, nextPageToken: '' };
      await yieldToEventLoop();
    }
    return { items, nextPageToken: paging.tokenAt([before ?? 1]) };
  }

  /** Deletes entries older than the settings permit, and the oldest sign-ins beyond the maximum. */
  async prune(): Promise<void> {
    const { store } = this.context;
    const { results } = await store.read([{ key: tables.settings.key() }]);
    const kept = decodeSettings(results[0]?.[0]).logDays * day;
    for (const part of [tables.log, tables.signInLog]) {
      // Only the log knows who has made a link for a password that still works.
      const oldest =
        confirmedTime(this.context) - (part === tables.log ? Math.max(kept, resetLife.first) : kept);
      const range = part.range();
      let surplus = part === tables.log ? 0 : (await store.count(range)) - maxSignIns;
      while (!this.job.closed) {
        const [entries = []] = (await store.read([{ ...range, limit: 200 }])).results;
        const over = entries.filter(
          ({ value }, i) => i < surplus || serviceTables.log.decode(value).time < oldest,
        );
        if (over.length === 0) break;
        const writes = over.map(({ key }) => ({ type: 'delete' as const, key }));
        await store.commit({ reserve: true, checks: [], writes });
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
