import { keyIn } from '../../../../chat/tables/partitions.js';
import { defineRecord, kinds } from '../../../../chat/tables/record.js';
import { defineTable } from '../../../../chat/tables/table.js';

const { text, number, flag, oneOf } = kinds;
const eventTypes = [
  'message',
  'mention',
  'command',
  'joined',
  'edited',
  'deleted',
  'reacted',
  'unreacted',
  'press',
] as const;

/** Refers to a message or a press, and keeps no text. As a row: a change that the queue has seen. */
export type BotEventRecord = {
  readonly id: string;
  readonly type: (typeof eventTypes)[number];
  readonly conversationId: string;
  readonly seq: number;
  /** Who has written, joined, reacted or pressed. */
  readonly accountId: string;
  /** Only of reactions. */
  readonly emoji: string;
  readonly time: number;
};

/** An event that a connection has taken, and that the bot has not confirmed. */
export type QueuedEventRecord = BotEventRecord & {
  /** 0 for the first delivery. */
  readonly attempt: number;
  /** When its connection has last taken or renewed the lease. */
  readonly sendTime: number;
  /** Among the events of one commit. */
  readonly position: number;
  /** A press that this token has ignored, and does not get again. */
  readonly givenUp: boolean;
};

/** Up to which message, and which entry of the change log, a conversation's events were queued. */
export type EventCursorRecord = {
  readonly seq: number;
  readonly change: number;
  /** Number of the message about the bot's last joining; 0 in a direct conversation. */
  readonly since: number;
  /** Reactions up to this revision, and edits before this time, are history. */
  readonly startRevision: number;
  readonly startTime: number;
};

const eventFields = {
  id: text,
  type: oneOf(...eventTypes),
  conversationId: text,
  seq: number,
  accountId: text,
  emoji: text,
  time: number,
};

/** The event queue of each token, in its bot's partition. */
export const botEventTables = {
  /** The token has a cursor for each conversation that is older than its first connection. */
  queue: defineTable({
    key: keyIn.user<[sessionId: string]>('bq'),
    record: defineRecord<object>('event queue', {}),
    backup: false,
  }),
  event: defineTable({
    key: keyIn.user<[sessionId: string, id: string]>('bqe'),
    record: defineRecord<QueuedEventRecord>('queued event', {
      ...eventFields,
      attempt: number,
      sendTime: number,
      position: number,
      givenUp: flag,
    }),
    backup: false,
  }),
  /** `since`: that of the conversation's cursor. */
  seenChange: defineTable({
    key: keyIn.user<[sessionId: string, conversationId: string, since: number, seq: number, id: string]>(
      'bqk',
    ),
    record: defineRecord<BotEventRecord>('seen change', eventFields),
    backup: false,
  }),
  cursor: defineTable({
    key: keyIn.user<[sessionId: string, conversationId: string]>('bqc'),
    record: defineRecord<EventCursorRecord>('event cursor', {
      seq: number,
      change: number,
      since: number,
      startRevision: number,
      startTime: number,
    }),
    backup: false,
  }),
};
