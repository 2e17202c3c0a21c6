import type { Core } from '../../../chat/chat-host.js';
import { Semaphore } from '../../../chat/concurrency/semaphore.js';
import type { Time } from '../../../chat/context/types.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { read, readRow, readIntactRows } from '../../../chat/store-access/read-rows.js';
import { readRewind } from '../../../chat/store-access/rewind.js';
import { transact } from '../../../chat/store-access/transaction.js';
import type { RowOf } from '../../../chat/tables/table.js';
import { tables } from '../../../chat/tables/tables.js';
import type { Background } from '../../../chat/tasks/background.js';
import { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import { hour } from '../../../platform/time/durations.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import type { ChangeBatch } from '../../../storage/kv/store.js';
import type { ExcuseReports } from './excuse-reports.js';
import type { HeartbeatAlerts } from './heartbeat-alerts.js';
import { afterTime, deadlineOf, isDown, noOutage } from './heartbeat-rules.js';
import type { StoredMonitor } from './heartbeats.js';
import { isPassing } from '../alerts/is-passing.js';
import { maxNodeWait, mayStoreCall, type OtherNode } from './node-reports.js';
import type { RefusedCalls } from './refused-calls.js';
import { monitorTables, putMonitor, type HeartbeatRecord } from './tables.js';
import type { Uptime } from './uptime.js';

/** Milliseconds between runs, and before another try to post an alert that was refused. */
const interval = 1_000;
const retryDelay = 60_000;
/** Monitors that are worked on at a time. */
const width = 20;

type Dependencies = Pick<Core, 'context' | 'isMyTurn'> & {
  readonly uptime: Uptime;
  readonly otherNodes: () => readonly OtherNode[];
  readonly refusedCalls: Pick<RefusedCalls, 'since'>;
  readonly alerts: HeartbeatAlerts;
  readonly excuses: ExcuseReports;
};

/** `notBefore`: by the monotonic clock. `isOrphan`: its channel was deleted. */
type Known = { readonly row: RowOf<typeof heartbeat>; notBefore?: number; isOrphan?: boolean };

const { heartbeat } = monitorTables;

/** The leader loads the monitors, follows their changes in the feed, and reads the store only for those that are due. */
export class HeartbeatJob implements Background {
  readonly ignoresMessages = true;
  private readonly job: SingletonJob;
  /** By ID. Undefined until they are loaded. */
  private known: Map<string, Known> | undefined;
  private loadTime = 0;
  /** When an import or a restore was last seen unfinished. The uptime of other nodes doesn't bridge that. */
  private importTime: Time = 0;

  constructor(private readonly parts: Dependencies) {
    this.job = new SingletonJob(parts, {
      name: 'heartbeat_monitors',
      interval,
      cooldown: 100,
      run: async () => this.advance(),
      onSkip: () => (this.known = undefined),
      onError: (err, failures) => {
        if (failures === 1) parts.context.logger.warn({ err }, 'heartbeat monitors could not be checked yet');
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
    if (!batch) this.known = undefined;
    if (!batch || !this.known) return;
    for (const change of batch.changes) {
      if (!heartbeat.has(change.key)) continue;
      const [id] = heartbeat.partsOf(change.key);
      if (change.type !== 'put') this.known.delete(id);
      else this.known.set(id, { row: heartbeat.row({ ...change, revision: batch.revision }) });
      this.job.wake();
    }
  }

  /** Does what is due for each monitor, even if another one fails. */
  async advance(): Promise<void> {
    const { context, uptime } = this.parts;
    const { store, elapsed, prioritize = async (work) => work() } = context;
    try {
      const isFresh = elapsed() - this.loadTime < hour;
      const known = this.known && isFresh ? this.known : await withReadBarrier(async () => this.load());
      const awaitsNode = this.nodeWait();
      const due = [...known.values()].filter((one) => isDue(one, context.now(), elapsed(), awaitsNode));
      if (due.length === 0) return;
      if (await importUnfinished(store)) {
        uptime.interrupt();
        this.importTime = context.now();
        return;
      }
      const turns = new Semaphore(width);
      const visits = due.map(async (one) =>
        turns.run(async () => withReadBarrier(async () => prioritize(async () => this.visit(one)))),
      );
      await Promise.allSettled(visits);
      await Promise.all(visits);
    } catch (error) {
      // Calls have met the same failure.
      if (isPassing(error)) uptime.interrupt();
      throw error;
    }
  }

  private async load(): Promise<Map<string, Known>> {
    const { store, elapsed } = this.parts.context;
    const known = new Map<string, Known>();
    this.known = known;
    this.loadTime = -Infinity;
    const rows = await readIntactRows(store, heartbeat.range());
    // The feed may have brought a newer one meanwhile.
    for (const row of rows) if (!known.has(row.parts[0])) known.set(row.parts[0], { row });
    const all = [...known.values()];
    const heads = await read(
      store,
      all.map(({ row }) => tables.groupHead.at(row.record.groupId)),
    );
    for (const [i, one] of all.entries()) one.isOrphan = heads[i]?.record.closed === true;
    this.loadTime = elapsed();
    return known;
  }

  private async visit(known: Known): Promise<void> {
    const { context, alerts } = this.parts;
    const [id] = known.row.parts;
    // Unless this fails in passing, there is nothing more to do until the row changes, or an alert can be posted again.
    const notBefore = context.elapsed() + retryDelay;
    try {
      const monitor = await this.judge(id);
      if (monitor && monitor.cause !== '') {
        const isOver = monitor.upTime > 0;
        const isToPost = monitor.report === 'due' || (monitor.report === 'refused' && !isOver);
        const report = !isToPost ? monitor.report : (await alerts.open(monitor)) ? 'posted' : 'refused';
        if (isOver) await alerts.resolve(monitor);
        if (isOver || report !== monitor.report)
          await this.note(monitor, isOver ? noOutage : { report, ...(report === 'posted' && { log: '' }) });
        if (report === 'refused') known.notBefore = notBefore;
      }
      if (!monitor && this.known?.get(id) === known) this.known.delete(id);
    } catch (error) {
      if (!isPassing(error)) known.notBefore = notBefore;
      throw error;
    }
  }

  /** Stores what time has done to the monitor. The commit fails if a call comes first. Undefined if the monitor is gone. */
  private async judge(id: string): Promise<StoredMonitor | undefined> {
    const { context, uptime, alerts, excuses } = this.parts;
    const { store, now } = context;
    return transact(store, async (tx) => {
      const row = await tx.readRow(heartbeat.at(id));
      if (!row) return undefined;
      tx.useReserve();
      const { groupId, state, cause } = row.record;
      const head = await readRow(store, tables.groupHead.at(groupId));
      if (head?.record.closed || (state === 'deleted' && cause === '')) {
        tx.delete(row);
        return undefined;
      }
      const reopenedAt = Math.min((await readRewind(store))?.reopenedAt ?? 0, now());
      const upSince = Math.max(uptime.since(), reopenedAt, Math.min(this.importTime, now()));
      let after = this.nodeWait()(row.record) ? undefined : afterTime(row.record, now(), upSince);
      // The report comes first, so that no crash leaves an excuse that nobody knows of.
      if (after && after.excuses > row.record.excuses)
        await excuses.report({ ...row.record, id }, upSince, () => this.monitors());
      if (after?.report === 'posted' && isDown(after) && (await alerts.needsPage({ ...after, id })))
        after = { ...after, report: 'due' };
      if (after) putMonitor(tx, id, row.record, after);
      return { ...(after ?? row.record), id };
    });
  }

  /** Whether a monitor is overdue, but a node may still store its call, or tell that the cluster was available. */
  private nodeWait(): (monitor: HeartbeatRecord) => boolean {
    const { context, uptime, otherNodes, refusedCalls } = this.parts;
    uptime.since();
    const now = context.now();
    const own = { nodeId: '', heardTime: now, hasStopped: false, refusedSince: refusedCalls.since };
    const nodes = [own, ...otherNodes()];
    return (monitor) => {
      const deadline = deadlineOf(monitor);
      if (deadline === undefined || now < deadline || now >= deadline + maxNodeWait) return false;
      return nodes.some((node) => mayStoreCall(node, Math.max(deadline, uptime.ownSince), now));
    };
  }

  private monitors(): readonly StoredMonitor[] {
    return [...(this.known ?? [])].map(([id, { row }]) => ({ ...row.record, id }));
  }

  /** Does nothing if another outage has begun. */
  private async note({ id, outages }: StoredMonitor, change: Partial<HeartbeatRecord>): Promise<void> {
    await transact(this.parts.context.store, async (tx) => {
      const row = await tx.readRow(heartbeat.at(id));
      if (row?.record.outages === outages) putMonitor(tx, id, row.record, { ...row.record, ...change });
    });
  }
}

function isDue(
  { row: { record }, notBefore = -Infinity, isOrphan }: Known,
  now: Time,
  elapsed: number,
  awaitsNode: (monitor: HeartbeatRecord) => boolean,
): boolean {
  if (elapsed < notBefore) return false;
  const hasNews = record.cause !== '' && (record.report !== 'posted' || record.upTime > 0);
  if (isOrphan === true || hasNews || record.state === 'deleted') return true;
  return afterTime(record, now, 0) !== undefined && !awaitsNode(record);
}
