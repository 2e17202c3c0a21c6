import type { Button, Buttons, Call, Poll, PollOption, Urgent } from '../../model/content/content.js';
import { kinds } from './record.js';

const { text, number, flag, oneOf } = kinds;

/** A poll without its votes, which are rows (message-log/votes.ts). */
export type StoredPoll = Omit<Poll, 'options'> & {
  readonly options: readonly Pick<PollOption, 'id' | 'text'>[];
  /** The highest id that an option of the poll has ever had. */
  readonly lastId: number;
};

/** People are given by their numbers in the conversation. */
export type StoredUrgent = Omit<Urgent, 'endedBy' | 'acknowledgedBy'> & {
  readonly endedBy?: number;
  readonly acknowledgedBy?: number;
};

/** `people`: the participants' numbers in the group. */
export type StoredCall = Omit<Call, 'participants'> & { readonly people?: readonly number[] };

export type StoredContent = StoredPoll | StoredCall | StoredUrgent | Buttons;

/** Numbers of the people to whom the content refers. */
export function peopleInContent(content: StoredContent | undefined): readonly number[] {
  if (content?.type === 'call') return content.people ?? [];
  return content?.type === 'urgent' ? [content.endedBy ?? [], content.acknowledgedBy ?? []].flat() : [];
}

export function isStoredContent(value: unknown): value is StoredContent {
  const { type, video, outcome, seconds = 0, question, options, single, closed, lastId } = fieldsOf(value);
  if (type === 'urgent') return isUrgent(value);
  if (type === 'buttons') return kinds.listOf(isButton)(fieldsOf(value).buttons);
  if (type === 'call')
    return (
      flag(video) &&
      number(seconds) &&
      kinds.listOf(number)(fieldsOf(value).people ?? []) &&
      (outcome === undefined || oneOf('completed', 'missed', 'declined')(outcome))
    );
  const hasOptions =
    Array.isArray(options) && options.map(fieldsOf).every((one) => number(one.id) && text(one.text));
  return type === 'poll' && text(question) && hasOptions && flag(single) && flag(closed) && number(lastId);
}

export function isButton(button: unknown): button is Button {
  const { id, label, value = '', style, url = '', rowId = '', confirm } = fieldsOf(button);
  const question = confirm === undefined ? [] : [fieldsOf(confirm).title, fieldsOf(confirm).text];
  return (
    [id, label, value, url, rowId, ...question].every(text) &&
    (style === undefined || oneOf('primary', 'danger')(style))
  );
}

function isUrgent(value: unknown): boolean {
  const { mode, state, endedBy = 0, endTime = 0, ...rest } = fieldsOf(value);
  const optional = [rest.acknowledgedBy, rest.acknowledgeTime, rest.reopenTime, rest.openTime];
  return (
    optional.every((one) => number(one ?? 0)) &&
    oneOf('any', 'each')(mode) &&
    oneOf('open', 'acknowledged', 'resolved', 'cancelled', 'expired')(state) &&
    [rest.addressedCount, rest.acknowledgedCount, rest.stepsBegun, rest.version, endedBy, endTime].every(
      number,
    )
  );
}

export function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' ? { ...value } : {};
}
