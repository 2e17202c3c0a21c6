import type { ReminderRequest, ReminderTarget } from '../../model/reminder.js';
import { encodeKey, rangeOf } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';

export const reminderKeys = {
  reminder: (accountId: string, { conversationId, seq }: ReminderTarget): Key =>
    encodeKey(['u', accountId, 'rm', conversationId, seq]),
  all: (accountId: string): KeyRange => rangeOf(['u', accountId, 'rm']),
  head: (accountId: string): Key => encodeKey(['u', accountId, 'rmn']),
  timer: (accountId: string, { remindTime, conversationId, seq }: ReminderRequest): Key =>
    encodeKey(['s', 'service', 'rm', remindTime, accountId, conversationId, seq]),
  /** Of all people, the earliest first. */
  timers: (): KeyRange => rangeOf(['s', 'service', 'rm']),
};
