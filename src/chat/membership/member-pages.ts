import type { Store } from '../../storage/kv/store.js';
import { yieldToEventLoop } from '../concurrency/yield-to-event-loop.js';
import { foldUsername } from '../people/username.js';
import type { MemberRecord } from '../tables/group-tables.js';
import { tables } from '../tables/tables.js';
import { memberRange } from '../tables/key-ranges.js';

/** Number of members per read. */
const page = 500;

/**
 * Yields all members of a group in the order of their usernames. Each page comes from a snapshot of its own.
 */
export async function* memberPages(
  store: Pick<Store, 'read'>,
  groupId: string,
): AsyncGenerator<readonly MemberRecord[]> {
  for (let after: string | undefined; ;) {
    const range = { ...memberRange(groupId, '', after), limit: page };
    const rows = (await store.read([range])).results[0] ?? [];
    const members = rows.map(({ value }) => tables.member.decode(value));
    yield members.filter(({ state }) => state === 'in');
    const last = members.at(-1);
    if (!last || rows.length < page) return;
    await yieldToEventLoop();
    after = foldUsername(last.username);
  }
}
