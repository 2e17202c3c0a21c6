import type { Change, ChangeBatch, Store } from '../../../storage/kv/store.js';
import { isGroupId } from '../../../chat/context/ids.js';
import { readEntryPages } from '../../../chat/membership/conversation-entries.js';
import { tables } from '../../../chat/tables/tables.js';
import { readAll } from '../../../chat/store-access/read-all.js';

/** Number of a conversation's messages that are looked at, from the newest one back. */
const most = 50;

/**
 * Finds the messages that were stored after a revision, in the conversations of these people, where the store has forgotten
 * its history: a single server does so when it starts. They come as the changes that stored them.
 */
export async function* missedMessages(
  store: Store,
  accountIds: Iterable<string>,
  after: number,
): AsyncGenerator<ChangeBatch> {
  const known = new Set<string>();
  for (const accountId of accountIds) {
    for (const entries of [tables.entry.range(accountId), tables.groupEntry.range(accountId)]) {
      for await (const page of readEntryPages(store, entries)) {
        const ids = page.ids.filter((id) => !known.has(id));
        for (const id of ids) known.add(id);
        const heads = await readAll(
          store,
          ids.map((id) => ({ key: isGroupId(id) ? tables.groupHead.key(id) : tables.head.key(id) })),
        );
        for (const [i, id] of ids.entries()) {
          const head = heads[i]?.[0];
          if (!head || head.revision <= after) continue;
          const { seq } = (isGroupId(id) ? tables.groupHead : tables.head).decode(head.value);
          const newest = {
            start: tables.message.key(id, Math.max(1, seq - most + 1)),
            end: tables.message.range(id).end,
          };
          const [messages = []] = (await store.read([newest])).results;
          const changes = messages
            .filter((one) => one.revision > after)
            .map(({ key, value }): Change => ({ type: 'put', key, value }));
          if (changes.length > 0) yield { revision: head.revision, changes };
        }
      }
    }
  }
}
