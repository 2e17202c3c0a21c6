import type { Core } from '../../../chat/chat-host.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { readIntactRows } from '../../../chat/store-access/read-rows.js';
import { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import { hour } from '../../../platform/time/durations.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import type { ChangeBatch } from '../../../storage/kv/store.js';
import { StormPages, type StormDependencies } from './storm-pages.js';
import { alertTables } from './tables.js';

/** Milliseconds between runs. */
const interval = 1_000;

/** Advances the storms of all bots, on one node at a time. Between storms, it reads the store once an hour. */
export class StormJob {
  readonly ignoresMessages = true;
  private readonly job: SingletonJob;
  private readonly pages: StormPages;
  /** By the monotonic clock. */
  private idleUntil = -Infinity;

  constructor(private readonly parts: StormDependencies & Pick<Core, 'isMyTurn'>) {
    this.pages = new StormPages(parts);
    this.job = new SingletonJob(parts, {
      name: 'alert_storms',
      interval,
      run: async () => this.run(),
      onSkip: () => (this.idleUntil = -Infinity),
      onError: (err, failures) => {
        this.idleUntil = -Infinity;
        if (failures === 1) parts.context.logger.warn({ err }, 'merged alerts could not be paged yet');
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
    const { merged, storm } = alertTables;
    // An earlier leader can still plan a page.
    if (!batch || batch.changes.some(({ key }) => merged.has(key) || storm.has(key)))
      this.idleUntil = -Infinity;
  }

  /** Advances each storm once, even if another one fails. Returns false if all are idle. */
  async advance(): Promise<boolean> {
    const { store, prioritize = async (work) => work() } = this.parts.context;
    const storms = await readIntactRows(store, alertTables.storm.range());
    if (storms.length > 0 && (await importUnfinished(store))) return true;
    const steps = storms.map(async (storm) => prioritize(async () => this.pages.advance(storm)));
    await Promise.allSettled(steps);
    return (await Promise.all(steps)).includes(true);
  }

  private async run(): Promise<void> {
    const { elapsed } = this.parts.context;
    if (elapsed() < this.idleUntil) return;
    this.idleUntil = elapsed() + hour;
    if (await withReadBarrier(async () => this.advance())) this.idleUntil = -Infinity;
  }
}
