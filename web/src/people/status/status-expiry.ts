import type { Time } from '../../../../src/client/types.js';
import { minute } from '../../../../src/platform/time/durations.js';

/** The choices under "Clear after". */
export const expiries = ['halfHour', 'hour', 'today', 'week', 'custom', 'never'] as const;
export type Expiry = (typeof expiries)[number];

/** When a status ends, in the device's time zone. `custom`: the value of a `datetime-local` field. NaN if that is incomplete. */
export function endOf(expiry: Expiry, custom: string, now: Time): Time | undefined {
  const date = new Date(now);
  switch (expiry) {
    case 'halfHour':
      return now + 30 * minute;
    case 'hour':
      return now + 60 * minute;
    case 'today':
      return date.setHours(24, 0, 0, 0);
    case 'week':
      // Weeks end on Sunday night.
      return date.setHours(24 * (8 - (date.getDay() || 7)), 0, 0, 0);
    case 'custom':
      return new Date(custom).getTime();
    case 'never':
      return undefined;
  }
}

/** The value of a `datetime-local` field. */
export function fieldValueOf(time: Time): string {
  return new Date(time - new Date(time).getTimezoneOffset() * minute).toISOString().slice(0, 16);
}
