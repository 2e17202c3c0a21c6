import { minutesAndSeconds } from '../../model/content/fallback.js';
import { zonedFormat, type ZonedFormat } from '../../platform/time/zoned-text.js';
import { buttonText } from '../display-text/button-text.js';
import { fileTitle } from '../display-text/files-text.js';
import { groupEventText } from '../display-text/group-event-text.js';
import { messageStateText } from '../display-text/message-state-text.js';
import { senderText, withNames } from '../display-text/people-text.js';
import { pollState } from '../display-text/poll-state.js';
import { timelineText, withheldNote } from '../display-text/timeline-text.js';
import { fileSize } from '../files/file-name.js';
import type { MarkupNode } from '../markup/markup-node.js';
import { parseMarkup } from '../markup/parse-markup.js';
import { plainTextOf } from '../markup/plain-text.js';
import type { Message, Time } from '../types.js';
import type { Note, Post } from './outline.js';
import { callersIn, type DetailedMessage, type PeriodContent } from './read-period.js';

/** Number of characters of a quoted message. */
const quoteLength = 80;
const bare = { author: undefined, isContinued: false, title: '', context: [], text: [] } as const;
const nothingMore = { attachments: [], reactions: [], notes: [], replies: [] } as const;

/** Describes messages in words, with display names and the times of one zone. */
export class PostBuilder {
  private readonly formats: Readonly<Record<'day' | 'date' | 'year' | 'minute' | 'second', ZonedFormat>>;
  private readonly bySeq: ReadonlyMap<number, Message>;

  constructor(
    private readonly content: PeriodContent,
    timeZone: string,
  ) {
    const format = (options: Intl.DateTimeFormatOptions) =>
      zonedFormat('en-US', timeZone, { hourCycle: 'h23', ...options });
    this.formats = {
      day: format({ dateStyle: 'full' }),
      date: format({ month: 'short', day: 'numeric' }),
      year: format({ dateStyle: 'medium' }),
      minute: format({ hour: '2-digit', minute: '2-digit' }),
      second: format({ hour: '2-digit', minute: '2-digit', second: '2-digit' }),
    };
    const all = [...content.olderRoots.values(), ...content.messages];
    this.bySeq = new Map(all.map(({ message }) => [message.seq, message]));
  }

  nameOf(username: string): string {
    return username === '' ? '(deleted account)' : (this.content.displayNames.get(username) ?? username);
  }

  day(time: Time): string {
    return this.formats.day.format(time);
  }

  moment(time: Time): string {
    return `${this.formats.year.format(time)}, ${this.formats.minute.format(time)}`;
  }

  /** Stands in for the first message of a thread that the reader can't see. */
  missingRoot(time: Time): Post {
    return {
      ...bare,
      ...nothingMore,
      ...this.stamp(time, time),
      text: plain("A thread whose first message isn't available"),
    };
  }

  /** Without its replies. `day`: a time on the day under whose heading it stands. */
  post(detailed: DetailedMessage, day: Time, isContinued: boolean): Post {
    const { message } = detailed;
    const { event, sender, createTime, reactions = [] } = message;
    const named = withNames(message, ({ username }) => this.nameOf(username));
    const stamp = this.stamp(createTime, day);
    if (event)
      return { ...bare, ...nothingMore, ...stamp, text: plain(groupEventText(named, named.event ?? event)) };
    const name = senderText(named);
    const author = { name, username: name === sender ? '' : sender };
    if (message.deleted)
      return {
        ...bare,
        ...nothingMore,
        ...stamp,
        author,
        isContinued,
        context: ['This message was deleted'],
      };
    const urgency = this.urgency(detailed, day);
    return {
      ...stamp,
      author,
      isContinued,
      title: message.title ?? '',
      replies: [],
      context: this.context(message),
      text: textOf(message),
      attachments: attachmentsOf(message),
      reactions: reactions.map(({ emoji, count }) => `${emoji} ${count}`),
      notes: this.notes(detailed, day),
      ...(urgency && { urgency }),
    };
  }

  private stamp(time: Time, day: Time): Pick<Post, 'time' | 'isoTime'> {
    return { time: this.time(time, day), isoTime: new Date(time).toISOString() };
  }

  /** With the date if that is another one than `day`'s. */
  private time(time: Time, day: Time, unit: 'minute' | 'second' = 'minute'): string {
    const clock = this.formats[unit].format(time);
    return this.day(time) === this.day(day) ? clock : `${this.formats.date.format(time)}, ${clock}`;
  }

  private context({ replyTo, threadSeq, forwardedFrom }: Message): string[] {
    const lines = forwardedFrom === undefined ? [] : [`Forwarded from ${this.nameOf(forwardedFrom)}`];
    if (replyTo === undefined || replyTo === threadSeq) return lines;
    const quoted = this.bySeq.get(replyTo);
    if (!quoted || quoted.deleted || quoted.event) return ['In reply to an earlier message', ...lines];
    return [
      `In reply to ${this.nameOf(quoted.sender)}: “${plainTextOf(quoted.text, quoteLength)}”`,
      ...lines,
    ];
  }

  private notes({ message, earlierTexts }: DetailedMessage, day: Time): Note[] {
    const { content, editTime, pinned, alsoToGroup } = message;
    // The end of a call is recorded as an edit.
    const isEdited = editTime !== undefined && content?.type !== 'call';
    const participants = callersIn(message);
    // The text has the length only if the call's end was recorded.
    const seconds = content?.type === 'call' && !content.outcome ? (content.seconds ?? 0) : 0;
    const marks = [
      participants.length > 0 && `With ${participants.map((one) => this.nameOf(one)).join(', ')}`,
      seconds >= 60 && `Lasted at least ${minutesAndSeconds(seconds)}`,
      content?.type === 'poll' && capitalized(pollState(content)),
      alsoToGroup && 'Also sent to the conversation',
      pinned && 'Pinned',
      capitalized(messageStateText(message)),
      isEdited && `Edited ${this.time(editTime, day)}`,
    ].filter(Boolean);
    return [
      ...(marks.length > 0 ? [{ line: marks.join(' · ') }] : []),
      ...(isEdited ? earlierTexts : []).map(({ text, createTime }) => ({
        line: `Earlier text (${this.time(createTime, day)}):`,
        text,
      })),
    ];
  }

  private urgency({ urgency }: DetailedMessage, day: Time): Post['urgency'] {
    if (!urgency) return undefined;
    const at = (time: Time) => this.time(time, day, 'second');
    const { mode, state, endTime, endedBy, reachedNobody, snoozed } = urgency.urgent;
    const end = snoozed ? 'snoozed' : state === 'cancelled' ? 'canceled' : state;
    const outcome = [
      state === 'open' ? 'Not acknowledged yet' : capitalized(end),
      endedBy && `by ${this.nameOf(endedBy)}`,
      endTime !== undefined && `at ${at(endTime)}`,
    ];
    const timeline = urgency.timeline
      .flatMap(({ entries }) => entries)
      .map((entry) => {
        const { stage, what, recipient } = timelineText(entry, at);
        const subject = [stage !== 'send' && capitalized(stage), recipient && `To ${this.nameOf(recipient)}`];
        return [at(entry.time), ...subject, capitalized(what)].filter(Boolean).join(' · ');
      });
    return {
      state: [
        `For ${mode === 'any' ? 'anyone' : 'everyone'} to acknowledge`,
        outcome.filter(Boolean).join(' '),
        ...(reachedNobody ? ['Reached nobody'] : []),
      ].join(' · '),
      people: urgency.recipients.map(({ username, step, asOwner, addedLater, acknowledgeTime: time }) => {
        const how = asOwner ? ' (as an owner)' : step > 0 && !addedLater ? ` (step ${step})` : '';
        const did = time === undefined ? "didn't acknowledge" : `acknowledged at ${at(time)}`;
        return `${this.nameOf(username)}${how} ${did}`;
      }),
      timeline: urgency.timeline.at(-1)?.deliveriesWithheld ? [...timeline, withheldNote] : timeline,
    };
  }
}

function plain(text: string): readonly MarkupNode[] {
  return [{ kind: 'text', text }];
}

function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

function textOf({ text, mentions, content, withoutText }: Message): readonly MarkupNode[] {
  if (content?.type === 'poll') return [{ kind: 'bold', parts: plain(content.question) }];
  return withoutText ? [] : parseMarkup(text, mentions);
}

function attachmentsOf({ content, files = [] }: Message): string[] {
  const options = content?.type === 'poll' ? content.options : [];
  return [
    ...options.map(({ text, votes }) => `${text} · ${votes} ${votes === 1 ? 'vote' : 'votes'}`),
    ...(content?.type === 'buttons' ? content.buttons.map(buttonText) : []),
    ...files.map((file) => fileTitle(file) ?? `File: ${file.name} · ${fileSize(file.size)}`),
  ];
}
