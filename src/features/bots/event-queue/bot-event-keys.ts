import { decodeKey, encodeKey, rangeOf } from '../../../storage/kv/key-codec.js';
import type { Key, KeyRange } from '../../../storage/kv/store.js';

type Token = { readonly accountId: string; readonly sessionId: string };

/** The event queue of each token, in its bot's partition. `since`: that of the conversation's cursor. */
export const botEventKeys = {
  queue: ({ accountId, sessionId }: Token): Key => encodeKey(['u', accountId, 'bq', sessionId]),
  event: ({ accountId, sessionId }: Token, id: string): Key =>
    encodeKey(['u', accountId, 'bqe', sessionId, id]),
  events: ({ accountId, sessionId }: Token): KeyRange => rangeOf(['u', accountId, 'bqe', sessionId]),
  cursor: ({ accountId, sessionId }: Token, conversationId: string): Key =>
    encodeKey(['u', accountId, 'bqc', sessionId, conversationId]),
  change: (
    { accountId, sessionId }: Token,
    conversationId: string,
    since: number,
    seq: number,
    id: string,
  ): Key => encodeKey(['u', accountId, 'bqk', sessionId, conversationId, since, seq, id]),
  changes: ({ accountId, sessionId }: Token, conversationId: string, since: number, seq: number): KeyRange =>
    rangeOf(['u', accountId, 'bqk', sessionId, conversationId, since, seq]),
  /** `conversationId`: '' unless it is the key of a cursor or a change. */
  placeOf: (key: Key): { sessionId: string; conversationId: string; isChange: boolean } => {
    const [, , kind, sessionId = '', id = ''] = decodeKey(key).map(String);
    return { sessionId, conversationId: kind === 'bqe' ? '' : id, isChange: kind === 'bqk' };
  },
  /** Of all tokens. */
  all: (botId: string): KeyRange[] => ['bq', 'bqe', 'bqc', 'bqk'].map((kind) => rangeOf(['u', botId, kind])),
};
