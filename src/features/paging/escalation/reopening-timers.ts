import type { ChatContext } from '../../../chat/context/chat-context.js';
import { leadOf } from '../../../chat/tables/urgent-tables.js';
import { urgentTag } from '../../../model/push-payload.js';
import type { EscalationTasks } from './escalation-tasks.js';
import type { PlannedReopening, Reopenings } from './reopenings.js';

/** `origin`: the time minus the monotonic clock, when this node learned of the reopening. */
type Timer = PlannedReopening & { readonly origin: number; isChecked: boolean };

/** Ends snoozes on time, even if the clock is set back. Every node follows them, because any can lead when they end. */
export class ReopeningTimers {
  private readonly timers = new Map<string, Timer>();
  /** The tags that the feed has changed while `load` reads. */
  private changed: Set<string> | undefined;

  constructor(
    private readonly parts: { readonly context: ChatContext; readonly reopenings: Reopenings },
    private readonly tasks: EscalationTasks,
  ) {}

  get hasPlans(): boolean {
    return this.timers.size > 0;
  }

  /** For each change in the feed. */
  take(change: PlannedReopening): void {
    this.changed?.add(urgentTag(change));
    if (change.time === undefined) this.timers.delete(urgentTag(change));
    else this.watch(change, true);
  }

  /** Makes up for changes that this node has missed. */
  async load(): Promise<void> {
    const changed = (this.changed = new Set());
    const all = await this.parts.reopenings.list().finally(() => (this.changed = undefined));
    const stored = new Map(all.map((one) => [urgentTag(one), one]));
    for (const tag of this.timers.keys()) if (!stored.has(tag) && !changed.has(tag)) this.timers.delete(tag);
    for (const [tag, one] of stored) if (!changed.has(tag)) this.watch(one, false);
  }

  startDue(): void {
    const { context, reopenings } = this.parts;
    for (const [tag, one] of this.timers) {
      const now = context.now();
      const isDue = (one.time ?? Infinity) <= now + leadOf(one.origin + context.elapsed(), now);
      if (!isDue && one.isChecked) continue;
      this.tasks.spawn(`reopen ${tag}`, async () => {
        if (!(await reopenings.wake(one, isDue ? one.time : undefined)) && this.timers.get(tag) === one)
          this.timers.delete(tag);
        one.isChecked = true;
        return true;
      });
    }
  }

  /** `isNew`: it has only just been planned, so the clock can't have been set back since. */
  private watch(one: PlannedReopening, isNew: boolean): void {
    const { now, elapsed } = this.parts.context;
    if (this.timers.get(urgentTag(one))?.time !== one.time)
      this.timers.set(urgentTag(one), { ...one, origin: now() - elapsed(), isChecked: isNew });
  }
}
