import { encodeKey, rangeOf } from '../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../storage/kv/store.js';

/** Presses are in their bot's partition, ephemeral replies in their recipient's. */
export const interactionKeys = {
  press: (botId: string, id: string): Key => encodeKey(['u', botId, 'ip', id]),
  presses: (botId: string): KeyRange => rangeOf(['u', botId, 'ip']),
  pressHead: (botId: string): Key => encodeKey(['u', botId, 'ipn']),
  reply: (accountId: string, id: string): Key => encodeKey(['u', accountId, 'ie', id]),
  replies: (accountId: string): KeyRange => rangeOf(['u', accountId, 'ie']),
  replyHead: (accountId: string): Key => encodeKey(['u', accountId, 'ien']),
  tombstone: (accountId: string, id: string): Key => encodeKey(['u', accountId, 'it', id]),
  tombstones: (accountId: string): KeyRange => rangeOf(['u', accountId, 'it']),
  commands: (botId: string): Key => encodeKey(['u', botId, 'ic']),
  timer: (time: number, accountId: string): Key => encodeKey(['s', 'service', 'ix', time, accountId]),
  /** Of all accounts, the earliest first. */
  timers: (): KeyRange => rangeOf(['s', 'service', 'ix']),
};
