import type { Verdict } from '../../../chat/commits/messages/message-operations.js';
import type { Reach } from '../../../chat/tables/urgent-tables.js';
import type { LoggedDelivery } from '../../../chat/urgent/delivery-log.js';
import type { DeliveryMethod } from '../../../model/content/urgent-timeline.js';
import type { Aim } from './audience.js';

/** Milliseconds after which an attempt that has notified nobody falls through, although a hanging service may still take it. */
const verdictTimeout = 10_000;

/** A delivery, with the people who were notified if it was accepted. A hook can stand for many, or for none. */
export type Report = Pick<LoggedDelivery, 'recipient' | 'method' | 'result'> & {
  readonly accountIds: readonly string[];
};

/** What one attempt has achieved so far. */
export class AttemptResults {
  /** Not in the timeline yet. */
  readonly unrecorded: LoggedDelivery[] = [];
  private readonly notified = new Map<DeliveryMethod, Set<string>>();
  /** The methods whose first try has not ended. */
  private readonly untried: Set<DeliveryMethod>;
  private deadline = Infinity;

  constructor(methods: readonly DeliveryMethod[]) {
    this.untried = new Set(methods);
  }

  get reach(): Reach {
    const methods = [...this.notified.keys()];
    return methods.some((one) => one !== 'app') ? 'delivered' : methods.length > 0 ? 'app' : 'none';
  }

  /** A try begins. The wait for the store before the first one says nothing about the people. `now`: monotonic. */
  begin(now: number): void {
    this.deadline = Math.min(this.deadline, now + verdictTimeout);
  }

  add({ accountIds, ...delivery }: Report & LoggedDelivery): void {
    this.unrecorded.push(delivery);
    if (delivery.result === 'accepted') for (const id of accountIds) this.notify(delivery.method, id);
  }

  /** Without an entry in the timeline, which contact methods write by themselves. */
  notify(method: DeliveryMethod, accountId: string): void {
    this.notified.set(method, (this.notified.get(method) ?? new Set<string>()).add(accountId));
  }

  /** Whether a push or an open app has reached the person. Undefined while a first try may still do so. */
  isAlerted(accountId: string): boolean | undefined {
    const methods = ['push', 'app'] as const;
    if (methods.some((method) => this.notified.get(method)?.has(accountId))) return true;
    return methods.some((method) => this.untried.has(method)) ? undefined : false;
  }

  tried(method: DeliveryMethod): void {
    this.untried.delete(method);
  }

  isOverdue(now: number): boolean {
    return now >= this.deadline;
  }

  /** Undefined while a first try may still reach somebody. It never waits for retries. */
  outcome({ accountIds, methods, isAnswered }: Aim, now: number): Verdict['outcome'] {
    if (isAnswered) return 'reached';
    if (accountIds.length === 0) return 'noRecipients';
    if (methods.some((method) => accountIds.some((id) => this.notified.get(method)?.has(id))))
      return 'reached';
    return this.isOverdue(now) || !methods.some((method) => this.untried.has(method))
      ? 'reachedNobody'
      : undefined;
  }
}
