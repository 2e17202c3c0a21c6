import type { Entry, Store } from '../../storage/kv/store.js';
import type { Caller } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import type { Access } from '../membership/access.js';
import { encodeEntry, encodeGroupEntry } from '../membership/conversation-entries.js';
import { readMessages } from '../message-log/message-log.js';
import type { StoredMessage } from '../message-log/message-log.js';
import { callerProfile, profileCheck } from '../people/account-lookup.js';
import { tables } from '../tables/tables.js';
import { applied, optimistically } from '../store-access/optimistic.js';

/** Deletes messages for the caller only: all of them or none. */
export async function deleteForCaller(
  store: Store,
  { accountId }: Caller,
  access: Access,
  seqs: readonly number[],
): Promise<void> {
  const { id, kind, self } = access;
  const entryKey = kind === 'group' ? tables.groupEntry.key(accountId, id) : tables.entry.key(accountId, id);
  await optimistically(async () => {
    const profile = await callerProfile(store, accountId);
    const { messages } = await readMessages(
      store,
      seqs.map((from) => ({ id, from })),
    );
    const own = await store.read([
      { key: entryKey },
      ...seqs.map((seq) => ({ key: tables.hidden.key(accountId, id, seq) })),
    ]);
    const entry = own.results[0]?.[0];
    if (!entry) throw new ChatError('CONVERSATION_NOT_FOUND');
    const fresh: StoredMessage[] = [];
    seqs.forEach((_, i) => {
      const message = messages[i]?.[0];
      if (!message) throw new ChatError('MESSAGE_NOT_FOUND');
      if (!own.results[i + 1]?.[0]) fresh.push(message);
    });
    if (fresh.length === 0) return true;
    const marks = fresh.map(({ seq, record }) => ({
      type: 'put' as const,
      key: tables.hidden.key(accountId, id, seq),
      value: tables.hidden.encode({ own: record.sender === self }),
    }));
    const value = kind === 'group' ? ofGroup(entry, fresh) : ofTwo(entry, fresh, self);
    return applied(
      await store.commit({
        reserve: true,
        checks: [profileCheck(accountId, profile), { key: entryKey, revision: entry.revision }],
        writes: [...marks, { type: 'put', key: entryKey, value }],
      }),
    );
  });
}

/** The new entry of a direct conversation. It also counts how many unread messages are hidden. */
function ofTwo({ value }: Entry, fresh: readonly StoredMessage[], self: number): Uint8Array {
  const entry = tables.entry.decode(value);
  const unread = fresh.filter(({ seq, record }) => record.sender !== self && seq > entry.readSeq);
  return encodeEntry({ ...entry, hiddenUnread: entry.hiddenUnread + unread.length });
}

function ofGroup({ value }: Entry, fresh: readonly StoredMessage[]): Uint8Array {
  const entry = tables.groupEntry.decode(value);
  const lastHidden = Math.max(entry.lastHidden, ...fresh.map(({ seq }) => seq));
  return encodeGroupEntry({ ...entry, lastHidden });
}
