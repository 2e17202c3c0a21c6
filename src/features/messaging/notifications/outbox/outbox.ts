// A feature stores the cause of a notification, such as an attempt of a page or a reminder's timer, and its job adds the
// notification here until `onEnd` has removed the cause. So if a node dies, the next one adds the notification again
// (docs/development/design/notifications.md#the-outbox).
import type { Core } from '../../../../chat/chat-host.js';
import type { Time } from '../../../../chat/context/types.js';
import { importUnfinished } from '../../../../chat/store-access/import-state.js';
import { Job } from '../../../../platform/jobs/job.js';
import { hour } from '../../../../platform/time/durations.js';
import { outsideRequest, withReadBarrier } from '../../../../storage/kv/read-barrier.js';
import type { Email, MailOutcome } from '../email/mail-service.js';
import { Attempts, type Progress } from './attempts.js';
import { Deliveries } from './deliveries.js';
import { Dispatch, type DispatchDependencies } from './dispatch.js';
import type { NotificationKind } from './kinds.js';
import { SendQueues } from './send-queues.js';

/** Milliseconds between two runs while notifications are open. */
const interval = 500;
/** Milliseconds before a retry after the store has failed. */
const storeDelay = 1_000;
/** Beyond this many open notifications, those without a stored cause are dropped. */
const maxEntries = 10_000;

export type Notification = {
  readonly kind: NotificationKind;
  /** The same on every node. */
  readonly id: string;
  /** When it became due. Needed if its kind has an expiry. */
  readonly time?: Time;
  /** No other node knows its cause, so this one keeps sending it when its turn ends. */
  readonly isUnstored?: boolean;
  /**
   * Checks who still needs the notification and may see it, and sends it to them. It is called again for each retry, so it
   * must not wait for other notifications. It may throw if the store fails.
   */
  send(dispatch: Dispatch): Promise<void>;
  /** Removes the cause once no delivery is left. It is repeated if it throws. */
  onEnd?(): Promise<void>;
};

export type OutboxOptions = {
  /** Sends on every node, for tests that run the jobs by hand. Default: false. */
  readonly sendsOutOfTurn?: boolean;
};

type Entry = {
  readonly notification: Notification;
  /** False once this node should leave the notification to another one. */
  readonly mayContinue: () => boolean;
  readonly ended: Promise<boolean>;
  readonly resolve: (hasEnded: boolean) => void;
  /** Undefined until a try has completed. */
  progress: Progress | undefined;
  isReached: boolean;
  hasWarned: boolean;
  /** By the monotonic clock. */
  dueTime: number;
  running: Promise<void> | undefined;
};

/** Sends notifications, and retries each delivery by the rule of its kind. */
export class Outbox {
  private readonly job: Job;
  private readonly deliveries: Deliveries;
  private readonly queues = new SendQueues();
  private readonly entries = new Map<string, Entry>();
  private sweepTime: number;

  constructor(private readonly dependencies: DispatchDependencies & Pick<Core, 'isMyTurn'> & OutboxOptions) {
    const { context } = dependencies;
    this.deliveries = new Deliveries(context);
    this.sweepTime = context.elapsed() + hour;
    this.job = new Job({
      name: 'outbox',
      observer: context.jobObserver,
      interval: () => this.nextDelay(),
      run: async () => this.run(),
      onError: (err) => context.logger.warn({ err }, 'could not store the state of deliveries'),
    });
  }

  start(): void {
    this.job.start();
  }

  async close(): Promise<void> {
    await this.job.close();
    await this.settled();
    for (const entry of this.entries.values()) this.remove(entry, false);
  }

  /**
   * Begins to send at once, unless a notification with this id is open. Never rejects. Resolves to true at its end, and to
   * false if it must be added again later: quiet hours delay it, or this node's turn has ended.
   */
  async add(notification: Notification): Promise<boolean> {
    const { context, isMyTurn, sendsOutOfTurn = false } = this.dependencies;
    const known = this.entries.get(notification.id);
    if (known) return known.ended;
    if (notification.isUnstored && this.entries.size >= maxEntries) {
      context.logger.warn(
        { kind: notification.kind },
        'dropped a notification, because too many are waiting',
      );
      return false;
    }
    const needsTurn = !notification.isUnstored && !sendsOutOfTurn;
    let resolve: Entry['resolve'] = () => undefined;
    const ended = new Promise<boolean>((done) => (resolve = done));
    const entry: Entry = {
      notification,
      mayContinue: () => !this.job.closed && (!needsTurn || isMyTurn()),
      ended,
      resolve,
      progress: undefined,
      isReached: false,
      hasWarned: false,
      dueTime: -Infinity,
      running: undefined,
    };
    this.entries.set(notification.id, entry);
    this.begin(entry);
    this.job.wake(interval);
    return ended;
  }

  /** Calls an open notification's `send` before its next retry, because it may no longer be needed. */
  review(id: string): void {
    const entry = this.entries.get(id);
    if (entry) this.begin(entry);
  }

  /** One attempt, for a kind whose own row has the state of its delivery. Never throws. */
  async sendEmail(kind: NotificationKind, email: Email): Promise<MailOutcome> {
    return this.queues.email(kind, kind, async () => this.dependencies.mailer.send(email));
  }

  /** For tests: makes the attempts that are due, and waits for them. */
  async round(): Promise<void> {
    await this.settled();
    this.beginDue();
    await this.settled();
    await this.deliveries.flush();
  }

  private async settled(): Promise<void> {
    await Promise.all([...this.entries.values()].flatMap(({ running }) => running ?? []));
  }

  private nextDelay(): number {
    if (this.entries.size === 0 && !this.deliveries.needsFlush) return hour;
    const now = this.dependencies.context.elapsed();
    let delay = interval;
    for (const { dueTime, running } of this.entries.values())
      if (!running) delay = Math.min(delay, dueTime - now);
    return Math.max(1, delay);
  }

  private async run(): Promise<void> {
    const { context, isMyTurn } = this.dependencies;
    this.beginDue();
    if (this.deliveries.needsFlush) await this.deliveries.flush();
    if (context.elapsed() < this.sweepTime) return;
    this.sweepTime = context.elapsed() + hour;
    if (isMyTurn()) await this.deliveries.sweep();
  }

  private beginDue(): void {
    const now = this.dependencies.context.elapsed();
    for (const entry of this.entries.values())
      if (entry.dueTime <= now || !entry.mayContinue()) this.begin(entry);
  }

  private begin(entry: Entry): void {
    if (entry.running) return;
    if (entry.mayContinue())
      entry.running = outsideRequest(async () => this.tryUntilStoreWorks(entry)).finally(
        () => (entry.running = undefined),
      );
    else this.remove(entry, false);
  }

  /** Only a provider's failures use up retries. */
  private async tryUntilStoreWorks(entry: Entry): Promise<void> {
    const { store, logger } = this.dependencies.context;
    // Sessions are restored last, so an earlier attempt would find no device.
    const attempt = async (): Promise<boolean> => !(await importUnfinished(store)) && this.tryOnce(entry);
    while (entry.mayContinue()) {
      try {
        if (await withReadBarrier(attempt)) return;
      } catch (err) {
        if (!entry.hasWarned && !this.job.closed)
          logger.warn({ err, kind: entry.notification.kind }, 'could not send a notification; will retry');
        entry.hasWarned = true;
      }
      await this.job.sleep(storeDelay);
    }
    this.remove(entry, false);
  }

  private async tryOnce(entry: Entry): Promise<true> {
    const { deliveries, queues } = this;
    const { notification, progress, mayContinue } = entry;
    const dependencies = { ...this.dependencies, deliveries, queues, signal: this.job.signal };
    // A copy, so that the results are reported again if `send` throws before it has stored them.
    const attempts = new Attempts(dependencies, notification, new Map(progress), progress === undefined);
    attempts.isReached = entry.isReached;
    await notification.send(new Dispatch(dependencies, attempts, mayContinue));
    entry.progress = attempts.progress;
    entry.isReached = attempts.isReached;
    entry.dueTime = attempts.dueTime;
    if (attempts.isPostponed) this.remove(entry, false);
    else if (attempts.dueTime === Infinity) {
      await notification.onEnd?.();
      deliveries.end(notification.id);
      this.remove(entry, true);
    }
    return true;
  }

  private remove({ notification, resolve }: Entry, hasEnded: boolean): void {
    this.entries.delete(notification.id);
    resolve(hasEnded);
  }
}
