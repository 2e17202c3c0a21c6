import { limits } from '../../storage/kv/limits.js';
import type { Store } from '../../storage/kv/store.js';
import type { Time } from '../context/types.js';
import { eachUnlessUnreadable } from '../errors/unreadable-pack.js';
import { readMessages } from '../message-log/message-log.js';
import { readSnapshot } from '../store-access/read-rows.js';
import { readableUpTo, type Readable } from '../tables/readable-ranges.js';
import { tables, type EntryRecord } from '../tables/tables.js';
import { readEntryPages } from './conversation-entries.js';
import { readableBy } from './direct-heads.js';
import type { DirectRecords } from './direct-records.js';

/** A direct conversation as one of its members sees it. */
export type OwnDirect = {
  readonly id: string;
  readonly state: DirectRecords;
  readonly entry: EntryRecord;
  /** Revision of the entry. */
  readonly revision: number;
  readonly readable: Readable;
  /** Number of the last message that the user may read. */
  readonly last: number;
};

/** Undefined if the user may not read any message of the conversation: it is not shown then. */
export function ownDirect(
  accountId: string,
  own: Omit<OwnDirect, 'readable' | 'last'>,
): OwnDirect | undefined {
  const head = own.state.head.record;
  const readable = readableBy(head, accountId);
  const last = readableUpTo(readable, head.seq);
  return last === 0 ? undefined : { ...own, readable, last };
}

/** The account's direct conversations that have a message for it, as of `revision` or later. */
export async function readOwnDirects(store: Store, accountId: string) {
  const conversations: OwnDirect[] = [];
  let revision: number | undefined;
  for await (const page of readEntryPages(store, tables.entry.range(accountId))) {
    revision ??= page.revision;
    const { rows } = await readSnapshot(
      store,
      page.ids.map((id) => [tables.info.at(id), tables.head.at(id)] as const),
    );
    page.entries.forEach((entry, i) => {
      const [id, [info, head] = []] = [page.ids[i], rows[i]];
      if (!info || !head || id === undefined) return;
      const own = ownDirect(accountId, {
        id,
        state: { info, head },
        entry: entry.record,
        revision: entry.revision,
      });
      if (own) conversations.push(own);
    });
  }
  return { conversations, revision: revision ?? 0 };
}

/** For each conversation, the time of the last message that the account may read, unless its pack is unreadable. */
export async function lastTimes(
  store: Store,
  conversations: readonly OwnDirect[],
): Promise<ReadonlyMap<string, Time>> {
  const times = new Map(conversations.map(({ id, state }) => [id, state.head.record.lastTime]));
  const older = conversations.filter(({ state, last }) => last < state.head.record.seq);
  for (let at = 0; at < older.length; at += limits.readRequests) {
    const part = older.slice(at, at + limits.readRequests);
    const messages = await eachUnlessUnreadable(
      part.map(({ id, last }) => ({ id, from: last })),
      async (some) => (await readMessages(store, some)).messages,
    );
    part.forEach(({ id }, i) => {
      if (messages[i]) times.set(id, messages[i][0]?.record.createTime ?? 0);
      else times.delete(id);
    });
  }
  return times;
}
