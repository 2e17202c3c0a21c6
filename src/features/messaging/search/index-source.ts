import { isEncrypted } from '../../../model/content/encryption.js';
import { limits } from '../../../storage/kv/limits.js';
import { StoreError } from '../../../storage/kv/store-error.js';
import type { ReadRequest, Revision, Store } from '../../../storage/kv/store.js';
import { isLogged, readLog } from '../../../chat/message-log/change-log.js';
import { decodeLogEnd, logEndRows, type LogHead } from '../../../chat/message-log/log-ends.js';
import {
  decodeMessage,
  readMessages,
  type StoredMessage,
  type Stretch,
} from '../../../chat/message-log/message-log.js';
import { read, readSnapshot } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import type { IndexedMessage, IndexedPart, IndexWrite } from './search-index.js';
import { searchedTexts } from './searched-texts.js';
import type { NumberedRecord, UnindexedMessages } from './unindexed-messages.js';

/** Maximum number of messages per step. */
export const stepMessages = 1_000;
/** Each of the conversations gets at least this many of them, as long as there are some left. */
const share = 100;
/** Milliseconds to wait for the feed, which on a busy node is usually a little behind the heads. */
const feedPatience = 200;

/** What the index misses of some conversations. */
export type IndexNews = {
  /** Of the snapshot from which the heads of the conversations are. */
  readonly revision: Revision;
  readonly writes: readonly IndexWrite[];
  /** Conversations of which more is missing. */
  readonly unfinished: readonly string[];
  /** Number of messages that were missing and are in `writes`. */
  readonly added: number;
  /** Number of messages that are still missing. */
  readonly missing: number;
};

/** What to read of a conversation next. */
type Plan = {
  readonly id: string;
  readonly part: IndexedPart;
  readonly head: LogHead;
  /** Revision of the last commit that changed the head. */
  readonly written: Revision;
  readonly anew: boolean;
  /** New messages or, if there are none, older ones. */
  readonly stretch: Stretch & { readonly to: number };
};

/**
 * Reads what has happened in some conversations since they were indexed. New messages come first, then changes
 * to messages, then older messages from the latest to the first. `parts`: what the index has of them. `atLeast`:
 * permits a cheaper read than the current one (`ReadOptions`).
 */
export async function readNews(
  store: Pick<Store, 'read'>,
  ids: readonly string[],
  parts: readonly (IndexedPart | undefined)[],
  atLeast?: Revision,
  unindexed?: UnindexedMessages,
): Promise<IndexNews> {
  const options = atLeast === undefined ? {} : { atLeast };
  const { revision, rows } = await readSnapshot(store, ids.map(logEndRows), options);
  const writes: IndexWrite[] = [];
  const plans: Plan[] = [];
  const unfinished: string[] = [];
  let room = stepMessages;
  const perStep = Math.max(share, Math.floor(stepMessages / ids.length));
  let missing = 0;
  for (const [i, id] of ids.entries()) {
    const end = decodeLogEnd(id, rows[i]?.[0], rows[i]?.[1]);
    const known = parts[i];
    if (!end || end.over) {
      if (known) writes.push({ id, part: undefined, put: [], remove: [] });
      unindexed?.forget(id);
      continue;
    }
    if (isEncrypted(id)) {
      // It counts as indexed, so that no query waits for it.
      const { seq: last, deletions: changes } = end.head;
      if (known?.last !== last || known.changes !== changes)
        writes.push({ id, part: { first: 1, last, changes, revision }, put: [], remove: [] });
      unindexed?.forget(id);
      continue;
    }
    const plan = planFor(id, known, end.head, revision, perStep);
    const count = plan.stretch.to - plan.stretch.from;
    missing += Math.max(0, plan.head.seq - plan.part.last) + plan.part.first - 1;
    if (count > room) {
      unfinished.push(id);
      continue;
    }
    // Most other changes, such as reactions and packing, leave nothing to do.
    if (count === 0 && plan.part === known && known.changes === end.head.deletions) {
      unindexed?.forget(id, known.last);
      continue;
    }
    room -= count;
    plans.push({ ...plan, written: rows[i]?.[1]?.revision ?? revision });
  }
  const near = {
    read: async (requests: readonly ReadRequest[]) => store.read(requests, { atLeast: revision }),
  };
  // Read the log before the messages, so that no change between the two reads is missed.
  const changes = await Promise.all(plans.map(async (plan) => changedSince(near, plan)));
  const awaited = plans.filter(({ id, stretch }) => unindexed?.has(id, stretch.from));
  await unindexed?.reach(Math.max(0, ...awaited.map(({ written }) => written)), feedPatience);
  const kept = plans.map(({ stretch, head, written }, i) => {
    if (stretch.from === stretch.to) return [];
    // The feed may lack a change that the log has shown beyond the head.
    return (changes[i]?.next ?? 0) <= head.deletions ? unindexed?.find(stretch, written) : undefined;
  });
  const unread = plans.filter((_, i) => !kept[i]).map(({ stretch }) => stretch);
  const stored = unread.length > 0 ? [...(await readSound(near, unread))] : [];
  const messages = kept.map((found) => found ?? stored.shift());
  let added = 0;
  for (const [i, plan] of plans.entries()) {
    const { id, part, head, anew, stretch } = plan;
    const { seqs, next } = changes[i] ?? { seqs: [], next: part.changes };
    const changed = (await readSingly(near, id, seqs)).filter((message) => message.revision > part.revision);
    const isNews = stretch.from > part.last;
    const [first, last] = isNews ? [part.first, stretch.to - 1] : [stretch.from, part.last];
    const isCurrent = last >= head.seq && next >= head.deletions;
    writes.push({
      id,
      anew,
      part: { first, last, changes: next, revision: isCurrent ? revision : part.revision },
      put: [...(messages[i] ?? []), ...changed].flatMap(toIndexed),
      remove: changed.flatMap(({ seq, record }) => (record.text === null ? [seq] : [])),
    });
    unindexed?.forget(id, last);
    added += stretch.to - stretch.from;
    if (!isCurrent || first > 1) unfinished.push(id);
  }
  return { revision, writes, unfinished, added, missing: missing - added };
}

function planFor(
  id: string,
  known: IndexedPart | undefined,
  head: LogHead,
  revision: Revision,
  perStep: number,
): Omit<Plan, 'written'> {
  const { seq, deletions } = head;
  const isUsable =
    known && known.last <= seq && known.changes <= deletions && isLogged(known.changes, deletions);
  const part = isUsable ? known : { first: seq + 1, last: seq, changes: deletions, revision };
  const stretch =
    part.last < seq
      ? { id, from: part.last + 1, to: Math.min(seq, part.last + perStep) + 1 }
      : { id, from: Math.max(1, part.first - perStep), to: part.first };
  return { id, part, head, anew: known !== undefined && !isUsable, stretch };
}

/** Numbers of the indexed messages that have changed since. `next`: number of the last entry that was read. */
async function changedSince(
  store: Pick<Store, 'read'>,
  { id, part, head }: Plan,
): Promise<{ readonly seqs: readonly number[]; readonly next: number }> {
  if (part.changes >= head.deletions) return { seqs: [], next: part.changes };
  const entries = await readLog(store, id, part.changes);
  const last = entries.at(-1)?.number ?? 0;
  const isAll = entries.length < limits.readEntries;
  const seqs = new Set(entries.flatMap((entry) => entry.seqs));
  return {
    seqs: [...seqs].filter((seq) => seq >= part.first && seq <= part.last),
    next: isAll ? Math.max(head.deletions, last) : last,
  };
}

/** Reads messages without those that are damaged: one of them must not keep all others from being found. */
async function readSound(
  store: Pick<Store, 'read'>,
  stretches: readonly (Stretch & { readonly to: number })[],
): Promise<readonly (readonly StoredMessage[])[]> {
  try {
    return (await readMessages(store, stretches)).messages;
  } catch (error) {
    if (!(error instanceof StoreError) || error.code !== 'CORRUPT') throw error;
  }
  const sound: (readonly StoredMessage[])[] = [];
  for (const stretch of stretches) {
    const middle = Math.ceil((stretch.from + stretch.to) / 2);
    const halves = [
      { ...stretch, to: middle },
      { ...stretch, from: middle },
    ];
    const isSingle = stretch.to - stretch.from <= 1;
    if (stretches.length > 1) sound.push(...(await readSound(store, [stretch])));
    else if (isSingle) sound.push([]);
    else sound.push((await Promise.all(halves.map(async (half) => readSound(store, [half])))).flat(2));
  }
  return sound;
}

async function readSingly(store: Pick<Store, 'read'>, id: string, seqs: readonly number[]) {
  const rows = await read(
    store,
    seqs.map((seq) => tables.message.at(id, seq)),
  );
  return rows.flatMap((row) => (row ? decodeMessage(row) : []));
}

function toIndexed({ seq, record }: NumberedRecord): IndexedMessage[] {
  const { sender, createTime, files } = record;
  if (record.text === null || record.event !== '') return [];
  const texts = searchedTexts(record);
  return [
    {
      seq,
      time: createTime,
      sender,
      texts,
      hasFile: files.length > 0,
      ...(record.thread > 0 && { isAnswer: true }),
    },
  ];
}
