import { tables } from '../../src/chat/tables/tables.js';
import type { Store, Write } from '../../src/storage/kv/store.js';

/**
 * Fills a conversation that has one message up to `last`, straight into the store: as if its sender had sent them all,
 * with the client message ids `long-2`, `long-3`, …
 */
export async function lengthen(store: Store, conversationId: string, last: number): Promise<void> {
  const [firsts, heads] = (
    await store.read([
      { key: tables.message.key(conversationId, 1) },
      { key: tables.head.key(conversationId) },
    ])
  ).results;
  const [first, head] = [firsts?.[0], heads?.[0]];
  if (!first || !head) throw new Error('the conversation has no message yet');
  const message = tables.message.decode(first.value);
  for (let seq = 2; seq <= last;) {
    const writes: Write[] = [];
    for (; seq <= last && writes.length < 500; seq += 1) {
      const value = tables.message.encode({ ...message, ordinal: seq, clientMessageId: `long-${seq}` });
      writes.push({ type: 'put', key: tables.message.key(conversationId, seq), value });
    }
    await store.commit({ checks: [], writes });
  }
  const before = tables.head.decode(head.value);
  const counts = before.counts.map((count) => (count > 0 ? last : 0));
  const value = tables.head.encode({ ...before, seq: last, counts });
  await store.commit({ checks: [], writes: [{ type: 'put', key: tables.head.key(conversationId), value }] });
}
