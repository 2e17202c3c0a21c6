import type { ChatContext } from '../../../chat/context/chat-context.js';
import { readAllSchedules } from '../../../chat/people/schedule-lookup.js';
import { WallClock } from '../../../chat/people/wall-clock.js';
import { tables } from '../../../chat/tables/tables.js';
import { Job } from '../../../platform/jobs/job.js';
import type { ChangeBatch } from '../../../storage/kv/store.js';

/** Milliseconds until a failed check is repeated. */
const retryDelay = 15_000;

/**
 * Finds the schedules' time zones that this node doesn't know. It runs on every node, because each has its own time zone
 * data, and decides whom the messages sent through it page.
 */
export class ZoneCheck {
  readonly ignoresMessages = true;
  /** For the health conditions. */
  unknown: readonly string[] = [];
  private readonly job: Job;

  /** `delay`: milliseconds from a change to its check. */
  constructor(
    { store, jobObserver }: Pick<ChatContext, 'store' | 'jobObserver'>,
    private readonly delay = 3_000,
  ) {
    this.job = new Job({
      name: 'on_call_zones',
      observer: jobObserver,
      firstDelay: delay,
      interval: (failures) => (failures > 0 ? retryDelay : Infinity),
      run: async () => {
        const zones = new Set((await readAllSchedules(store)).map(({ timeZone }) => timeZone));
        this.unknown = [...zones].filter((zone) => WallClock.zoneNamed(zone) === undefined);
      },
      onError: () => undefined,
    });
  }

  start(): void {
    this.job.start();
  }

  /** Undefined: the feed has missed changes. */
  take(batch: ChangeBatch | undefined): void {
    if (!batch || batch.changes.some(({ key }) => tables.schedule.has(key))) this.job.wake(this.delay);
  }

  async close(): Promise<void> {
    await this.job.close();
  }
}
