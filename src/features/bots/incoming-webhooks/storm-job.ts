import { Job } from '../../../platform/jobs/job.js';
import type { JobResult } from '../../../platform/jobs/job.js';
import { isWithin } from '../../../storage/kv/key-codec.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import type { ChangeBatch } from '../../../storage/kv/store.js';
import { importUnfinished } from '../../../chat/store-access/import-state.js';
import { readRange } from '../../../chat/store-access/read-all.js';
import { storedStorm } from './merged-alerts.js';
import { hour } from './post-steps.js';
import { StormPages } from './storm-pages.js';
import type { StormDependencies } from './storm-pages.js';
import { webhookTables } from './webhook-tables.js';

/** Milliseconds between runs. */
const interval = 1_000;
const merged = webhookTables.merged.range();

/** Advances the storms of all bots, on one node at a time. Between storms, it reads the store once an hour. */
export class StormJob {
  private readonly job: Job;
  private readonly pages: StormPages;
  /** By the monotonic clock. */
  private idleUntil = -Infinity;

  constructor(private readonly parts: StormDependencies & { readonly isMyTurn: () => boolean }) {
    const { jobObserver, logger } = parts.context;
    this.pages = new StormPages(parts);
    this.job = new Job({
      name: 'alert_storms',
      observer: jobObserver,
      interval,
      run: async () => this.run(),
      onError: (err, failures) => {
        this.idleUntil = -Infinity;
        if (failures === 1) logger.warn({ err }, 'merged alerts could not be paged yet');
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
    if (!batch || batch.changes.some(({ key }) => isWithin(key, merged))) this.idleUntil = -Infinity;
  }

  /** Advances each storm once, even if another one fails. Returns false if all are idle. */
  async advance(): Promise<boolean> {
    const { store, prioritize = async (work) => work() } = this.parts.context;
    const storms = (await readRange(store, webhookTables.storm.range())).map(storedStorm);
    if (storms.length > 0 && (await importUnfinished(store))) return true;
    const steps = storms.map(async (storm) => prioritize(async () => this.pages.advance(storm)));
    await Promise.allSettled(steps);
    return (await Promise.all(steps)).includes(true);
  }

  private async run(): Promise<JobResult> {
    const { context, isMyTurn } = this.parts;
    if (!isMyTurn()) {
      this.idleUntil = -Infinity;
      return 'skipped';
    }
    if (context.elapsed() < this.idleUntil) return undefined;
    this.idleUntil = context.elapsed() + hour;
    if (await withReadBarrier(async () => this.advance())) this.idleUntil = -Infinity;
    return undefined;
  }
}
