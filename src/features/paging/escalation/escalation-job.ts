import type { Core } from '../../../chat/chat-host.js';
import type { Time } from '../../../chat/context/types.js';
import { tables } from '../../../chat/tables/tables.js';
import { leadOf } from '../../../chat/tables/urgent-tables.js';
import { SingletonJob } from '../../../chat/tasks/singleton-job.js';
import type { UrgentTarget } from '../../../model/content/urgent.js';
import { urgentTag } from '../../../model/push-payload.js';
import { withReadBarrier } from '../../../storage/kv/read-barrier.js';
import type { ChangeBatch } from '../../../storage/kv/store.js';
import { AttemptDelivery } from './attempt-delivery.js';
import { EscalationTasks, runInterval } from './escalation-tasks.js';
import type { Escalations } from './escalations.js';
import type { MessagePages } from './message-pages.js';
import {
  escalationChange,
  type Attempt,
  type EscalationChange,
  type OpenEscalation,
} from './open-escalation.js';
import { Recoveries, type RecoveriesDependencies } from './recoveries.js';
import { ReopeningTimers } from './reopening-timers.js';
import { reopeningChange, type Reopenings } from './reopenings.js';
import { Silencer } from './silencer.js';
import type { UrgentChannels } from './urgent-channels.js';

/** Milliseconds. */
const sweepInterval = 3_600_000;
/** Repeats that one run begins. Steps have no limit, so they overtake a backlog. */
const repeatsPerRun = 10;
/** Their rows decide who is on call. A schedule's row also changes with its overrides. */
const shiftTables = [tables.schedule, tables.team, tables.suspension, tables.profile];

type EscalationJobDependencies = RecoveriesDependencies &
  Pick<Core, 'isMyTurn'> & {
    readonly escalations: Escalations;
    readonly reopenings: Reopenings;
    readonly channels: UrgentChannels;
    readonly messagePages: MessagePages;
  };

/** Keeps G14 and G16. One node loads the open escalations, follows their changes, and starts a task for all that is due. */
export class EscalationJob {
  readonly ignoresMessages = true;
  private readonly job: SingletonJob;
  private readonly tasks: EscalationTasks;
  private readonly silencer: Silencer;
  private readonly recoveries: Recoveries;
  private readonly timers: ReopeningTimers;
  private readonly delivery: AttemptDelivery;
  private readonly open = new Map<string, OpenEscalation>();
  /** When to look for people who have come on call or left, by tag. Without an entry for its stage, an escalation is due now. */
  private readonly handoffs = new Map<string, { readonly stage: string; time: Time }>();
  /** Undefined until the escalations are loaded. */
  private changes: EscalationChange[] | undefined;
  private lastSweep: number;

  constructor(private readonly parts: EscalationJobDependencies) {
    const { context } = parts;
    this.lastSweep = context.elapsed();
    this.job = new SingletonJob(parts, {
      name: 'escalations',
      interval: runInterval,
      firstDelay: 0,
      cooldown: 20,
      run: async () => this.run(),
      hasPlans: () => this.open.size > 0 || this.timers.hasPlans || this.recoveries.hasPlans,
      onSkip: () => (this.changes = undefined),
      onError: (error, failures) => {
        this.changes = undefined;
        if (failures === 1) context.logger.warn({ err: error }, 'escalations could not be loaded yet');
      },
    });
    // The node may lead again before the job's next run.
    this.tasks = new EscalationTasks(context, this.job, () => (this.changes = undefined));
    this.silencer = new Silencer(parts, this.tasks);
    this.recoveries = new Recoveries(parts, this.tasks);
    this.timers = new ReopeningTimers(parts, this.tasks);
    this.delivery = new AttemptDelivery(parts, this.tasks, this.silencer);
  }

  /** The node whose turn it is has loaded the escalations when this resolves, unless the store fails: then the job tries again. */
  async start(): Promise<void> {
    if (this.parts.isMyTurn())
      await withReadBarrier(async () => this.load()).catch(() => (this.changes = undefined));
    this.job.start();
  }

  /** Undefined: the feed has missed changes. */
  take(batch: ChangeBatch | undefined): void {
    if (!batch) this.changes = undefined;
    const planned = (batch?.changes ?? []).flatMap((change) => reopeningChange(change) ?? []);
    for (const one of planned) this.timers.take(one);
    if (!batch || !this.changes) return;
    for (const change of batch.changes) {
      const found = escalationChange(change);
      if (found) this.changes.push(found);
      else if (shiftTables.some((table) => table.has(change.key))) this.handoffs.clear();
      else if (tables.member.has(change.key)) this.reviewShiftsIn(tables.member.partsOf(change.key)[0]);
      else this.recoveries.take(change);
    }
    if (this.changes.length + planned.length > 0 || this.recoveries.hasPlans) this.job.wake();
  }

  async close(): Promise<void> {
    await this.job.close();
    await this.tasks.ended();
  }

  private async run(): Promise<void> {
    const { context, escalations } = this.parts;
    if (!this.changes) await withReadBarrier(async () => this.load());
    for (const change of this.changes?.splice(0) ?? []) this.apply(change);
    this.startDue();
    this.timers.startDue();
    this.followShifts();
    this.silencer.startDue();
    this.recoveries.startDue();
    if (context.elapsed() - this.lastSweep >= sweepInterval) {
      this.lastSweep = context.elapsed();
      this.tasks.spawn('sweep', async () => escalations.dropIdlePointers().then(() => true));
    }
  }

  private apply({ open, ...target }: EscalationChange): void {
    const tag = urgentTag(target);
    if (open) this.open.set(tag, open);
    else this.open.delete(tag);
    if (!open) this.handoffs.delete(tag);
    this.silencer.review(target);
  }

  /** Drops an escalation that a read has found ended, unless the feed has changed it since: it may have opened again. */
  private forget(one: OpenEscalation | undefined): void {
    if (!one || this.open.get(urgentTag(one)) !== one) return;
    this.apply({ conversationId: one.conversationId, seq: one.seq, open: undefined });
  }

  private followShifts(): void {
    const { context, escalations, messagePages } = this.parts;
    for (const [tag, one] of this.open) {
      const known = this.handoffs.get(tag);
      if (known?.stage === one.stage && known.time > context.now()) continue;
      // A change of a schedule during the task drops this entry, so that another task follows.
      const next = { stage: one.stage, time: Infinity };
      const follow = async (): Promise<boolean> => {
        next.time = await escalations.followShifts(one);
        if (!(await messagePages.checkLeavers(one))) next.time = -Infinity;
        return true;
      };
      if (this.tasks.spawn(`handoff ${tag}`, follow)) this.handoffs.set(tag, next);
    }
  }

  /** A new member may be on call for a message that is ringing, and a paged one may have left. */
  private reviewShiftsIn(groupId: string): void {
    for (const [tag, { conversationId }] of this.open)
      if (conversationId === groupId) this.handoffs.delete(tag);
  }

  private async load(): Promise<void> {
    this.changes = [];
    this.open.clear();
    this.handoffs.clear();
    await this.timers.load();
    for (const one of await this.parts.escalations.list()) this.open.set(urgentTag(one), one);
    await this.silencer.load();
    await this.recoveries.load();
  }

  private startDue(): void {
    const now = this.parts.context.now();
    const repeats: OpenEscalation[] = [];
    for (const one of this.open.values()) {
      for (const attempt of one.begun) this.tasks.spawn(attempt.id, async () => this.deliver(one, attempt));
      if (one.stepTime <= now || leadOf(one.waitStart, now) > 0) this.begin(one);
      else if (one.dueTime <= now) repeats.push(one);
    }
    let room = repeatsPerRun;
    for (const one of repeats.sort((a, b) => a.dueTime - b.dueTime))
      if (room > 0 && this.begin(one)) room -= 1;
  }

  private begin(one: OpenEscalation): boolean {
    return this.tasks.spawn(`begin ${urgentTag(one)}`, async () => {
      const after = await this.parts.escalations.begin(one);
      if (!after) this.forget(one);
      // An expiry can have to wait for an attempt, or for confirmed time.
      else if (after.dueTime === one.dueTime) await this.job.sleep(4 * runInterval);
      return true;
    });
  }

  private async deliver(target: UrgentTarget, attempt: Attempt): Promise<boolean> {
    const { escalations } = this.parts;
    const isOver =
      attempt.kind === 'notice'
        ? !(await escalations.tellUnreached(target, attempt.number))
        : await this.delivery.notify(target, attempt, () => this.isReplaced(target, attempt));
    const known = this.open.get(urgentTag(target));
    if (isOver && !(await withReadBarrier(async () => escalations.begin(target)))) this.forget(known);
    return true;
  }

  /** A repeat replaces an unfinished one, but no step. */
  private isReplaced(target: UrgentTarget, { step, number, afterStep }: Attempt): boolean {
    const begun = this.open.get(urgentTag(target))?.begun ?? [];
    return (
      step === 0 && afterStep === undefined && begun.some((one) => one.step === 0 && one.number > number)
    );
  }
}
