import type { Store } from '../../../storage/kv/store.js';
import { isGroupId } from '../../../chat/context/ids.js';
import { readMessages } from '../../../chat/message-log/message-log.js';
import { tables } from '../../../chat/tables/tables.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';

/** The author of some messages, with their numbers. The username of a deleted account is empty. */
export type MessageAuthor = {
  readonly accountId: string;
  readonly username: string;
  readonly seqs: readonly number[];
};

/** Finds the authors of messages in a conversation, for the audit log. Skips messages that do not exist. */
export async function readAuthors(
  store: Pick<Store, 'read'>,
  id: string,
  seqs: readonly number[],
): Promise<readonly MessageAuthor[]> {
  const { messages } = await readMessages(
    store,
    [...new Set(seqs)].map((from) => ({ id, from })),
  );
  const written = new Map<number, number[]>();
  for (const { seq, record } of messages.flat()) {
    const own = written.get(record.sender);
    if (own) own.push(seq);
    else written.set(record.sender, [seq]);
  }
  const people = await (isGroupId(id) ? groupPeople(store, id, [...written.keys()]) : bothPeople(store, id));
  return [...written].map(([number, own]) => ({
    ...(people.get(number) ?? { accountId: '', username: '' }),
    seqs: own,
  }));
}

type People = ReadonlyMap<number, Omit<MessageAuthor, 'seqs'>>;

async function bothPeople(store: Pick<Store, 'read'>, id: string): Promise<People> {
  const info = await readRow(store, tables.info.at(id));
  if (!info) return new Map();
  const { memberIds, memberNames, memberDeleted } = info.record;
  return new Map(
    memberIds.map((accountId, i) => [
      i,
      { accountId, username: memberDeleted[i] ? '' : (memberNames[i] ?? '') },
    ]),
  );
}

async function groupPeople(store: Pick<Store, 'read'>, id: string, numbers: number[]): Promise<People> {
  const rows = await read(
    store,
    numbers.map((number) => tables.person.at(id, number)),
  );
  return new Map(rows.filter((row) => row !== undefined).map((row) => [row.parts[1], row.record]));
}
