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
  all: (): KeyRange => rangeOf(['s']),
  staff: (): Key => encodeKey(['s', 'service', 'r']),
  order: (folded: string): Key => encodeKey(['s', 'service', 'o', folded]),
  holds: (): Key => encodeKey(['s', 'service', 'l']),
  /** Time of the last backup. */
  backup: (): Key => encodeKey(['s', 'service', 'b']),
  settings: (): Key => encodeKey(['s', 'service', 'p']),
  setup: (): Key => encodeKey(['s', 'service', 'ps']),
  invitation: (id: string): Key => encodeKey(['s', 'service', 'v', id]),
  invitations: (): KeyRange => rangeOf(['s', 'service', 'v']),
  reset: (accountId: string): Key => encodeKey(['s', 'service', 'w', accountId]),
  orders: (): KeyRange => rangeOf(['s', 'service', 'o']),
  /** What a person has through its groups at a provider (src/chat/single-sign-on/identities/group-sync.ts). */
  grant: (accountId: string, source: string): Key => encodeKey(['s', 'service', 'g', accountId, source]),
  grantsOf: (accountId: string): KeyRange => rangeOf(['s', 'service', 'g', accountId]),
  team: (name: string): Key => encodeKey(['s', 'service', 'tm', name]),
  teams: (): KeyRange => rangeOf(['s', 'service', 'tm']),
  suspension: (accountId: string): Key => encodeKey(['s', 'service', 'u', accountId]),
  suspensions: (): KeyRange => rangeOf(['s', 'service', 'u']),
  report: (conversationId: string, seq: number): Key => encodeKey(['s', 'service', 'q', conversationId, seq]),
  reports: (): KeyRange => rangeOf(['s', 'service', 'q']),
  reported: (): Key => encodeKey(['s', 'service', 'qn']),
  logHead: (): Key => encodeKey(['s', 'service', 'h']),
  /** Both parts share one sequence of numbers. */
  log: (part: LogPart, number: number): Key => encodeKey(['s', 'service', logKinds[part], number]),
  logPart: (part: LogPart): KeyRange => rangeOf(['s', 'service', logKinds[part]]),
};
