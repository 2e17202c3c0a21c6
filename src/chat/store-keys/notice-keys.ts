import { encodeKey, rangeOf } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';

/** `subject`: see `subjectOf` in src/chat/notices/notice-rows.ts. */
export const noticeKeys = {
  notice: (accountId: string, subject: string): Key => encodeKey(['u', accountId, 'nt', subject]),
  all: (accountId: string): KeyRange => rangeOf(['u', accountId, 'nt']),
  head: (accountId: string): Key => encodeKey(['u', accountId, 'ntn']),
  pointer: (accountId: string, method: string): Key => encodeKey(['s', 'service', 'nt', accountId, method]),
  pointers: (): KeyRange => rangeOf(['s', 'service', 'nt']),
  outcome: (subject: string): Key => encodeKey(['s', 'service', 'nto', subject]),
  outcomes: (): KeyRange => rangeOf(['s', 'service', 'nto']),
  emptyStep: (groupId: string, step: number): Key => encodeKey(['s', 'service', 'nts', groupId, step]),
  emptyStepsOf: (groupId: string): KeyRange => rangeOf(['s', 'service', 'nts', groupId]),
  emptySteps: (): KeyRange => rangeOf(['s', 'service', 'nts']),
};
