// The commit that resolves a bot's alert writes a `recovery` row. The leader collects the rows of each conversation, sends
// each person one silent push about them, and deletes them.
import type { Core } from '../../../chat/chat-host.js';
import type { Time } from '../../../chat/context/types.js';
import { readIntactRows } from '../../../chat/store-access/read-rows.js';
import { deleteRows } from '../../../chat/store-access/transaction.js';
import { tables } from '../../../chat/tables/tables.js';
import { readPointers } from '../../../chat/urgent/escalation-pointers.js';
import type { Change } from '../../../storage/kv/store.js';
import type { Outbox } from '../../messaging/notifications/outbox/outbox.js';
import type { EscalationTasks } from './escalation-tasks.js';
import { pushRecovery, type RecoveryPushDependencies } from './push-recovery.js';

/** Milliseconds between two pushes about one conversation. */
const minGap = 60_000;
/** Alerts that one push counts. */
const maxAlerts = 100;

export type RecoveriesDependencies = RecoveryPushDependencies &
  Pick<Core, 'context'> & { readonly outbox: Outbox };

/** Tells the people who were paged that an alert has recovered. */
export class Recoveries {
  /** Numbers of resolved messages, by conversation. */
  private readonly untold = new Map<string, Set<number>>();
  private readonly lastTimes = new Map<string, Time>();

  constructor(
    private readonly dependencies: RecoveriesDependencies,
    private readonly tasks: EscalationTasks,
  ) {}

  get hasPlans(): boolean {
    return this.untold.size > 0;
  }

  /** Takes over what the last leader has left. */
  async load(): Promise<void> {
    const { store } = this.dependencies.context;
    const ids = await readPointers(store);
    const rows = await Promise.all(ids.map(async (id) => readIntactRows(store, tables.recovery.range(id))));
    for (const { parts } of rows.flat()) this.add(...parts);
  }

  /** A message that a newer one has replaced also ends as resolved, but without this entry in its timeline. */
  take(change: Change): void {
    const { timelineEntry } = tables;
    if (change.type !== 'put' || !timelineEntry.has(change.key)) return;
    const [id, seq] = timelineEntry.partsOf(change.key);
    if (timelineEntry.decode(change.value).action?.event === 'resolved') this.add(id, seq);
  }

  startDue(): void {
    const now = this.dependencies.context.now();
    for (const [id, time] of this.lastTimes) if (Math.abs(now - time) >= minGap) this.lastTimes.delete(id);
    for (const [id, all] of this.untold) {
      if (this.lastTimes.has(id)) continue;
      const seqs = [...all].slice(0, maxAlerts).sort((a, b) => a - b);
      if (!this.tasks.spawn(`recovery ${id}`, async () => this.tell(id, seqs))) continue;
      for (const seq of seqs) all.delete(seq);
      if (all.size === 0) this.untold.delete(id);
    }
  }

  private add(id: string, seq: number): void {
    this.untold.set(id, (this.untold.get(id) ?? new Set<number>()).add(seq));
  }

  private async tell(id: string, seqs: readonly number[]): Promise<boolean> {
    const { context, outbox } = this.dependencies;
    return outbox.add({
      kind: 'recovery',
      id: `recovery ${id} ${seqs.at(-1)} ${seqs.length}`,
      send: async (dispatch) => {
        await pushRecovery(this.dependencies, dispatch, id, seqs);
        if (dispatch.isReached) this.lastTimes.set(id, context.now());
      },
      onEnd: async () =>
        deleteRows(
          context.store,
          seqs.map((seq) => tables.recovery.at(id, seq)),
        ),
    });
  }
}
