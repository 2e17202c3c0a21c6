import { StoreError } from '../../storage/kv/store-error.js';
import type { Time } from './types.js';

/** A stored time as exports and account files show it. Throws CORRUPT. */
export function isoTime(time: Time): string {
  const date = new Date(time);
  if (Number.isNaN(date.getTime())) throw new StoreError('CORRUPT', 'a stored time is no date');
  return date.toISOString();
}
