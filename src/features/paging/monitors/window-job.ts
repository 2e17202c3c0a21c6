import type { Core } from '../../../chat/chat-host.js';
import { Semaphore } from '../../../chat/concurrency/semaphore.js';
import { confirmedTime } from '../../../chat/context/confirmed-time.js';
import type { Time } from '../../../chat/context/types.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { readRow, readIntactRows } from '../../../chat/store-access/read-rows.js';
import { deleteIfUnchanged } from '../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import type { Background } from '../../../chat/tasks/background.js';
import { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import type { ChangeBatch } from '../../../storage/kv/store.js';
import { alertTables, type WindowRecord } from '../alerts/tables.js';
import { coveredUntil, isActive } from '../alerts/window-cover.js';
import type { HeartbeatSender } from './heartbeat-sender.js';
import { isPassing } from '../alerts/is-passing.js';
import type { WindowSnoozes } from './window-snoozes.js';
import type { Alerts } from '../alerts/alerts.js';
import type { OwnerNotices } from '../alerts/owner-notices.js';

/** Milliseconds between runs, and between runs that fail. */
const interval = 1_000;
const retryDelay = 5_000;
/** Alerts that are paged at a time. */
const width = 20;

type Dependencies = Pick<Core, 'context' | 'isMyTurn'> & {
  readonly alerts: Alerts;
  readonly ownerNotices: OwnerNotices;
  readonly sender: HeartbeatSender;
  readonly snoozes: WindowSnoozes;
};

type WindowRow = RowOf<typeof window>;
type HeldRow = RowOf<typeof held>;

const { window, held, post } = alertTables;

/**
 * Quiets the pages that a maintenance window covers, and pages the held alerts that none covers anymore. It decides by the
 * stored rows alone, and reads them only after a change and when a window starts or ends.
 */
export class WindowJob implements Background {
  readonly ignoresMessages = true;
  private readonly job: SingletonJob;
  /** Nothing is due while the time is in this range. */
  private idle: { readonly from: Time; readonly until: Time } | undefined;
  private changes = 0;
  /** The channels that have a current window. */
  private covered = new Set<string>();

  constructor(private readonly parts: Dependencies) {
    this.job = new SingletonJob(parts, {
      name: 'maintenance_windows',
      interval: (failures) => (failures > 0 ? retryDelay : interval),
      run: async () => this.run(),
      onSkip: () => (this.idle = undefined),
      onError: (err, failures) => {
        if (failures === 1)
          parts.context.logger.warn({ err }, 'maintenance windows could not be applied yet');
      },
    });
  }

  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  /** Undefined: the feed has missed changes. */
  take(batch: ChangeBatch | undefined): void {
    const { escalation } = tables;
    const matters = ({ key }: ChangeBatch['changes'][number]): boolean =>
      window.has(key) ||
      held.has(key) ||
      (escalation.has(key) && this.covered.has(escalation.partsOf(key)[0]));
    if (batch && !batch.changes.some(matters)) return;
    this.idle = undefined;
    this.changes += 1;
  }

  /** Does all that is due, even if some of it fails. Returns when the next thing is due. */
  async advance(): Promise<Time> {
    const { context } = this.parts;
    const { store, prioritize = async (work) => work() } = context;
    // In this order: an alert's window is older than its row.
    const alerts = await readIntactRows(store, held.range());
    const rows = await readIntactRows(store, window.range());
    const now = context.now();
    if (alerts.length + rows.length > 0 && (await importUnfinished(store))) return now;
    const byChannel = new Map<string, WindowRow[]>();
    for (const row of rows.filter((one) => isReadable(one)))
      byChannel.set(row.parts[0], [...(byChannel.get(row.parts[0]) ?? []), row]);
    const windowsIn = (groupId: string): WindowRecord[] =>
      byChannel.get(groupId)?.map(({ record }) => record) ?? [];
    this.covered = new Set(
      [...byChannel.keys()].filter((id) => windowsIn(id).some((one) => isActive(one, now))),
    );
    const free = alerts.filter(({ parts: [groupId, botId], record: { monitorId } }) => {
      return coveredUntil(windowsIn(groupId), { botId, monitorId }, now) === undefined;
    });
    const turns = new Semaphore(width);
    const steps = [
      ...free.map((alert) => async () => this.page(alert)),
      ...[...byChannel].map(
        ([groupId, own]) =>
          async () =>
            this.apply(groupId, own, now),
      ),
    ].map(async (step) => turns.run(async () => prioritize(step)));
    await Promise.allSettled(steps);
    await Promise.all(steps);
    const all = [...byChannel.keys()].flatMap(windowsIn);
    const times = all.map(({ startTime, endTime }) =>
      startTime > now && endTime > now ? startTime : endTime,
    );
    return times.reduce((first, time) => Math.min(first, time), free.length > 0 ? now : Infinity);
  }

  private async run(): Promise<void> {
    const from = this.parts.context.now();
    if (this.idle && this.idle.from <= from && from < this.idle.until) return;
    this.idle = undefined;
    const { changes } = this;
    const until = await withReadBarrier(async () => this.advance());
    if (changes === this.changes) this.idle = { from, until };
  }

  /** An ended window stays until the pages that it has quieted ring again. */
  private async apply(groupId: string, rows: readonly WindowRow[], now: Time): Promise<void> {
    const { context, snoozes } = this.parts;
    const windows = rows.map(({ record }) => record);
    if (windows.every(({ startTime, endTime }) => startTime > now && endTime > now)) return;
    await snoozes.apply(groupId, windows, now);
    for (const row of rows)
      if (row.record.endTime <= Math.max(0, Math.min(now, confirmedTime(context))))
        await deleteIfUnchanged(context.store, row);
  }

  /** If the alert can't page, the owners are told. */
  private async page(alert: HeldRow): Promise<void> {
    const { context, sender } = this.parts;
    const [groupId, ...parts] = alert.parts;
    const { bot, problem } = await sender.inspect(groupId, parts[0]);
    const row = await readRow(context.store, post.at(...parts));
    if (problem || !row) await this.tellOwners(alert, row?.record.seq);
    if (!bot || !row) {
      await deleteIfUnchanged(context.store, alert);
      return;
    }
    try {
      const { monitorId } = alert.record;
      await this.parts.alerts.pageHeld({ caller: bot, groupId, monitorId }, row);
    } catch (error) {
      if (!isPassing(error)) await this.tellOwners(alert, row.record.seq);
      throw error;
    }
  }

  private async tellOwners({ parts, revision }: HeldRow, seq: number | undefined): Promise<void> {
    const [conversationId] = parts;
    await this.parts.ownerNotices.tell({
      kind: 'page-unreached',
      id: `${parts.join()} ${revision}`,
      conversationId,
      seq,
    });
  }
}

/** A damaged window covers nothing, and must not keep other alerts from paging. */
function isReadable(row: WindowRow): boolean {
  try {
    return row.record.endTime >= 0;
  } catch {
    return false;
  }
}
