import type { OutboxTarget, Time } from '../types.js';
import type { MessageChange } from './outbox-change.js';
import type { OutboxExtras, OutboxRecord } from './outbox-storage.js';
import { expectedContent } from './unsent-content.js';

export type OutboxEntry = OutboxExtras & {
  /** Identifies the entry. Stays the same when the entry is edited. */
  readonly key: string;
  readonly clientMessageId: string;
  readonly target: OutboxTarget;
  readonly text: string;
  readonly addTime: Time;
  /** refused: a server has rejected it. It does not delay later entries, and stays until it is edited or dropped. */
  readonly state: 'waiting' | 'sending' | 'refused';
  /** Why it was refused, or why the last attempt failed: a reason of docs/api/errors.md, and a sentence. */
  readonly problem: { readonly reason: string; readonly message: string } | undefined;
  /** It may have been sent, so others may see it already. */
  readonly tried: boolean;
  /** Number of bytes of its files that were sent; undefined while none are. */
  readonly sentBytes?: number;
  /** It has the files of an urgent message that was sent without them. */
  readonly followsUrgent?: true;
};

/** An edit, a deletion, a reaction or a vote in the outbox. The `key` of an edit is also its `clientEditId`. */
export type ChangeEntry = Pick<OutboxEntry, 'key' | 'addTime' | 'state' | 'problem'> & {
  readonly change: MessageChange;
  /** Its numbers come from before a rewind and are not checked yet, so it must not be shown on messages. */
  readonly isStale?: true;
};

/** The working state of an entry. */
export type OutboxItem = {
  record: OutboxRecord;
  /** resting: waits for the next attempt after a failure. held: is being edited. */
  state: 'waiting' | 'resting' | 'sending' | 'held';
  problem: OutboxEntry['problem'];
  /** The number of consecutive failures. */
  failures: number;
  stop: AbortController;
  task: Promise<void>;
  sentBytes?: number | undefined;
  /** It is about to be edited: when its attempt ends, it does not begin another one. */
  isHeld?: boolean;
  /** Of an urgent message: the time for which it waits behind other entries is running, or is over. */
  turnWait?: 'running' | 'over';
};

export function newItem(record: OutboxRecord): OutboxItem {
  return {
    record,
    state: 'waiting',
    problem: undefined,
    failures: 0,
    stop: new AbortController(),
    task: Promise.resolve(),
  };
}

/** The entry as user interfaces see it. */
export function view({ record, state, problem, sentBytes }: OutboxItem): OutboxEntry {
  const { key, clientMessageId, target, text, addTime, tried, refusal } = record;
  const shown = refusal ? 'refused' : state === 'sending' ? 'sending' : 'waiting';
  const content = expectedContent({ ...record, forwardedFrom: record.forward && '' });
  const problemNow = refusal ?? problem;
  return {
    key,
    clientMessageId,
    target,
    text,
    addTime,
    state: shown,
    problem: problemNow,
    tried,
    ...extrasOf({ ...record, content }),
    ...(sentBytes !== undefined && { sentBytes }),
    ...(record.followsUrgent && { followsUrgent: true }),
  };
}

/** Reads an entry that an older client has stored: a server has the message, but not as an urgent one. */
export function hasLostUrgency({ problem }: OutboxEntry): boolean {
  return problem?.reason === 'URGENCY_LOST';
}

export function changeView(item: OutboxItem, change: MessageChange): ChangeEntry {
  const { key, addTime, state, problem } = view(item);
  return { key, addTime, state, problem, change };
}

export function changeRecord(change: MessageChange, key: string, order: number, addTime: Time): OutboxRecord {
  const target = { conversationId: change.conversationId };
  return { key, order, clientMessageId: key, target, text: '', addTime, tried: false, change };
}

/** Those that there are. */
export function extrasOf(extras: OutboxExtras): OutboxExtras {
  const { replyTo, quietly, forward, files, threadSeq, alsoToGroup, title, content } = extras;
  return {
    ...(replyTo !== undefined && { replyTo, quietly }),
    ...(forward && { forward }),
    ...(files?.length && { files }),
    ...(threadSeq !== undefined && { threadSeq }),
    ...(alsoToGroup && { alsoToGroup }),
    ...(title && { title }),
    ...(content && { content }),
  };
}

/** It is neither being sent nor being edited. */
export function isAtRest({ state }: OutboxItem): boolean {
  return state === 'waiting' || state === 'resting';
}

/** The order in which they were added. */
export function compareItems({ record: a }: OutboxItem, { record: b }: OutboxItem): number {
  return a.order - b.order || (a.key < b.key ? -1 : 1);
}
