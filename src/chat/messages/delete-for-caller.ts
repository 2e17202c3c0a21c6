import type { Store } from '../../storage/kv/store.js';
import type { Caller } from '../context/types.js';
import { ChatError } from '../errors/chat-error.js';
import type { Access } from '../membership/access.js';
import { entryAt, type EntryRow } from '../membership/conversation-entries.js';
import { readMessages, type StoredMessage } from '../message-log/message-log.js';
import { transactAs } from '../people/account-lookup.js';
import { read } from '../store-access/read-rows.js';
import { tables } from '../tables/tables.js';

/** Deletes messages for the caller only: all of them or none. */
export async function deleteForCaller(
  store: Store,
  { accountId }: Caller,
  access: Access,
  seqs: readonly number[],
): Promise<void> {
  const { id, self } = access;
  await transactAs(store, accountId, async (tx) => {
    const { messages } = await readMessages(
      store,
      seqs.map((from) => ({ id, from })),
    );
    const [entry, marks] = await read(store, [
      entryAt(accountId, id),
      seqs.map((seq) => tables.hidden.at(accountId, id, seq)),
    ]);
    if (!entry) throw new ChatError('CONVERSATION_NOT_FOUND');
    if (messages.some((found) => found.length === 0)) throw new ChatError('MESSAGE_NOT_FOUND');
    const fresh = messages.flat().filter((_, i) => !marks[i]);
    if (fresh.length === 0) return;
    for (const { seq, record } of fresh)
      tx.put(tables.hidden.at(accountId, id, seq), { own: record.sender === self });
    tx.replace(entry, afterHiding(entry.record, fresh, self));
    tx.useReserve();
  });
}

function afterHiding(
  entry: EntryRow['record'],
  fresh: readonly StoredMessage[],
  self: number,
): EntryRow['record'] {
  if ('joined' in entry)
    return { ...entry, lastHidden: Math.max(entry.lastHidden, ...fresh.map(({ seq }) => seq)) };
  const unread = fresh.filter(({ seq, record }) => record.sender !== self && seq > entry.readSeq);
  return { ...entry, hiddenUnread: entry.hiddenUnread + unread.length };
}
