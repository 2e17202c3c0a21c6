// When to order. The reasons for the numbers are in docs/development/design/network.md#public-certificates.
import type { Time } from '../../chat/context/types.js';
import { backOffDelay } from '../../platform/retry/back-off.js';
import { day, hour, minute } from '../../platform/time/durations.js';
import type { OrderRecord } from './acme-tables.js';

export type Validity = { readonly from: Time; readonly until: Time };

/**
 * `cluster`, `server`: the host of `url`, in a cluster or on a single server. `node`: a node's own name.
 * `zone`: the wildcard.
 */
export type NameKind = 'cluster' | 'server' | 'node' | 'zone';

export type Failure = {
  readonly kind: NameKind;
  /** Consecutive ones, including this one. */
  readonly failures: number;
  /** Whether it counts against the CA's limit of failed validations. */
  readonly isValidation: boolean;
  readonly requested: boolean;
  /** Of the current certificate. */
  readonly validity: Validity | undefined;
};

/** Let's Encrypt allows five failed validations of a name at once, and five more in each hour. */
const validationBurst = 5;
const validationInterval = 15 * minute;
/** The longest window of Let's Encrypt's limits. */
export const maxRetryAfter = 7 * day;

/** When a third of the lifetime is left, or half of a short one. */
export function renewTime({ from, until }: Validity): Time {
  const lifetime = until - from;
  return Math.round(until - lifetime / (lifetime < 10 * day ? 2 : 3));
}

/** Halfway from `renewTime` to the expiry. Whatever the CA suggests, the rest is needed for retries and repairs. */
export function latestRenewTime(validity: Validity): Time {
  return Math.round((renewTime(validity) + validity.until) / 2);
}

/** Milliseconds after an issuance. Without them, a clock that is far ahead would order certificates without end. */
export function successDelay({ from, until }: Validity): number {
  return Math.round((until - from) / 10);
}

/** The same if the CA calls a certificate due from the start. Keeps to Let's Encrypt's five certificates a week. */
export function impatientDelay(validity: Validity): number {
  return Math.min(successDelay(validity), 36 * hour);
}

/** Milliseconds after a failure. */
export function failureDelay({ kind, failures, isValidation, requested, validity }: Failure): number {
  const doubling = (first: number, longest: number) => backOffDelay(failures - 1, { first, longest });
  // The next validation may pick a live address. One attempt is left for the operator.
  if (isValidation && (validity || (requested && kind !== 'zone')) && failures < validationBurst - 1)
    return 0;
  // This name may well be private.
  if (kind === 'node' && !validity) return doubling(isValidation ? minute : 5_000, day);
  // The wildcard leaves most attempts to HTTP-01, because the CA counts both against the host of `url`.
  const [often, hourly] = kind === 'zone' ? [8, 200] : [100, 800];
  const usual = failures < often ? validationInterval : failures < hourly ? hour : day;
  const max = validity ? Math.min(usual, Math.ceil((validity.until - validity.from) / 20)) : usual;
  if (!isValidation) return doubling(5_000, Math.min(max, hour));
  // A new cluster saves its attempts for the starts of its other nodes.
  return kind !== 'cluster' && !validity ? doubling(minute, max) : max;
}

/** Whether the CA's Retry-After has yet to pass. */
export function isBlocked(order: OrderRecord, now: Time): boolean {
  return now < order.blockedUntil && !wasClockAhead(order, now);
}

/** `justStarted`: this node's absence or its former settings may have caused the failures. */
export function mayAttempt(order: OrderRecord, now: Time, justStarted: boolean): boolean {
  if (isBlocked(order, now)) return false;
  if (now >= order.retryTime || wasClockAhead(order, now)) return true;
  if (!justStarted || order.failures === 0) return false;
  return order.failures < validationBurst || now >= order.attemptTime + validationInterval;
}

function wasClockAhead({ attemptTime }: OrderRecord, now: Time): boolean {
  return attemptTime > now + hour;
}
