import type { Core } from '../../../chat/chat-host.js';
import { Semaphore } from '../../../chat/concurrency/semaphore.js';
import type { Time } from '../../../chat/context/types.js';
import type { AuditNote } from '../../../chat/service/service-transaction.js';
import { readRow, readRows } from '../../../chat/store-access/read-rows.js';
import { transact } from '../../../chat/store-access/transaction.js';
import type { Background } from '../../../chat/tasks/background.js';
import { Job } from '../../../platform/jobs/job.js';
import type { ChangeBatch } from '../../../storage/kv/store.js';
import { maintenanceTables, type WindowRecord } from './tables.js';

const { maintenance } = maintenanceTables;

/** Milliseconds. */
export const maxMaintenance = 86_400_000;
/** By how much another node's time may be behind the time at which a window began. */
const clockSlack = 60_000;
const retryInterval = 1_000;

/** Knows which nodes are under maintenance, without reading the store. While it cannot know, no node is. */
export class MaintenanceWindows implements Background {
  readonly ignoresMessages = true;
  private windows: ReadonlyMap<string, WindowRecord> = new Map();
  /** Keeps an older read from overwriting a newer one. */
  private readonly loads = new Semaphore(1);
  private readonly job: Job;

  constructor(private readonly dependencies: Pick<Core, 'context' | 'service'>) {
    this.job = new Job({
      name: 'maintenance',
      observer: undefined,
      interval: (failures) => (failures > 0 ? retryInterval : Infinity),
      run: async () => this.load(),
      onError: (err, failures) => {
        if (failures === 1)
          dependencies.context.logger.warn({ err }, 'could not read which nodes are under maintenance');
      },
    });
  }

  /** By node id: when its maintenance ends. */
  get current(): ReadonlyMap<string, Time> {
    const now = this.dependencies.context.now();
    const open = [...this.windows].filter(([, window]) => isOpen(window, now));
    return new Map(open.map(([nodeId, { endTime }]) => [nodeId, endTime]));
  }

  /** Replaces the node's window, and returns its end. `duration`: in milliseconds. */
  async begin(operator: string, nodeId: string, duration: number): Promise<Time> {
    const startTime = this.dependencies.context.now();
    const endTime = startTime + Math.min(duration, maxMaintenance);
    const note = { action: 'maintenance.begin', after: new Date(endTime).toISOString() } as const;
    await this.write(operator, nodeId, note, { startTime, endTime });
    return endTime;
  }

  /** Writes nothing if the node is not under maintenance. */
  async end(operator: string, nodeId: string): Promise<void> {
    const { store, now } = this.dependencies.context;
    const row = await readRow(store, maintenance.at(nodeId));
    if (!row || row.record.endTime <= now()) return this.refresh();
    // A deletion would make the nodes erase their logs later.
    await this.write(operator, nodeId, { action: 'maintenance.end' }, { startTime: 0, endTime: 0 });
  }

  async start(): Promise<void> {
    this.job.start();
    await this.refresh();
  }

  take(batch: ChangeBatch | undefined): void {
    if (!batch || batch.changes.some(({ key }) => maintenance.has(key))) this.job.wake();
  }

  async close(): Promise<void> {
    await this.job.close();
  }

  /** Throws StoreError. */
  async load(): Promise<void> {
    await this.loads.run(async () => {
      try {
        const rows = await readRows(this.dependencies.context.store, maintenance.range());
        this.windows = new Map(rows.map(({ parts: [nodeId], record }) => [nodeId, record]));
      } catch (error) {
        // The change that could not be read may have ended a window.
        this.windows = new Map();
        throw error;
      }
    });
  }

  /** The audit log is in another partition. It comes first, so that no alert is silenced without an entry. */
  private async write(
    operator: string,
    nodeId: string,
    note: AuditNote,
    window: WindowRecord,
  ): Promise<void> {
    const { context, service } = this.dependencies;
    await service.log({ kind: 'operator', name: operator }, { ...note, subject: nodeId });
    await transact(context.store, (tx) => {
      tx.put(maintenance.at(nodeId), window);
      tx.useReserve();
    });
    await this.refresh();
  }

  private async refresh(): Promise<void> {
    await this.load().catch(() => this.job.wake());
  }
}

/** A clock that is set back must not prolong a window. */
function isOpen({ startTime, endTime }: WindowRecord, now: Time): boolean {
  return now >= startTime - clockSlack && now < endTime;
}
