import { decodeKey } from '../../storage/kv/key-codec.js';
import type { Change } from '../../storage/kv/store.js';
import type { EventBody } from '../context/types.js';
import type { MessageUpdate } from '../message-views/message-updates.js';
import type { ChangeRecord } from '../records/change-records.js';
import type { GroupEntryRecord } from '../records/group-records.js';
import { isImported } from '../records/imported-id.js';
import type { DraftRecord } from '../records/personal-records.js';
import { records } from '../records/records.js';
import type { EntryRecord, HeadRecord, InfoRecord, MessageRecord } from '../records/records.js';
import type { Partition } from '../store-keys/partition.js';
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
      > & { readonly answersRead?: number };
    }
  /** The other person in a direct conversation may have read further. */
  | { readonly type: 'reader'; readonly conversationId: string; readonly accountId: string }
  | { readonly type: 'hidden'; readonly conversationId: string; readonly seq: number }
  /** The subscriber has joined a group or changed its role there. */
  | { readonly type: 'member'; readonly conversationId: string }
  | { readonly type: 'left'; readonly conversationId: string }
  | { readonly type: 'draft'; readonly conversationId: string; readonly record: DraftRecord }
  /** The subscriber's saved messages have changed. */
  | { readonly type: 'saved' }
  /** The subscriber's scheduled messages have changed. */
  | { readonly type: 'scheduled' }
  /** The subscriber's stickers have changed. */
  | { readonly type: 'stickers' }
  | { readonly type: 'reminders' }
  | { readonly type: 'notices' }
  | { readonly type: 'emoji' }
  | { readonly type: 'drill' }
  | { readonly type: 'presses'; readonly pressedIn: string }
  | { readonly type: 'ephemeral' }
  /** The subscriber's preferences have changed. */
  | { readonly type: 'preferences' }
  /** The subscriber's folders have changed. */
  | { readonly type: 'folders' }
  /** The account is used on a new device, or one was confirmed or logged out. */
  | { readonly type: 'devices' }
  /** The subscriber's quiet hours have changed. */
  | { readonly type: 'quiet' }
  /** The subscriber's keywords have changed. */
  | { readonly type: 'keywords' }
  /** The subscriber's second factors have changed, or one was used. */
  | { readonly type: 'security' }
  /** The subscriber's list of blocked people has changed. */
  | { readonly type: 'blocks' }
  | { readonly type: 'sessionEnded'; readonly sessionId: string };

/** The changes of one commit that concern one subscriber. */
export type FeedBatch = { readonly revision: number; readonly changes: readonly FeedChange[] };

/** The record, if the change is to a user's entry for a group. */
export function groupEntryOf(change: Change, { type, rest }: Partition): GroupEntryRecord | undefined {
  if (type !== 'user' || rest[0] !== 'g' || change.type === 'delete') return undefined;
  return records.groupEntry.decode(change.value);
}

/** The heads in a commit that contain blocks, by conversation id. Usually undefined: there are none. */
export function headsWithBlocks(changes: readonly Change[]): ReadonlyMap<string, HeadRecord> | undefined {
  let heads: Map<string, HeadRecord> | undefined;
  for (const change of changes) {
    if (change.type === 'delete' || !isHeadWithBlocks(change.key, change.value)) continue;
    heads ??= new Map();
    heads.set(String(decodeKey(change.key)[1]), records.head.decode(change.value));
  }
  return heads;
}

/** Compares bytes instead of decoding, for speed. Only heads with blocks have version 2. */
function isHeadWithBlocks(key: Uint8Array, value: Uint8Array): boolean {
  // The key is 02 'c' 00, 02, 22 bytes of id, 00, 02 'h' 00.
  return key[1] === 0x63 && key[27] === 0x02 && key[28] === 0x68 && key[29] === 0x00 && value[1] !== 1;
}

/** Undefined if the change concerns no subscriber. Throws StoreError `CORRUPT`. */
export function decodeChange(change: Change, partition: Partition): FeedChange | undefined {
  const { type, id, rest } = partition;
  const [kind, first, second] = rest;
  if (type === 'user') {
    if (kind === 's') {
      return change.type === 'delete' ? { type: 'sessionEnded', sessionId: String(first) } : undefined;
    }
    const conversationId = String(first);
    if (change.type === 'delete') return undefined;
    if (kind === 'd') return { type: 'draft', conversationId, record: records.draft.decode(change.value) };
    if (kind === 'dn') {
      const { removed, lastVersion: version } = records.drafting.decode(change.value);
      const record = { text: '', version, saveTime: 0 };
      return removed === '' ? undefined : { type: 'draft', conversationId: removed, record };
    }
    if (kind === 'bn') return { type: 'blocks' };
    if (kind === 'sd') return { type: 'devices' };
    if (kind === 'kn') return { type: 'saved' };
    if (kind === 'jn') return { type: 'stickers' };
    if (kind === 'rmn') return { type: 'reminders' };
    if (kind === 'ntn') return { type: 'notices' };
    if (kind === 'ien') return { type: 'ephemeral' };
    if (kind === 'ip')
      return { type: 'presses', pressedIn: records.press.decode(change.value).conversationId };
    if (kind === 'lh') return { type: 'folders' };
    if (kind === 'on') return { type: 'scheduled' };
    if (kind === 'pf') return { type: 'preferences' };
    if (kind === 'q') return { type: 'quiet' };
    if (kind === 'kw') return { type: 'keywords' };
    if (kind === 'y') return { type: 'security' };
    if (kind === 'c') return { type: 'entry', conversationId, record: records.entry.decode(change.value) };
    const record = groupEntryOf(change, partition);
    if (record) return { type: 'entry', conversationId, record };
    return kind === 'h' ? { type: 'hidden', conversationId, seq: Number(second) } : undefined;
  }
  if (change.type === 'delete') return undefined;
  const conversationId = id;
  if (kind === 'i') return { type: 'info', conversationId, record: records.info.decode(change.value) };
  if (kind === 'd')
    return { type: 'deletion', conversationId, record: records.deletion.decode(change.value) };
  if (kind !== 'm') return undefined;
  const record = records.message.decode(change.value);
  // An edit or a deletion has rewritten the message. The change log has an entry for that.
  if (record.appended !== null) return undefined;
  if (isImported(record)) return { type: 'imported', conversationId };
  return { type: 'message', conversationId, seq: Number(first), record };
}
