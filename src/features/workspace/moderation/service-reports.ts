import type { Core } from '../../../chat/chat-host.js';
import type { Store } from '../../../storage/kv/store.js';
import { readGroupName } from '../admin/group-name.js';
import { yieldToEventLoop } from '../../../chat/concurrency/yield-to-event-loop.js';
import { checkConversationId } from '../../../chat/context/ids.js';
import type { Page, PageRequest, ServiceReport } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { Pagination } from '../../../chat/pagination/pagination.js';
import { staffReader } from '../../../chat/service/staff-reader.js';
import type { ServiceTransaction } from '../../../chat/service/service-transaction.js';
import type { Actor } from '../../../chat/service/staff.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import { readAuthors } from './message-authors.js';
import { isThere, readReported, readReporters, showReported, type Reported } from './reported-messages.js';
import { moderationTables, type ServiceReportRecord, type ServiceReportedRecord } from './tables.js';

/** Maximum number of messages with open reports. */
const mostMessages = 500;
/** Maximum number of these that one account was the first to report. */
const mostByOne = 25;
/** Maximum number of reports per message. */
const mostOfOne = 20;
/** Number of messages per read. */
const together = 100;

const nothing: ServiceReportedRecord = { numbers: [], conversationIds: [], seqs: [], firstIds: [] };

/**
 * Manages reports to the service's administrators, from all conversations. They are separate from the reports
 * to a group's moderators, so a moderator can't dismiss them here. Deleting a message can't remove its
 * reports, because they are in another partition. So reports of deleted messages are filtered out when
 * reading, and removed later.
 */
export class ServiceReports {
  readonly pruning: SingletonJob;

  constructor(private readonly parts: Pick<Core, 'context' | 'service' | 'people' | 'timing' | 'isMyTurn'>) {
    const { logger } = parts.context;
    this.pruning = new SingletonJob(parts, {
      name: 'report_pruning',
      interval: parts.timing.sweep,
      fixedRate: true,
      run: async () => this.prune(),
      onError: (err) => logger.warn({ err }, 'reports of deleted messages could not be removed yet'),
    });
  }

  /** A second report by the same account changes nothing. Throws REPORTS_TOO_MANY. */
  async add(
    accountId: string,
    { conversationId, seq, reason }: Reported & { readonly reason: string },
  ): Promise<void> {
    const place = moderationTables.report.at(conversationId, seq);
    await this.parts.service.change({
      reads: [place, moderationTables.list.at()],
      apply: (tx, [reports, list]) => {
        const { reporterIds = [], reasons = [], times = [] } = reports?.record ?? {};
        // Ignore a second report by the same account, and any beyond the maximum.
        if (reporterIds.includes(accountId) || reporterIds.length >= mostOfOne) return;
        if (!reports) {
          const { numbers, conversationIds, seqs, firstIds } = list?.record ?? nothing;
          const own = firstIds.filter((id) => id === accountId).length;
          if (numbers.length >= mostMessages || own >= mostByOne) throw new ChatError('REPORTS_TOO_MANY');
          tx.put(moderationTables.list.at(), {
            numbers: [...numbers, (numbers.at(-1) ?? 0) + 1],
            conversationIds: [...conversationIds, conversationId],
            seqs: [...seqs, seq],
            firstIds: [...firstIds, accountId],
          });
        }
        tx.put(place, {
          reporterIds: [...reporterIds, accountId],
          reasons: [...reasons, reason],
          times: [...times, tx.now],
        });
      },
    });
  }

  /** Most recently reported first. Throws ADMINISTRATORS_ONLY. */
  async list(actor: Actor, request: PageRequest): Promise<Page<ServiceReport>> {
    const pagination = new Pagination(['service reports'], request, ['number']);
    const store = staffReader(this.parts.context.store, actor);
    const before = pagination.position?.[0] ?? Infinity;
    const open = (await readOpen(store)).filter(({ number }) => number < before).reverse();
    const page = pagination.begin<{ readonly number: number; readonly report: ServiceReport }>();
    const width = Math.min(together, pagination.size + 1);
    for (let at = 0; at < open.length && !page.isFull; at += width) {
      const part = open.slice(at, at + width);
      const found = (await readReported(store, this.parts.people, part)).flatMap((stored, i) =>
        isThere(stored) ? [{ number: part[i]?.number ?? 0, stored }] : [],
      );
      await page.fill(found, async (some) => {
        const reports = await showReported(
          store,
          some.map(({ stored }) => stored),
        );
        return reports.map((report, i) => ({ number: some[i]?.number ?? 0, report }));
      });
    }
    const { items, nextPageToken } = pagination.finish(page, ({ number }) => [number]);
    return { items: items.map(({ report }) => report), nextPageToken };
  }

  /** Number of messages that `list` would return, at most 100. Checks no permission. */
  async count(): Promise<number> {
    const { store } = this.parts.context;
    const open = await readOpen(store);
    let found = 0;
    // Usually, one read is enough: few of the messages are deleted.
    for (let at = 0; at < open.length && found < together; at += together) {
      const part = await readReported(store, this.parts.people, open.slice(at, at + together));
      found += part.filter(isThere).length;
    }
    return Math.min(found, together);
  }

  /**
   * Closes all reports of a message, without deleting it. Does nothing if there are none. Throws
   * ADMINISTRATORS_ONLY.
   */
  async dismiss(actor: Actor, reported: Reported): Promise<void> {
    const { conversationId, seq } = reported;
    checkConversationId(conversationId);
    const place = moderationTables.report.at(conversationId, seq);
    const store = staffReader(this.parts.context.store, actor);
    const [author] = await readAuthors(store, conversationId, [seq]);
    const { accountId: subjectId = '', username: subject = '' } = author ?? {};
    const after = await readGroupName(store, conversationId);
    await this.parts.service.change({
      reads: [place, moderationTables.list.at()],
      apply: (tx, [reports, list]) => {
        tx.staff.requireAdministrator(actor);
        if (!reports) return;
        end(tx, list?.record, [reported]);
        const before = `${conversationId} ${seq}`;
        tx.log(actor, { action: 'report.dismiss', subjectId, subject, before, after });
      },
    });
  }

  /**
   * Removes reports of deleted messages, and the names and reasons of reporters whose accounts were deleted.
   */
  async prune(): Promise<void> {
    const { store } = this.parts.context;
    const open = await readOpen(store);
    for (let at = 0; at < open.length && !this.pruning.closed; at += together) {
      const part = open.slice(at, at + together);
      const looked = await readReported(store, this.parts.people, part);
      const gone = part.filter((_, i) => looked[i] === 'gone');
      const found = looked.filter(isThere);
      const reporters = await readReporters(store, found);
      const hasLeft = (id: string) => id !== '' && !reporters.has(id);
      const left = found.filter(({ reports }) => reports.reporterIds.some(hasLeft));
      if (gone.length > 0 || left.length > 0) {
        const rows = left.map(({ conversationId, seq }) => moderationTables.report.at(conversationId, seq));
        await this.parts.service.change({
          reads: [moderationTables.list.at(), ...rows],
          apply: (tx, [list, ...current]) => {
            const who = new Set(left.flatMap(({ reports }) => reports.reporterIds.filter(hasLeft)));
            end(tx, list?.record, gone, who);
            for (const row of current) if (row) tx.put(row, withoutReporters(row.record, who));
          },
        });
      }
      await yieldToEventLoop();
    }
  }
}

async function readOpen(
  store: Pick<Store, 'read'>,
): Promise<readonly (Reported & { readonly number: number })[]> {
  const { numbers, conversationIds, seqs } =
    (await readRow(store, moderationTables.list.at()))?.record ?? nothing;
  return numbers.map((number, i) => ({
    number,
    conversationId: conversationIds[i] ?? '',
    seq: seqs[i] ?? 0,
  }));
}

/** Removes the reports of the messages in `over`. `left`: deleted accounts, whose ids are removed. */
function end(
  tx: ServiceTransaction,
  list: ServiceReportedRecord | undefined,
  over: readonly Reported[],
  left: ReadonlySet<string> = new Set(),
): void {
  const { numbers, conversationIds, seqs, firstIds } = list ?? nothing;
  const isKept = (_: unknown, i: number) =>
    !over.some((one) => one.conversationId === conversationIds[i] && one.seq === seqs[i]);
  tx.put(moderationTables.list.at(), {
    numbers: numbers.filter(isKept),
    conversationIds: conversationIds.filter(isKept),
    seqs: seqs.filter(isKept),
    firstIds: firstIds.filter(isKept).map((id) => (left.has(id) ? '' : id)),
  });
  for (const { conversationId, seq } of over) tx.delete(moderationTables.report.at(conversationId, seq));
}

/** Keeps the reports of deleted accounts, but removes their ids and reasons. */
function withoutReporters(
  { reporterIds, reasons, times }: ServiceReportRecord,
  left: ReadonlySet<string>,
): ServiceReportRecord {
  return {
    reporterIds: reporterIds.map((id) => (left.has(id) ? '' : id)),
    reasons: reasons.map((reason, i) => (left.has(reporterIds[i] ?? '') ? '' : reason)),
    times,
  };
}
