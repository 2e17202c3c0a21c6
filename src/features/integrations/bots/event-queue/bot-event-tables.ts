import { keyIn } from '../../../../chat/tables/partitions.js';
import { defineRecord, kinds, type RecordOf } from '../../../../chat/tables/record.js';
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

const eventFields = {
  id: text,
  type: oneOf(...eventTypes),
  conversationId: text,
  seq: number,
  /** Who has written, joined, reacted or pressed. */
  accountId: text,
  /** Only of reactions. */
  emoji: text,
  time: number,
};

/** Refers to a message or a press, and keeps no text. As a row: a change that the queue has seen. */
export type BotEventRecord = RecordOf<typeof botEventRecord>;
const botEventRecord = defineRecord('seen change', eventFields);

/** An event that a connection has taken, and that the bot has not confirmed. */
export type QueuedEventRecord = RecordOf<typeof queuedEventRecord>;
const queuedEventRecord = defineRecord('queued event', {
  ...eventFields,
  /** 0 for the first delivery. */
  attempt: number,
  /** When its connection has last taken or renewed the lease. */
  sendTime: number,
  /** Among the events of one commit. */
  position: number,
  /** A press that this token has ignored, and does not get again. */
  givenUp: flag,
});

/** Up to which message, and which entry of the change log, a conversation's events were queued. */
export type EventCursorRecord = RecordOf<typeof eventCursorRecord>;
const eventCursorRecord = defineRecord('event cursor', {
  seq: number,
  change: number,
  /** Number of the message about the bot's last joining; 0 in a direct conversation. */
  since: number,
  /** Reactions up to this revision, and edits before this time, are history. */
  startRevision: number,
  startTime: number,
});

/** The event queue of each token, in its bot's partition. */
export const botEventTables = {
  /** The token has a cursor for each conversation that is older than its first connection. */
  queue: defineTable({
    key: keyIn.user<[sessionId: string]>('bq'),
    record: defineRecord('event queue', {}),
    backup: false,
  }),
  event: defineTable({
    key: keyIn.user<[sessionId: string, id: string]>('bqe'),
    record: queuedEventRecord,
    backup: false,
  }),
  /** `since`: that of the conversation's cursor. */
  seenChange: defineTable({
    key: keyIn.user<[sessionId: string, conversationId: string, since: number, seq: number, id: string]>(
      'bqk',
    ),
    record: botEventRecord,
    backup: false,
  }),
  cursor: defineTable({
    key: keyIn.user<[sessionId: string, conversationId: string]>('bqc'),
    record: eventCursorRecord,
    backup: false,
  }),
};
