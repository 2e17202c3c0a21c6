import { decodeKey } from '../../../storage/kv/key-codec.js';
import type { Change, ChangeBatch } from '../../../storage/kv/store.js';
import { isGroupId } from '../../../chat/context/ids.js';
import { newlyMentioned } from '../../../chat/message-log/mention-rows.js';
import { isImported } from '../../../chat/tables/imported-id.js';
import type { MessageRecord } from '../../../chat/tables/tables.js';
import { tables } from '../../../chat/tables/tables.js';

/** A session's browser or app that receives notifications. */
export type Device = { readonly accountId: string; readonly sessionId: string };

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
export function adds({ event }: Pick<MessageRecord, 'event'>): boolean {
  return event === 'added' || event === 'created';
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

/** The second byte of a key is the first letter of its partition: 'c', 'u' or 'w'. */
const partitions = { conversations: 0x63, people: 0x75, devices: 0x77 };

/** Finds these events in a commit. `onlyDevices`: only subscriptions, which takes no time for other commits. */
export function pushEvents({ changes }: ChangeBatch, onlyDevices = false): readonly PushEvent[] {
  const found = changes.flatMap((change) =>
    onlyDevices && change.key[1] !== partitions.devices ? [] : (eventOf(change) ?? []),
  );
  // The mentions of a new message are in the message.
  const sent = new Set(found.flatMap((one) => (one.type === 'message' ? [nameOf(one)] : [])));
  return found.filter((one) => one.type !== 'mention' || !sent.has(nameOf(one)));
}

function nameOf({ conversationId, seq }: { readonly conversationId: string; readonly seq: number }): string {
  return `${conversationId} ${seq}`;
}

function eventOf(change: Change): PushEvent | undefined {
  if (!Object.values(partitions).some((letter) => letter === change.key[1])) return undefined;
  const [partition, id, kind, one, two] = decodeKey(change.key);
  if (partition === 'w')
    return kind === 's' ? subscriptionEvent(change, String(one), String(two)) : undefined;
  if (partition === 'u') return personalEvent(change, String(id), kind, String(one));
  return conversationEvent(change, String(id), kind, one, two);
}

function subscriptionEvent({ type }: Change, accountId: string, sessionId: string): PushEvent {
  return { type: type === 'put' ? 'subscribed' : 'unsubscribed', device: { accountId, sessionId } };
}

function personalEvent(
  { type }: Change,
  accountId: string,
  kind: unknown,
  id: string,
): PushEvent | undefined {
  if (kind === 's') {
    return type === 'put' ? undefined : { type: 'sessionEnded', device: { accountId, sessionId: id } };
  }
  if (kind === 'b') return { type: 'blocks', accountId };
  if (kind === 'kw') return { type: 'keywords', accountId };
  return kind === 'c' || kind === 'g' ? { type: 'entry', conversationId: id, accountId } : undefined;
}

function conversationEvent(
  change: Change,
  conversationId: string,
  kind: unknown,
  one: unknown,
  two: unknown,
): PushEvent | undefined {
  // Somebody has left a thread.
  if (change.type === 'delete') return kind === 'tf' ? { type: 'changed', conversationId } : undefined;
  if (kind === 'x')
    return {
      type: 'mention',
      conversationId,
      numbers: newlyMentioned(Number(one), change.value),
      seq: Number(two),
    };
  if (kind === 'p') {
    const { accountId } = tables.member.decode(change.value);
    return { type: 'member', conversationId, accountId };
  }
  if (kind !== 'm') return undefined;
  const message = tables.message.decode(change.value);
  const { text, appended, event, sender, subjects, thread, alsoToGroup } = message;
  // Only edits and deletions store when a message was appended.
  if (text === null || appended !== null) return { type: 'changed', conversationId };
  if (isImported(message)) return undefined;
  const isAddition = adds(message);
  if (event !== '' && !isAddition) return undefined;
  const called = isAddition ? subjects : isGroupId(conversationId) ? mentionedBy(message) : [];
  return {
    type: 'message',
    conversationId,
    seq: Number(one),
    sender,
    called,
    isAddition,
    thread,
    alsoToGroup,
    text,
    title: message.title,
  };
}
