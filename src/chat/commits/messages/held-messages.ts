import { decodeKey, keyAfter } from '../../../storage/kv/key-codec.js';
import type { Check, Store, Write } from '../../../storage/kv/store.js';
import { yieldToEventLoop } from '../../concurrency/yield-to-event-loop.js';
import { isGroupId } from '../../context/ids.js';
import type { Time } from '../../context/types.js';
import { decodeMessage, type StoredMessage } from '../../message-log/message-log.js';
import { heldFileErasures } from '../../tables/attached-file.js';
import { tables } from '../../tables/tables.js';
import { LegalHoldList, type IsHeld } from '../../service/legal-hold-list.js';
import { optimistically } from '../../store-access/optimistic.js';
import { readAll } from '../../store-access/read-all.js';
import { latestFirst } from '../../tables/latest-first.js';
import { urgentErasures } from './urgent-erasures.js';

// Messages under a legal hold are deleted like any others, but their texts are kept until the hold ends. The
// last text is copied to a row of its own before the deletion. Earlier texts and acknowledgements stay where they are.

/** Number of texts per commit, and of rows per read. */
const together = 32;

/**
 * Messages whose texts were copied, with the time of their last edit. A different time means that the copy is
 * outdated.
 */
export type HeldCopies = ReadonlyMap<number, Time>;

const nothingKept: HeldCopies = new Map();

/** Copies the texts of those messages that are under a legal hold. `holds`: default: they are read here. */
export async function copyHeld(
  store: Store,
  id: string,
  seqs: readonly number[],
  holds?: LegalHoldList,
): Promise<HeldCopies> {
  const isHeld = await (holds ?? (await LegalHoldList.read(store))).inConversation(store, id);
  if (!isHeld) return nothingKept;
  const copied: StoredMessage[] = [];
  for (let at = 0; at < seqs.length; at += together)
    copied.push(
      ...(await optimistically(async () => tryToCopy(store, id, seqs.slice(at, at + together), isHeld))),
    );
  if (copied.length === 0) return nothingKept;
  // A hold that has ended meanwhile may have missed these copies.
  const isStillHeld = await (await LegalHoldList.read(store)).inConversation(store, id);
  const held = copied.filter(({ record }) => isStillHeld?.(record.sender));
  if (held.length < copied.length) await eraseHeldCopies(store, id);
  return new Map(held.map(({ seq, record }) => [seq, record.editTime]));
}

/** Undefined if another deletion has written a copy meanwhile, which may have a later text. */
async function tryToCopy(
  store: Store,
  id: string,
  seqs: readonly number[],
  isHeld: IsHeld,
): Promise<StoredMessage[] | undefined> {
  const rows = await readAll(store, [
    ...seqs.map((seq) => ({ key: tables.kept.key(id, seq) })),
    ...seqs.map((seq) => ({ key: tables.message.key(id, seq) })),
  ]);
  const held = rows
    .slice(seqs.length)
    .flat()
    .map(decodeMessage)
    .filter(({ record }) => record.text !== null && record.event === '' && isHeld(record.sender));
  const checks = seqs.map((seq, i) => ({
    key: tables.kept.key(id, seq),
    revision: rows[i]?.[0]?.revision ?? null,
  }));
  const writes = held.map(({ seq, record }) => {
    const time = record.editTime || record.createTime;
    const value = tables.version.encode({ text: record.text ?? '', time });
    return { type: 'put' as const, key: tables.kept.key(id, seq), value };
  });
  return held.length === 0 || (await store.commit({ reserve: true, checks, writes })).ok ? held : undefined;
}

/** Erases the kept texts of a conversation that is no longer under a legal hold. Idempotent. */
export async function eraseHeldCopies(store: Store, id: string): Promise<void> {
  const { start: first, end } = tables.kept.range(id);
  for (let start = first; ;) {
    const [rows = []] = (await store.read([{ start, end, limit: together }])).results;
    const last = rows.at(-1);
    if (!last) return;
    const seqs = rows.map(({ key }) => Number(decodeKey(key)[3]));
    await optimistically(async () => tryToErase(store, id, seqs));
    start = keyAfter(last.key);
    await yieldToEventLoop();
  }
}

/** Undefined if the conversation has changed meanwhile. */
async function tryToErase(store: Store, id: string, seqs: readonly number[]): Promise<true | undefined> {
  const [[head] = [], ...found] = await readAll(store, [
    { key: (isGroupId(id) ? tables.groupHead : tables.head).key(id) },
    ...seqs.flatMap((seq) => [
      { key: tables.message.key(id, seq) },
      { key: tables.filesOfMessage.key(id, latestFirst(seq)) },
    ]),
  ]);
  // Read the holds last, so that they include every hold under which one of these texts was kept.
  const isHeld = await (await LegalHoldList.read(store)).inConversation(store, id);
  const writes: Write[] = [];
  const checks: Check[] = [];
  for (const [i, seq] of seqs.entries()) {
    const entry = found[2 * i]?.[0];
    const files = found[2 * i + 1]?.[0];
    const message = entry && decodeMessage(entry).record;
    if (message && isHeld?.(message.sender)) continue;
    writes.push({ type: 'delete', key: tables.kept.key(id, seq) });
    if (message?.text === null) {
      writes.push({ type: 'deleteRange', ...tables.version.range(id, seq) });
      writes.push(...heldFileErasures(id, seq, files), ...urgentErasures(id, seq));
    } else if (head && checks.length === 0) {
      // The message still needs its earlier texts, and its deletion may be under way. Rewriting the head orders the two
      // commits: the second one fails, and then finds the message deleted or the copy missing.
      checks.push({ key: head.key, revision: head.revision });
      writes.push({ type: 'put', key: head.key, value: head.value });
    }
  }
  return writes.length === 0 || (await store.commit({ reserve: true, checks, writes })).ok || undefined;
}
