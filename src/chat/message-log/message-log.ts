import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Entry, Put, ReadRequest, Revision, Store } from '../../storage/kv/store.js';
import { readRow, requestsOf, resultsOf, type Query, type Results } from '../store-access/read-rows.js';
import type { MessageRecord } from '../tables/message-record.js';
import { tables } from '../tables/tables.js';

/** Fields of a new message that is neither a reply nor forwarded, and has no files. */
export const plainMessage = {
  replyTo: 0,
  answered: 0,
  forwardedFrom: null,
  editTime: 0,
  files: [],
  thread: 0,
  alsoToGroup: false,
  title: '',
  content: undefined,
  teams: undefined,
} as const;

/** A message with its record and revisions. */
export type StoredMessage = {
  readonly seq: number;
  readonly record: MessageRecord;
  /** Revision of the last commit that wrote it. */
  readonly revision: Revision;
  /** Revision of the commit that appended it. */
  readonly appended: Revision;
};

/** Messages with from <= seq < to, at most 1,000. Without `to`: one message. */
export type Stretch = { readonly id: string; readonly from: number; readonly to?: number };

export type Reading<Beside extends readonly Query[]> = {
  readonly revision: Revision;
  /** The messages of each stretch, in the same order. */
  readonly messages: readonly (readonly StoredMessage[])[];
  /** Results of the other queries. */
  readonly beside: Results<Beside>;
};

/**
 * Reads messages, and other rows from the same snapshot.
 */
export async function readMessages<const Beside extends readonly Query[] = []>(
  store: Pick<Store, 'read'>,
  stretches: readonly Stretch[],
  beside?: Beside,
): Promise<Reading<Beside>> {
  const requests = stretches.map(({ id, from, to }): ReadRequest =>
    to === undefined
      ? { key: tables.message.key(id, from) }
      : tables.message.between([id, from], [id, Math.max(from, to)]),
  );
  const { revision, results } = await store.read([...requests, ...requestsOf(beside ?? [])]);
  return {
    revision,
    messages: results.slice(0, stretches.length).map((entries) => entries.map(decodeMessage)),
    beside: resultsOf<readonly Query[]>(beside ?? [], results.slice(stretches.length)) as Results<Beside>,
  };
}

/** One message; undefined if it does not exist. */
export async function readMessage(
  store: Pick<Store, 'read'>,
  id: string,
  seq: number,
): Promise<StoredMessage | undefined> {
  const row = await readRow(store, tables.message.at(id, seq));
  return row && decodeMessage(row);
}

export function decodeMessage({ key, value, revision }: Entry): StoredMessage {
  const record = tables.message.decode(value);
  return { seq: decodeKey(key)[3] as number, record, revision, appended: record.appended ?? revision };
}

export function putMessage(id: string, seq: number, record: MessageRecord): Put {
  return { type: 'put', key: tables.message.key(id, seq), value: tables.message.encode(record) };
}
