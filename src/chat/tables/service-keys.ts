import { encodeKey, rangeOf } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';

/**
 * The two parts of the audit log: actions of administrators, and sign-ins. They are separate so that many
 * sign-ins can't displace the actions.
 */
export type LogPart = 'acts' | 'sign-ins';

const logKinds = { acts: 'a', 'sign-ins': 'i' } as const;

/** Keys of the service's partition: the data that administrators change. */
export const serviceKeys = {
  /** Both parts share one sequence of numbers. */
  log: (part: LogPart, number: number): Key => encodeKey(['s', 'service', logKinds[part], number]),
  logPart: (part: LogPart): KeyRange => rangeOf(['s', 'service', logKinds[part]]),
};
