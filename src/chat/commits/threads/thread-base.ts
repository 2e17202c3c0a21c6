import type { ReadRequest, Store } from '../../../storage/kv/store.js';
import { readMessages, type StoredMessage } from '../../message-log/message-log.js';
import { lastReplies, readableReply, type Reply } from '../../message-log/reply-rows.js';
import type { AnnotationRecord } from '../../tables/change-tables.js';
import type { MemberRecord } from '../../tables/group-tables.js';
import { isReadable } from '../../tables/readable-ranges.js';
import { tables } from '../../tables/tables.js';
import { tailLength, threadTables, type ThreadRecord } from '../../tables/thread-tables.js';
import { readAll } from '../../store-access/read-all.js';
import { readRow } from '../../store-access/read-rows.js';

/** The members that have been read, by the names in `ThreadNeed.by`, and the revision of the conversation's head. */
type KnownMembers = {
  readonly revision: number;
  readonly members: ReadonlyMap<string, Pick<MemberRecord, 'readable'> | undefined>;
};

/** What an operation needs to know of the thread that the message `seq` is in, or begins. */
export type ThreadNeed = {
  readonly seq: number;
  /** Numbers of the members who may begin or cease to follow it. */
  readonly people?: readonly number[];
  /** The member who has to see something of the thread: a folded username, or in a direct conversation an account id. */
  readonly by?: string;
  /** A message whose author and mentioned people may begin to follow it. */
  readonly peopleOf?: number;
  /** The message may leave its thread. */
  readonly leaves?: boolean;
  /** The first message of another thread isn't read, because it may be in a bucket that is down. */
  readonly skipsRoot?: boolean;
  /** The message may get another thread or title. */
  readonly rewrites?: boolean;
};

/** The stored threads that the operations of a commit refer to. */
export type ThreadBase = {
  readonly messages: ReadonlyMap<number, StoredMessage>;
  readonly rows: ReadonlyMap<number, ThreadRecord>;
  /** Of the messages that may be rewritten. */
  readonly annotations: ReadonlyMap<number, AnnotationRecord>;
  /** Who follows what, by `followName`. */
  readonly follows: ReadonlySet<string>;
  /** For threads that may lose one of their last answers: enough of these, in their order. */
  readonly tails: ReadonlyMap<number, readonly Reply[]>;
  /** By root: answers before the last ones, by which members see a thread whose root they may not read. */
  readonly earlier: ReadonlyMap<number, readonly number[]>;
  /** Who blocks somebody who mentions them, by `blockName`. Blocks do not change the head, so one may be missed. */
  readonly blocks?: ReadonlySet<string>;
};

export const noThreads: ThreadBase = {
  messages: new Map(),
  rows: new Map(),
  annotations: new Map(),
  follows: new Set(),
  tails: new Map(),
  earlier: new Map(),
};

export function followName(root: number, number: number): string {
  return `${root} ${number}`;
}

/**
 * Reads what these operations need. Every change to a thread also changes the conversation's head, so the result is valid
 * if the commit finds the same head. `known`: messages that were read already.
 */
export async function readThreadBase(
  source: Pick<Store, 'read'>,
  id: string,
  { revision, members }: KnownMembers,
  needs: readonly ThreadNeed[],
  known: ReadonlyMap<number, StoredMessage>,
): Promise<ThreadBase> {
  if (needs.length === 0) return noThreads;
  const store = { read: async (all: readonly ReadRequest[]) => source.read(all, { atLeast: revision }) };
  const messages = new Map(known);
  const load = async (seqs: readonly number[]) => {
    const missing = [...new Set(seqs)].filter((seq) => !messages.has(seq));
    if (missing.length === 0) return;
    const stretches = missing.map((from) => ({ id, from }));
    for (const one of (await readMessages(store, stretches)).messages.flat()) messages.set(one.seq, one);
  };
  await load(needs.flatMap(({ seq, peopleOf }) => (peopleOf ? [seq, peopleOf] : [seq])));
  const rootOf = (seq: number) => (messages.get(seq)?.record.thread ?? 0) || seq;
  const roots = [...new Set(needs.map(({ seq }) => rootOf(seq)))];
  const pairs = needs.flatMap(({ seq, people = [], peopleOf = 0 }) => {
    const record = messages.get(peopleOf)?.record;
    const all = record ? [...people, record.sender, ...record.mentions] : people;
    return all.map((number) => ({ root: rootOf(seq), number }));
  });
  const [results] = await Promise.all([
    readAll(store, [
      ...roots.map((root) => ({ key: tables.thread.key(id, root) })),
      ...pairs.map(({ root, number }) => ({ key: tables.follow.key(id, number, root) })),
    ]),
    load(needs.filter(({ leaves, skipsRoot }) => !leaves && !skipsRoot).map(({ seq }) => rootOf(seq))),
  ]);
  const rows = new Map<number, ThreadRecord>();
  roots.forEach((root, i) => {
    const entry = results[i]?.[0];
    if (entry) rows.set(root, threadTables.thread.decode(entry.value));
  });
  const followed = pairs.filter((_, i) => results[roots.length + i]?.[0]);
  const annotations = new Map<number, AnnotationRecord>();
  for (const { seq } of needs.filter(({ rewrites }) => rewrites)) {
    const stored = await readRow(store, tables.annotation.at(id, seq));
    if (stored) annotations.set(seq, stored.record);
  }
  const tails = new Map<number, readonly Reply[]>();
  const leaving = needs.filter(({ leaves }) => leaves).map(({ seq }) => seq);
  await Promise.all(
    [...rows].map(async ([root, { tail, answers }]) => {
      if (!leaving.some((seq) => tail.includes(seq))) return;
      const most = Math.min(answers, tailLength + leaving.filter((seq) => rootOf(seq) === root).length);
      const span = { id, root, from: root, to: (tail.at(-1) ?? root) + 1 };
      tails.set(root, (await lastReplies(store, span, most)).reverse());
    }),
  );
  const earlier = new Map<number, readonly number[]>();
  for (const { seq, by = '' } of needs) {
    const [readable, tail] = [members.get(by)?.readable, rows.get(seq)?.tail];
    if (!readable || !tail || [seq, ...tail].some((one) => isReadable(readable, one))) continue;
    const found = await readableReply(store, { id, root: seq, from: seq, to: tail[0] ?? seq }, readable);
    if (found) earlier.set(seq, [...(earlier.get(seq) ?? []), found.seq]);
  }
  return {
    earlier,
    messages,
    rows,
    annotations,
    tails,
    follows: new Set(followed.map((one) => followName(one.root, one.number))),
  };
}
