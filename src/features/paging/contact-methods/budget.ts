import { Semaphore } from '../../../chat/concurrency/semaphore.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Time } from '../../../chat/context/types.js';
import { transact } from '../../../chat/store-access/transaction.js';
import type { PagingSettings } from '../../../model/content/contact-methods.js';
import type { ContactKind } from '../../../model/content/urgent-timeline.js';
import { day, minute } from '../../../platform/time/durations.js';
import {
  holdOf,
  isLow,
  sendAllowances,
  slotsWithin,
  workspace,
  type Allowance,
  type Hold,
  type SendClass,
} from './budget-rules.js';
import type { Recipient } from './contact-rows.js';
import type { PagingProviders } from './paging-providers.js';
import { ProviderBudget } from './provider-budget.js';
import { contactTables } from './tables.js';

/** The workspace's counters have one entry for so many milliseconds, which keeps their rows small. */
const workspaceSlot = 10 * minute;

/** `isLow`: the person's pages should be combined. `refund`: call it if the send fails, or an outage would use up the limits. */
export type Grant = { readonly isLow: boolean; refund(): Promise<unknown> };

/**
 * Every send to a contact method asks here first. Holdfast's own limits are counted in the store, so that they hold for
 * all nodes together, also in a full store. Each provider counts its limits itself.
 */
export class Budget {
  /** The sends of one page would fail each other's checks of the workspace's counter. */
  private readonly turns = new Semaphore(1);
  private readonly providerBudgets = new Map<ContactKind, ProviderBudget>();
  private readonly closing = new AbortController();

  constructor(
    private readonly context: ChatContext,
    private readonly providers: PagingProviders,
  ) {}

  close(): void {
    this.closing.abort();
  }

  ofProvider(kind: ContactKind): ProviderBudget {
    const { context, providers, providerBudgets, closing } = this;
    const budget =
      providerBudgets.get(kind) ??
      new ProviderBudget({
        elapsed: () => context.elapsed(),
        rate: providers.rates?.[kind],
        readQuota: async () => providers.quota?.(kind, closing.signal),
      });
    providerBudgets.set(kind, budget);
    return budget;
  }

  /** Counts one send against all limits of its person, the workspace and the provider, and against `further` ones. */
  async spend(
    { accountId, method: { kind } }: Recipient,
    sendClass: SendClass,
    settings: PagingSettings,
    further: readonly Allowance[] = [],
  ): Promise<Grant | Hold> {
    const wait = await this.ofProvider(kind).take(sendClass);
    if (wait > 0) return { wait, isQueued: false };
    return this.charge([...sendAllowances(settings, accountId, kind, sendClass), ...further]);
  }

  /** Counts one send against only these allowances. */
  async charge(allowances: readonly Allowance[]): Promise<Grant | Hold> {
    return this.add(allowances, 1);
  }

  /** `chargeTime`: of the send that is refunded. */
  private async add(
    allowances: readonly Allowance[],
    amount: 1 | -1,
    chargeTime?: Time,
  ): Promise<Grant | Hold> {
    if (allowances.length === 0) return { isLow: false, refund: () => Promise.resolve() };
    const nameOf = ({ owner, counter }: Allowance): string => `${owner} ${counter}`;
    const counters = [...new Map(allowances.map((one) => [nameOf(one), one])).values()];
    return this.turns.run(async () => {
      const now = chargeTime ?? this.context.now();
      return transact<Grant | Hold>(this.context.store, async (tx) => {
        const rows = await tx.read(
          counters.map(({ owner, counter }) => contactTables.usage.at(owner, counter)),
        );
        const usages = new Map(counters.map((one, i) => [nameOf(one), rows[i]?.record]));
        const holds = allowances.flatMap((one) => holdOf(one, usages.get(nameOf(one)), now) ?? []);
        if (holds.length > 0 && amount > 0)
          return {
            wait: Math.max(...holds.map(({ wait }) => wait)),
            isQueued: holds.every(({ isQueued }) => isQueued),
          };
        for (const one of counters) {
          const slot = one.owner === workspace ? now - (now % workspaceSlot) : now;
          const counts = new Map(
            slotsWithin(usages.get(nameOf(one)), now, day).map(([time = 0, count = 0]) => [time, count]),
          );
          counts.set(slot, (counts.get(slot) ?? 0) + amount);
          const slots = [...counts].filter(([, count]) => count > 0);
          tx.put(contactTables.usage.at(one.owner, one.counter), { slots });
        }
        tx.useReserve();
        return {
          isLow: allowances.some((one) => isLow(one, usages.get(nameOf(one)), now)),
          refund: async () => this.add(allowances, -1, now),
        };
      });
    });
  }
}
