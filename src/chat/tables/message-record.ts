import { isAttachedFile } from './attached-file.js';
import { defineCompactRecord, kinds, optionalSince, since, type RecordOf } from './record.js';
import { isStoredContent, type StoredContent } from './stored-content.js';
import { isStoredTeamMention } from './team-tables.js';

const { text, number, time, flag, maybe, listOf, oneOf } = kinds;

/** A message. */
export type MessageRecord = RecordOf<typeof messageRecord>;
export const messageRecord = defineCompactRecord('message', {
  /** The sender's index among the members. In a group: the member's number. */
  sender: number,
  /** How many messages this sender had sent, including this one. In a group: 0. */
  ordinal: number,
  createTime: time,
  clientMessageId: text,
  /** null: the message was deleted for everyone. */
  text: maybe(text),
  /**
   * Revision at which the message was appended. Only stored when an edit or a deletion rewrites the record;
   * null before that.
   */
  appended: maybe(number),
  /** In a group: numbers of the mentioned members; 0 stands for everybody. */
  mentions: since(2, listOf(number), []),
  /** In a group: the kind of event that the message reports; '': a normal message. */
  event: since(
    2,
    oneOf('', 'created', 'joined', 'left', 'added', 'removed', 'title', 'topic', 'settings', 'role'),
    '',
  ),
  /** Numbers of the members whom the event concerns. */
  subjects: since(2, listOf(number), []),
  /** Number of the message that this one replies to; 0: none. */
  replyTo: since(3, number, 0),
  /** In a group: number of that message's author, who is notified as if mentioned; 0: nobody. */
  answered: since(3, number, 0),
  /** Username of the original author; '': the account was deleted; null: the message was not forwarded. */
  forwardedFrom: since(3, maybe(text), null),
  /** When the text was last edited; 0: never. */
  editTime: since(3, time, 0),
  files: since(3, listOf(isAttachedFile), []),
  /** Number of the first message of the thread in which this one is an answer; 0: none. */
  thread: since(4, number, 0),
  /** The answer is shown in the conversation too. */
  alsoToGroup: since(4, flag, false),
  /** Of the thread that this message begins; '': none. */
  title: since(4, text, ''),
  /** Use `contentIn`: a poll or a call can also be stored as its text alone. */
  content: optionalSince(
    5,
    (value): value is StoredContent | undefined => value === undefined || isStoredContent(value),
  ),
  /** The mentioned teams, if any. Their members are in `mentions`, too. */
  teams: optionalSince(6, listOf(isStoredTeamMention)),
});
