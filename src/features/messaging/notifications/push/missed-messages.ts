import { isGroupId } from '../../../../chat/context/ids.js';
import { readEntryPages } from '../../../../chat/membership/conversation-entries.js';
import { read } from '../../../../chat/store-access/read-rows.js';
import { tables } from '../../../../chat/tables/tables.js';
import type { Store } from '../../../../storage/kv/store.js';
import { messageEvent, type PushEvent } from './push-events.js';

/** Number of a conversation's messages that are looked at, from the newest one back. */
const most = 50;

/**
 * Finds the messages that were stored after a revision, in the conversations of these people, where the store has forgotten
 * its history: a single server does so when it starts.
 */
export async function* missedMessages(
  store: Store,
  accountIds: Iterable<string>,
  after: number,
): AsyncGenerator<{ readonly revision: number; readonly events: readonly PushEvent[] }> {
  const known = new Set<string>();
  for (const accountId of accountIds) {
    for (const entries of [tables.entry.range(accountId), tables.groupEntry.range(accountId)]) {
      for await (const page of readEntryPages<unknown>(store, entries)) {
        const ids = page.ids.filter((id) => !known.has(id));
        for (const id of ids) known.add(id);
        const places = ids.map((id) => (isGroupId(id) ? tables.groupHead.at(id) : tables.head.at(id)));
        for (const head of await read(store, places)) {
          if (!head || head.revision <= after) continue;
          const [id] = head.parts;
          const end = head.record.seq + 1;
          const [messages] = await read(store, [
            tables.message.between([id, Math.max(1, end - most)], [id, end]),
          ]);
          const missed = messages.filter(({ revision }) => revision > after);
          const events = missed.flatMap(({ parts, record }) => messageEvent(...parts, record) ?? []);
          if (missed.length > 0) yield { revision: head.revision, events };
        }
      }
    }
  }
}
