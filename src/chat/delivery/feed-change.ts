import type { KeyPart } from '../../storage/kv/key-codec.js';
import type { Change, ChangeBatch } from '../../storage/kv/store.js';
import type { EventBody } from '../context/types.js';
import type { MessageUpdate } from '../message-views/message-updates.js';
import type { ChangeRecord } from '../tables/change-tables.js';
import type { GroupEntryRecord } from '../tables/group-tables.js';
import { isImported } from '../tables/imported-id.js';
import type { MessageRecord } from '../tables/message-record.js';
import { tables, type EntryRecord, type HeadRecord, type InfoRecord } from '../tables/tables.js';
import type { Partition } from '../tables/partition-of.js';
import type { ChangeEvent, Row } from '../tables/table.js';
import type { ThreadChange } from '../threads/thread-events.js';

/** A change that concerns subscribers. */
export type FeedChange =
  | {
      readonly type: 'message';
      readonly conversationId: string;
      readonly seq: number;
      readonly record: MessageRecord;
      /** The event for subscribers if it is the same for all; undefined while it has to be looked up. */
      body?: EventBody | undefined;
      /** Set if one of the two people blocks the other or once did. Tells who may read the message. */
      head?: HeadRecord | undefined;
    }
  | {
      readonly type: 'deletion';
      readonly conversationId: string;
      readonly record: ChangeRecord;
      head?: HeadRecord | undefined;
    }
  | MessageUpdate
  | ThreadChange
  /** A message of another chat was added. It is no news, so subscribers only read the conversation again. */
  | { readonly type: 'imported'; readonly conversationId: string }
  | { readonly type: 'info'; readonly conversationId: string; readonly record: InfoRecord }
  | {
      readonly type: 'entry';
      readonly conversationId: string;
      readonly record: Pick<
        EntryRecord,
        | 'readSeq'
        | 'notifications'
        | 'notificationsUntil'
        | 'marked'
        | 'markedAt'
        | 'sectionTime'
        | 'unreadFrom'
        | 'markVersion'
        | 'answersRead'
      >;
    }
  /** The other person in a direct conversation may have read further. */
  | { readonly type: 'reader'; readonly conversationId: string; readonly accountId: string }
  | { readonly type: 'hidden'; readonly conversationId: string; readonly seq: number }
  /** The subscriber has joined a group or changed its role there. */
  | { readonly type: 'member'; readonly conversationId: string }
  | { readonly type: 'left'; readonly conversationId: string }
  /** A row with a change event was written. */
  | {
      readonly type: 'list';
      readonly event: ChangeEvent<KeyPart[], unknown>;
      readonly row: Row<KeyPart[], unknown>;
    }
  /** The same, for a table whose events carry the change. `bytes`: the size of the row. */
  | {
      readonly type: 'personal';
      readonly conversationId: string;
      readonly body: EventBody;
      readonly bytes: number;
    }
  | { readonly type: 'sessionEnded'; readonly sessionId: string };

/** The changes of one commit that concern one subscriber. */
export type FeedBatch = { readonly revision: number; readonly changes: readonly FeedChange[] };

/** The record, if the change is to a user's entry for a group. */
export function groupEntryOf(change: Change): GroupEntryRecord | undefined {
  if (change.type === 'delete' || !tables.groupEntry.has(change.key)) return undefined;
  return tables.groupEntry.decode(change.value);
}

/** Whether the change is to one of the rows that a plain message writes: itself, and its conversation's head. */
export function isLogRow({ key }: Change): boolean {
  return tables.message.has(key) || tables.head.has(key) || tables.groupHead.has(key);
}

/**
 * Keeps only the first and the last of a conversation's deleted message rows. Packing and retention delete them by
 * the hundred, and they only tell that the conversation has changed: a deleted message has an entry in the change log.
 */
export function withoutDeletedRuns(batch: ChangeBatch): ChangeBatch {
  const { revision, changes } = batch;
  if (changes.length < 3 || changes.every(({ type }) => type === 'put')) return batch;
  const kept = changes.filter(
    (change, i) =>
      !(isAlike(change, changes[i - 1]) && isAlike(change, changes[i + 1]) && tables.message.has(change.key)),
  );
  return { revision, changes: kept };
}

/** Whether both are deletions, of keys that differ only in a number at their ends. */
function isAlike({ type, key }: Change, other: Change | undefined): boolean {
  if (type !== 'delete' || other?.type !== 'delete' || other.key.length !== key.length) return false;
  for (let i = key.length - 8; i >= 0; i -= 1) if (key[i] !== other.key[i]) return false;
  return true;
}

/** The heads in a commit that contain blocks, by conversation id. Usually undefined: there are none. */
export function headsWithBlocks(changes: readonly Change[]): ReadonlyMap<string, HeadRecord> | undefined {
  let heads: Map<string, HeadRecord> | undefined;
  for (const change of changes) {
    if (change.type === 'delete' || !mayHaveBlocks(change.key, change.value)) continue;
    const head = tables.head.decode(change.value);
    if (head.blockers.length === 0) continue;
    heads ??= new Map();
    heads.set(tables.head.partsOf(change.key)[0], head);
  }
  return heads;
}

/** A head with blocks has a version after 1, which is the second byte of a record. */
function mayHaveBlocks(key: Uint8Array, value: Uint8Array): boolean {
  return tables.head.has(key) && value[1] !== 1;
}

/** Undefined if the change concerns no subscriber. Throws StoreError `CORRUPT`. */
export function decodeChange(
  change: Change,
  { type, id: conversationId }: Partition,
): FeedChange | undefined {
  if (type === 'user') return decodeUserChange(change);
  if (change.type === 'delete') return undefined;
  const { key, value } = change;
  if (tables.info.has(key)) return { type: 'info', conversationId, record: tables.info.decode(value) };
  if (tables.deletion.has(key))
    return { type: 'deletion', conversationId, record: tables.deletion.decode(value) };
  if (!tables.message.has(key)) return undefined;
  const record = tables.message.decode(value);
  // An edit or a deletion has rewritten the message. The change log has an entry for that.
  if (record.appended !== null) return undefined;
  if (isImported(record)) return { type: 'imported', conversationId };
  return { type: 'message', conversationId, seq: tables.message.partsOf(key)[1], record };
}

function decodeUserChange(change: Change): FeedChange | undefined {
  const { key } = change;
  if (change.type === 'delete')
    return tables.session.has(key)
      ? { type: 'sessionEnded', sessionId: tables.session.partsOf(key)[1] }
      : undefined;
  if (tables.hidden.has(key)) {
    const [, conversationId, seq] = tables.hidden.partsOf(key);
    return { type: 'hidden', conversationId, seq };
  }
  const table = [tables.entry, tables.groupEntry].find((one) => one.has(key));
  return (
    table && { type: 'entry', conversationId: table.partsOf(key)[1], record: table.decode(change.value) }
  );
}
