import { decodeKey, encodeKey, isWithin, rangeOf } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';

/** Keys of drills and of expiry warnings. */
export const drillKeys = {
  drill: (id: string): Key => encodeKey(['s', 'service', 'dr', id]),
  drills: (): KeyRange => rangeOf(['s', 'service', 'dr']),
  result: (id: string, accountId: string): Key => encodeKey(['s', 'service', 'drp', id, accountId]),
  results: (id: string): KeyRange => rangeOf(['s', 'service', 'drp', id]),
  /** The first parts of the keys of a person's deliveries, which are rows as in an urgent message's timeline. */
  deliveryPrefix: (id: string, accountId: string): readonly string[] => [
    's',
    'service',
    'drt',
    id,
    accountId,
  ],
  deliveriesTo: (id: string, accountId: string): KeyRange => rangeOf(['s', 'service', 'drt', id, accountId]),
  deliveries: (id: string): KeyRange => rangeOf(['s', 'service', 'drt', id]),
  schedule: (): Key => encodeKey(['s', 'service', 'drs']),
  warning: (accountId: string, sessionId: string): Key =>
    encodeKey(['s', 'service', 'drw', accountId, sessionId]),
  warningsOf: (accountId: string): KeyRange => rangeOf(['s', 'service', 'drw', accountId]),
  warnings: (): KeyRange => rangeOf(['s', 'service', 'drw']),
};

const allResults = rangeOf(['s', 'service', 'drp']);

/** The account's id, if the key is that of a person's result. */
export function drilledAccount(key: Key): string | undefined {
  return isWithin(key, allResults) ? String(decodeKey(key).at(-1)) : undefined;
}
