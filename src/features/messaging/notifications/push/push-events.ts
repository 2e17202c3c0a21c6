import { isGroupId } from '../../../../chat/context/ids.js';
import { newlyMentioned } from '../../../../chat/message-log/mention-rows.js';
import { isImported } from '../../../../chat/tables/imported-id.js';
import { tables } from '../../../../chat/tables/tables.js';
import type { MessageRecord } from '../../../../chat/tables/message-record.js';
import { isEncryptedDirect } from '../../../../model/content/encryption.js';
import type { Change, ChangeBatch } from '../../../../storage/kv/store.js';
import { pushTables, type Device } from './push-tables.js';

/** Numbers of the group's members whom a message mentions or answers; 0: everybody. */
export type MentionTargets = readonly number[];

/** Whom a message of a group mentions or answers. */
export function mentionedBy({
  mentions,
  answered,
}: Pick<MessageRecord, 'mentions' | 'answered'>): MentionTargets {
  return answered > 0 ? [...mentions, answered] : mentions;
}

/** Whether somebody has put `subjects` into the group with this message. */
export function adds(conversationId: string, { event }: Pick<MessageRecord, 'event'>): boolean {
  return (event === 'added' || event === 'created') && !isEncryptedDirect(conversationId);
}

/** A change in the store that can concern what devices show. */
export type PushEvent =
  | {
      readonly type: 'message';
      readonly conversationId: string;
      readonly seq: number;
      readonly sender: number;
      readonly called: MentionTargets;
      /** It only says that the people in `called` were put into the group. */
      readonly isAddition: boolean;
      /** As in `MessageRecord`. */
      readonly thread: number;
      readonly alsoToGroup: boolean;
      readonly text: string;
      readonly title: string;
    }
  /** A message was edited or deleted. */
  | { readonly type: 'changed'; readonly conversationId: string }
  /** A message mentions members of a group. */
  | {
      readonly type: 'mention';
      readonly conversationId: string;
      readonly seq: number;
      readonly numbers: MentionTargets;
    }
  /** Somebody has joined or left a group. */
  | { readonly type: 'member'; readonly conversationId: string; readonly accountId: string }
  /** Somebody has blocked a person, or unblocked one. */
  | { readonly type: 'blocks'; readonly accountId: string }
  | { readonly type: 'keywords'; readonly accountId: string }
  /** Somebody has read a conversation, or changed its settings. */
  | { readonly type: 'entry'; readonly conversationId: string; readonly accountId: string }
  | { readonly type: 'sessionEnded'; readonly device: Device }
  | { readonly type: 'subscribed'; readonly device: Device }
  | { readonly type: 'unsubscribed'; readonly device: Device };

/** Finds these events in a commit. `onlyDevices`: only subscriptions, which takes no time for other commits. */
export function pushEvents({ changes }: ChangeBatch, onlyDevices = false): readonly PushEvent[] {
  const relevant = onlyDevices ? changes.filter(({ key }) => pushTables.subscription.has(key)) : changes;
  if (relevant.length === 0) return [];
  const found = relevant.map(eventOf).filter((one) => one !== undefined);
  // The mentions of a new message are in the message.
  const sent = new Set(found.flatMap((one) => (one.type === 'message' ? [nameOf(one)] : [])));
  return found.filter((one) => one.type !== 'mention' || !sent.has(nameOf(one)));
}

function nameOf({ conversationId, seq }: { readonly conversationId: string; readonly seq: number }): string {
  return `${conversationId} ${seq}`;
}

function eventOf(change: Change): PushEvent | undefined {
  const { type, key } = change;
  if (!pushTables.subscription.has(key)) return conversationEvent(change) ?? personalEvent(change);
  const [accountId, sessionId] = pushTables.subscription.partsOf(key);
  return { type: type === 'put' ? 'subscribed' : 'unsubscribed', device: { accountId, sessionId } };
}

function personalEvent({ type, key }: Change): PushEvent | undefined {
  if (type === 'delete' && tables.session.has(key)) {
    const [accountId, sessionId] = tables.session.partsOf(key);
    return { type: 'sessionEnded', device: { accountId, sessionId } };
  }
  if (tables.block.has(key)) return { type: 'blocks', accountId: tables.block.partsOf(key)[0] };
  if (tables.keywords.has(key)) return { type: 'keywords', accountId: tables.keywords.partsOf(key)[0] };
  const entries = [tables.entry, tables.groupEntry].find((table) => table.has(key));
  if (!entries) return undefined;
  const [accountId, conversationId] = entries.partsOf(key);
  return { type: 'entry', conversationId, accountId };
}

function conversationEvent(change: Change): PushEvent | undefined {
  const { key } = change;
  // Somebody has left a thread.
  if (change.type === 'delete')
    return tables.follow.has(key)
      ? { type: 'changed', conversationId: tables.follow.partsOf(key)[0] }
      : undefined;
  if (tables.message.has(key))
    return messageEvent(...tables.message.partsOf(key), tables.message.decode(change.value));
  if (tables.mention.has(key)) {
    const [conversationId, number, seq] = tables.mention.partsOf(key);
    return { type: 'mention', conversationId, numbers: newlyMentioned(number, change.value), seq };
  }
  if (!tables.member.has(key)) return undefined;
  const [conversationId] = tables.member.partsOf(key);
  return { type: 'member', conversationId, accountId: tables.member.decode(change.value).accountId };
}

/** For a message that was stored. */
export function messageEvent(
  conversationId: string,
  seq: number,
  message: MessageRecord,
): PushEvent | undefined {
  const { text, appended, event, sender, subjects, thread, alsoToGroup, title } = message;
  // Only edits and deletions store when a message was appended.
  if (text === null || appended !== null) return { type: 'changed', conversationId };
  if (isImported(message)) return undefined;
  const isAddition = adds(conversationId, message);
  if (event !== '' && !isAddition) return undefined;
  const called = isAddition ? subjects : isGroupId(conversationId) ? mentionedBy(message) : [];
  return {
    type: 'message',
    conversationId,
    seq,
    sender,
    called,
    isAddition,
    thread,
    alsoToGroup,
    text,
    title,
  };
}
