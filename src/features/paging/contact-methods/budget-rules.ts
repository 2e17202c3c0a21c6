// What a limit on sending allows, whether it is Holdfast's own or a provider's
// (docs/development/design/notifications.md#the-budget).
import { createHash } from 'node:crypto';
import type { Time } from '../../../chat/context/types.js';
import { contactLimits, type PagingSettings } from '../../../model/content/contact-methods.js';
import type { ContactKind } from '../../../model/content/urgent-timeline.js';
import { day, minute } from '../../../platform/time/durations.js';
import type { Quota } from './paging-providers.js';
import type { StoredMethod, UsageRecord } from './tables.js';

/** The order of sends, with the share of a limit that each class leaves. Tests and drills count as notices. */
const reserves = { first: 0, repeat: 1 / 3, notice: 1 / 2, cleanup: 2 / 3 };
/** A larger limit has the reserves of this one. A third of a month's quota would stop repeats for days. */
const largestLimit = 1_000;

const burst = 15 * minute;
/** Milliseconds between two calls to one person, so that a call doesn't find the line busy with another page. */
export const callGap = minute;
/** Milliseconds after which a send that a limit has held back is tried again at the latest. */
export const limitedDelay = minute;
/** Milliseconds that a page waits at most to be combined with others. */
const maxSpacing = 5 * minute;

export const workspace = 'workspace';

export type SendClass = keyof typeof reserves;

/** At most `most` sends within `window` milliseconds, up to a day. */
export type Allowance = {
  readonly owner: string;
  readonly counter: string;
  readonly most: number;
  readonly window: number;
  /** Its second half is spread over the window. */
  readonly isSpaced?: boolean;
  /** It only makes sends take turns. */
  readonly isQueue?: boolean;
};

/** `wait`: milliseconds until the next try. `isQueued`: the send will go then, so the person counts as reached. */
export type Hold = { readonly wait: number; readonly isQueued: boolean };

export function reserveOf(sendClass: SendClass, most: number): number {
  return Math.floor(Math.min(most, largestLimit) * reserves[sendClass]);
}

/** Only first notifications are still sent. */
export function isReserveOnly({ left, most }: Quota): boolean {
  return left <= reserveOf('repeat', most);
}

export function isPhone(kind: ContactKind): kind is 'sms' | 'voice' {
  return kind === 'sms' || kind === 'voice';
}

export function workspaceLimit(settings: PagingSettings, kind: 'sms' | 'voice'): number {
  return kind === 'sms' ? settings.workspaceSmsPerDay : settings.workspaceCallsPerDay;
}

/** The limits on cost, as far as this class may use them. */
export function sendAllowances(
  settings: PagingSettings,
  accountId: string,
  kind: ContactKind,
  sendClass: SendClass,
): readonly Allowance[] {
  if (!isPhone(kind)) return [];
  const isSms = kind === 'sms';
  const personal = { owner: accountId, isSpaced: sendClass === 'first' };
  return [
    { ...personal, most: isSms ? settings.smsBurst : settings.callBurst, window: burst },
    { ...personal, most: isSms ? settings.smsPerDay : settings.callsPerDay, window: day },
    { owner: workspace, most: workspaceLimit(settings, kind), window: day },
  ].map((one) => ({ ...one, counter: kind, most: one.most - reserveOf(sendClass, one.most) }));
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

/** Whether a person has used half of this allowance, so that their pages are combined. */
export function isLow(allowance: Allowance, usage: UsageRecord | undefined, now: Time): boolean {
  const { most, window, isSpaced = false } = allowance;
  return isSpaced && countWithin(usage, now, window) >= most / 2;
}

/** Undefined: one more send is allowed now. */
export function holdOf(allowance: Allowance, usage: UsageRecord | undefined, now: Time): Hold | undefined {
  const { most, window, isQueue = false } = allowance;
  const left = most - countWithin(usage, now, window);
  const ages = slotsWithin(usage, now, window).map(([time = 0]) => Math.abs(now - time));
  const [newest, oldest] = [Math.min(...ages), Math.max(...ages)];
  if (left <= 0) return { wait: Math.min(window - oldest, limitedDelay), isQueued: isQueue };
  if (!isLow(allowance, usage, now)) return undefined;
  // The spacing grows with each send, so the first waits are short, and the rest lasts until the oldest send expires.
  const spacing = Math.min(Math.floor((window - oldest + newest) / 2 ** left), maxSpacing);
  const wait = spacing - newest;
  return wait > 0 ? { wait: Math.min(wait, limitedDelay), isQueued: wait <= limitedDelay } : undefined;
}

export function countWithin(usage: UsageRecord | undefined, now: Time, window: number): number {
  return slotsWithin(usage, now, window).reduce((sum, [, count = 0]) => sum + count, 0);
}

/** A time that a wrong clock has put into the future must not count forever. */
export function slotsWithin(usage: UsageRecord | undefined, now: Time, window: number): UsageRecord['slots'] {
  return (usage?.slots ?? []).filter(([time = 0]) => Math.abs(now - time) < window);
}
