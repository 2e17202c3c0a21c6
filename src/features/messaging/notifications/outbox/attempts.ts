import type { ChatContext } from '../../../../chat/context/chat-context.js';
import { confirmedTime } from '../../../../chat/context/confirmed-time.js';
import type { Time } from '../../../../chat/context/types.js';
import type { DeliveryMethod, DeliveryResult } from '../../../../model/content/urgent-timeline.js';
import { minute } from '../../../../platform/time/durations.js';
import type { Deliveries, Delivery } from './deliveries.js';
import { afterLoss, retryDelay, ruleOf, type NotificationKind } from './kinds.js';

/** Milliseconds between two polls for the state of an accepted send. */
const followInterval = 10_000;
/** Milliseconds after which polling ends. Some carriers never report a state. */
export const followPeriod = 10 * minute;

/** A provider's response. `cause`: of a failure, for operators. `retryAfter`: milliseconds for which it asks to wait. */
export type SendOutcome = {
  readonly result: 'accepted' | 'refused' | 'failed';
  readonly cause?: string;
  readonly retryAfter?: number | undefined;
  /** Has `follow` called for an accepted send. */
  readonly reference?: string;
};

/** One device, mailbox, phone or hook. Its methods throw only if the store fails. */
export type Destination = {
  /** Tells a recipient's destinations apart. */
  readonly name: string;
  /** Undefined: nothing was sent. */
  send(): Promise<SendOutcome | undefined>;
  /** 'lost': another send may arrive. */
  follow?(reference: string): Promise<'pending' | 'ended' | 'lost'>;
};

export type ResultListener = (result: DeliveryResult, cause: string) => void;

/** By recipient and method. 'reached': one destination has the notification, and another is still open. */
export type Progress = Map<string, 'reached' | 'ended'>;

type Subject = { readonly kind: NotificationKind; readonly id: string; readonly time?: Time };

type Dependencies = {
  readonly context: ChatContext;
  readonly deliveries: Deliveries;
  /** Aborted when the node closes. */
  readonly signal: AbortSignal;
};

/** Makes the attempts of one notification that are due now, and plans the next ones. */
export class Attempts {
  /** Of the next attempt, by the monotonic clock. Infinity: none is needed. */
  dueTime = Infinity;
  /** Something was held back, so the notification must be added again. */
  isPostponed = false;
  isReached = false;
  private loading: Promise<void> | undefined;

  /** `progress` is changed. `isFirst`: another node may have begun the notification. */
  constructor(
    private readonly dependencies: Dependencies,
    readonly subject: Subject,
    readonly progress: Progress,
    private readonly isFirst: boolean,
  ) {}

  /** False once the recipient's result for this method is final. */
  isOpen(recipient: string, method: DeliveryMethod): boolean {
    return this.progress.get(`${recipient} ${method}`) !== 'ended';
  }

  /** For a result that needs no send. */
  settle(recipient: string, method: DeliveryMethod, result: DeliveryResult, onResult: ResultListener): void {
    if (!this.progress.has(`${recipient} ${method}`)) onResult(result, '');
    this.progress.set(`${recipient} ${method}`, 'ended');
  }

  /** Reads the deliveries that another node has stored. `deliver` waits for it, so an earlier call saves time. */
  async load(): Promise<void> {
    if (this.isFirst) await (this.loading ??= this.dependencies.deliveries.load(this.subject.id));
  }

  /** The recipient's result is the best one among the destinations. It is reported after each failure, and once at the end. */
  async deliver(
    recipient: string,
    method: DeliveryMethod,
    destinations: readonly Destination[],
    onResult: ResultListener = () => undefined,
  ): Promise<void> {
    const group = `${recipient} ${method}`;
    if (!this.isOpen(recipient, method)) return;
    await this.load();
    const steps = await allOf(
      destinations.map(async (to) => {
        const step = await this.advance(`${group} ${to.name}`, method, to);
        // A device that hangs must not hold back the result of one that works.
        if (step?.result === 'accepted' && !this.progress.has(group)) {
          this.progress.set(group, 'reached');
          this.isReached = true;
          onResult('accepted', '');
        }
        return step ?? [];
      }),
    ).then((all) => all.flat());
    const dueTime = Math.min(...steps.map((one) => one.dueTime));
    const worst = (['failed', 'givenUp', 'refused'] as const)
      .map((result) => steps.find((one) => one.result === result))
      .find(Boolean);
    const isNews = dueTime === Infinity || steps.some(({ cause }) => cause !== undefined);
    if (worst && isNews && !this.progress.has(group)) onResult(worst.result, worst.cause ?? '');
    if (dueTime === Infinity) this.progress.set(group, 'ended');
    this.dueTime = Math.min(this.dueTime, dueTime);
  }

  /** `cause` is set if an attempt was made. */
  private async advance(
    name: string,
    method: DeliveryMethod,
    to: Destination,
  ): Promise<(Delivery & { readonly cause?: string }) | undefined> {
    const { context, deliveries, signal } = this.dependencies;
    const before = deliveries.get(this.subject.id, name);
    if (before && before.dueTime > context.elapsed()) return before;
    if (before?.result === 'accepted') {
      const followed = await this.follow(before, to);
      deliveries.set(this.subject.id, name, followed);
      return followed;
    }
    const outcome = await to.send();
    if (!outcome) return undefined;
    // Closing fails the request, which says nothing about the provider.
    if (signal.aborted && outcome.result !== 'accepted') {
      this.isPostponed = true;
      return undefined;
    }
    const after = this.after(before, method, outcome);
    deliveries.set(this.subject.id, name, after);
    return { ...after, cause: outcome.cause ?? '' };
  }

  private after(before: Delivery | undefined, method: DeliveryMethod, outcome: SendOutcome): Delivery {
    const { context } = this.dependencies;
    const { kind, time = Infinity } = this.subject;
    const { result, retryAfter, reference = '' } = outcome;
    const { failures = 0, losses = 0 } = before ?? {};
    const common = { time: context.now(), losses, reference };
    if (result !== 'failed')
      return {
        ...common,
        result,
        failures,
        dueTime: reference ? context.elapsed() + followInterval : Infinity,
      };
    const delay = retryDelay(ruleOf(kind, method), failures, {
      age: confirmedTime(context) - time,
      retryAfter,
    });
    if (delay === undefined) context.logger.warn({ kind, method }, 'gave up delivering a notification');
    return { ...common, ...this.retryAfter(delay), failures: failures + 1 };
  }

  private async follow(before: Delivery, to: Destination): Promise<Delivery> {
    const { now, elapsed } = this.dependencies.context;
    const state = (await to.follow?.(before.reference)) ?? 'ended';
    if (state === 'pending' && Math.abs(now() - before.time) < followPeriod)
      return { ...before, dueTime: elapsed() + followInterval };
    const ended = { ...before, time: now(), reference: '', dueTime: Infinity };
    if (state !== 'lost') return ended;
    return { ...ended, ...this.retryAfter(retryDelay(afterLoss, before.losses)), losses: before.losses + 1 };
  }

  private retryAfter(delay: number | undefined): Pick<Delivery, 'result' | 'dueTime'> {
    return delay === undefined
      ? { result: 'givenUp', dueTime: Infinity }
      : { result: 'failed', dueTime: this.dependencies.context.elapsed() + delay };
  }
}

/** Like `Promise.all`, but waits for all even if one throws. */
export async function allOf<T>(promises: readonly Promise<T>[]): Promise<T[]> {
  await Promise.allSettled(promises);
  return Promise.all(promises);
}
