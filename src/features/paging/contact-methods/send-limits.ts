import { createHash } from 'node:crypto';
import { Semaphore } from '../../../chat/concurrency/semaphore.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Time } from '../../../chat/context/types.js';
import { transact } from '../../../chat/store-access/transaction.js';
import { contactLimits } from '../../../model/content/contact-methods.js';
import type { PagingSettings } from '../../../model/content/contact-methods.js';
import type { ContactKind } from '../../../model/content/urgent-timeline.js';
import { day } from '../../../platform/time/durations.js';
import { contactTables } from './tables.js';
import type { StoredMethod, UsageRecord } from './tables.js';

const burst = 15 * 60_000;
/** Milliseconds between two calls to one person, so that a call doesn't find the line busy with another page. */
export const callGap = 60_000;
/** Milliseconds after which a send that a limit has held back is tried again. */
export const limitedDelay = 60_000;
/** The workspace's counters have one entry for so many milliseconds, which keeps their rows small. */
const workspaceSlot = 10 * 60_000;

export const workspace = 'workspace';

/** At most `most` sends within `window` milliseconds, up to a day. */
export type Allowance = {
  readonly owner: string;
  readonly counter: string;
  readonly most: number;
  readonly window: number;
};

export function isPhone(kind: ContactKind): kind is 'sms' | 'voice' {
  return kind === 'sms' || kind === 'voice';
}

export function workspaceLimit(settings: PagingSettings, kind: 'sms' | 'voice'): number {
  return kind === 'sms' ? settings.workspaceSmsPerDay : settings.workspaceCallsPerDay;
}

/** Tests, drills, notices and repeated calls aren't essential. They leave half of each limit to new pages. */
export function sendAllowances(
  settings: PagingSettings,
  accountId: string,
  kind: ContactKind,
  isEssential: boolean,
): readonly Allowance[] {
  if (!isPhone(kind)) return [];
  const isSms = kind === 'sms';
  return [
    { owner: accountId, most: isSms ? settings.smsBurst : settings.callBurst, window: burst },
    { owner: accountId, most: isSms ? settings.smsPerDay : settings.callsPerDay, window: day },
    { owner: workspace, most: workspaceLimit(settings, kind), window: day },
  ].map((one) => ({ ...one, counter: kind, most: isEssential ? one.most : Math.ceil(one.most / 2) }));
}

/** Codes go to addresses that nobody has verified, so they have counters of their own and can't use up those of pages. */
export function codeAllowances(accountId: string, { kind, address }: StoredMethod): readonly Allowance[] {
  // Too short to identify the address, which must be gone once its method is removed.
  const hash = createHash('sha256').update(address).digest('hex').slice(0, 4);
  return [
    { owner: accountId, counter: 'code', most: contactLimits.codesPerPerson },
    { owner: workspace, counter: `code ${hash}`, most: contactLimits.codesPerAddress },
    ...(isPhone(kind)
      ? [{ owner: workspace, counter: 'code', most: contactLimits.phoneCodesPerWorkspace }]
      : []),
  ].map((one) => ({ ...one, window: day }));
}

export function countWithin(usage: UsageRecord | undefined, now: Time, window: number): number {
  return slotsWithin(usage, now, window).reduce((sum, [, count = 0]) => sum + count, 0);
}

/** A time that a wrong clock has put into the future must not count forever. */
function slotsWithin(usage: UsageRecord | undefined, now: Time, window: number): UsageRecord['slots'] {
  return (usage?.slots ?? []).filter(([time = 0]) => Math.abs(now - time) < window);
}

/** Counts sends in the store, so that the limits hold for all nodes together. It works in a full store. */
export class SendLimits {
  /** The sends of one page would fail each other's checks of the workspace's counter. */
  private readonly turns = new Semaphore(1);

  constructor(private readonly context: ChatContext) {}

  /** Counts one send at `time`, or else returns the first allowance that is used up. */
  async charge(allowances: readonly Allowance[], time = this.context.now()): Promise<Allowance | undefined> {
    return this.add(allowances, time, 1);
  }

  /** Takes back the `charge` with these arguments. */
  async refund(allowances: readonly Allowance[], time: Time): Promise<void> {
    await this.add(allowances, time, -1);
  }

  private async add(
    allowances: readonly Allowance[],
    now: Time,
    amount: 1 | -1,
  ): Promise<Allowance | undefined> {
    if (allowances.length === 0) return undefined;
    const nameOf = ({ owner, counter }: Allowance): string => `${owner} ${counter}`;
    const counters = [...new Map(allowances.map((one) => [nameOf(one), one])).values()];
    return this.turns.run(async () =>
      transact(this.context.store, async (tx) => {
        const rows = await tx.read(
          counters.map(({ owner, counter }) => contactTables.usage.at(owner, counter)),
        );
        const usages = new Map(counters.map((one, i) => [nameOf(one), rows[i]?.record]));
        const full = allowances.find(
          (one) => countWithin(usages.get(nameOf(one)), now, one.window) >= one.most,
        );
        if (full && amount > 0) return full;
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
        return undefined;
      }),
    );
  }
}
