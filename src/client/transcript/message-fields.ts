import { zoneOf } from '../../platform/time/time-zone.js';
import { offsetText } from '../../platform/time/zoned-text.js';
import { buttonText } from '../display-text/button-text.js';
import { groupEventText } from '../display-text/group-event-text.js';
import { messageStateText } from '../display-text/message-state-text.js';
import { pollState } from '../display-text/poll-state.js';
import type { Message, MessageVersion, Time } from '../types.js';
import type { Field } from './formats.js';

export type TimeText = (time: Time) => string;

/** For example `2027-01-04 09:00:00 +01:00`. The offset tells apart the hours that repeat when summer time ends. */
export function timeTextIn(timeZone: string): TimeText {
  const zone = zoneOf(timeZone);
  return (time) => {
    const offset = zone.offsetAt(time);
    return `${new Date(time + offset).toISOString().slice(0, 19).replace('T', ' ')} ${offsetText(offset)}`;
  };
}

/** `versions`: oldest first, with the current text. */
export function* messageFields(
  message: Message,
  versions: readonly MessageVersion[],
  at: TimeText,
): Generator<Field> {
  const { threadSeq, replyTo, title, forwardedFrom, event, content, editTime } = message;
  if (threadSeq) yield { label: `In the thread of message ${threadSeq}` };
  if (message.deleted) {
    yield { label: 'This message was deleted.' };
    return;
  }
  if (replyTo && replyTo !== threadSeq) yield { label: `Reply to message ${replyTo}` };
  if (title) yield { label: 'Thread title:', value: title };
  if (forwardedFrom !== undefined)
    yield { label: 'Forwarded from', value: forwardedFrom || '(deleted account)' };
  if (event) yield { label: 'Event:', value: groupEventText(message, event) };
  else if (content?.type === 'poll') {
    yield { label: `Question (${pollState(content)}):`, value: content.question };
    for (const { text, votes } of content.options) yield { label: `${votes} voted for`, value: text };
  } else if (!message.withoutText) yield { label: '', text: message.text };
  const warning = messageStateText(message);
  if (warning !== '') yield { label: `Warning: ${warning}` };
  if (content?.type === 'buttons')
    for (const button of content.buttons) yield { label: 'Button:', value: buttonText(button) };
  for (const { name, size } of message.files ?? []) yield { label: `File (${size} bytes):`, value: name };
  if (editTime !== undefined) {
    yield { label: `Edited ${at(editTime)}` };
    // An edit can arrive after the message was read.
    const current = versions.map(({ text }) => text).lastIndexOf(message.text);
    for (const { text, createTime } of versions.slice(0, current))
      yield { label: `Earlier text of ${at(createTime)}:`, text };
  }
  for (const { emoji, count } of message.reactions ?? [])
    yield { label: `${count} reacted with`, value: emoji };
  if (message.pinned) yield { label: 'Pinned' };
}
