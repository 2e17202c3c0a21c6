import { checkConversationId } from '../../../../chat/context/ids.js';
import type { Time } from '../../../../chat/context/types.js';
import { ChatError } from '../../../../chat/errors/chat-error.js';
import {
  maxQuietDuration,
  maxHeardWord,
  maxHeardPeople,
  maxHeardWords,
  maxOwnHours,
  maxQuietTimes,
} from '../../../../model/limits.js';
import { quietEnd } from '../../../../model/quiet/quiet-end.js';
import type { WeeklyHours } from '../../../../model/quiet/quiet-hours.js';
import { foldWords } from '../../../../model/whole-words.js';
import { isTimeZone } from '../../../../platform/time/time-zone.js';
import { quietRules } from './quiet-periods.js';
import type { HoursRecord, QuietRecord } from './quiet-tables.js';
import { quietReasons } from './reasons.js';

/** What somebody changes. What is missing stays as it is. */
export type QuietChange = {
  /** IANA name. */
  readonly timeZone?: string | undefined;
  readonly hours?: readonly WeeklyHours[] | undefined;
  /** Asks for quiet from now on. */
  readonly until?: Time | undefined;
  /** Ends the quiet hours that have begun. */
  readonly end?: boolean | undefined;
  /** Usernames. */
  readonly addPeople?: readonly string[] | undefined;
  readonly removePeople?: readonly string[] | undefined;
  readonly addWords?: readonly string[] | undefined;
  readonly removeWords?: readonly string[] | undefined;
  readonly mentions?: boolean | undefined;
  /** Urgent messages come through. */
  readonly urgent?: boolean | undefined;
  readonly escalations?: boolean | undefined;
  /** `hours` undefined: the person's own hours apply again. */
  readonly conversations?:
    | readonly { readonly conversationId: string; readonly hours: readonly WeeklyHours[] | undefined }[]
    | undefined;
};

/** People by account id instead of their names. */
export type ResolvedChange = Omit<QuietChange, 'addPeople' | 'removePeople'> & {
  readonly added: readonly string[];
  readonly removed: readonly string[];
};

/** The quiet hours after a change. Throws the errors of `quietReasons`. */
export function changedQuiet(before: QuietRecord, change: ResolvedChange, now: Time): QuietRecord {
  const { timeZone = '', hours, mentions, added, removed, addWords = [], removeWords = [] } = change;
  if (timeZone !== '' && !isTimeZone(timeZone)) throw new ChatError('TIME_ZONE_UNKNOWN');
  const people = [...new Set([...before.people.filter((id) => !removed.includes(id)), ...added])];
  if (people.length > Math.max(maxHeardPeople, before.people.length))
    throw new ChatError(quietReasons.QUIET_PEOPLE_TOO_MANY);
  const gone = new Set(removeWords.map(foldWords));
  const words = new Map(
    [...before.words.filter((word) => !gone.has(foldWords(word))), ...addWords.map(cleanWord)].map((word) => [
      foldWords(word),
      word,
    ]),
  );
  if (words.size > Math.max(maxHeardWords, before.words.length))
    throw new ChatError(quietReasons.QUIET_WORDS_TOO_MANY);
  const after = {
    ...before,
    ...(timeZone !== '' && { timeZone }),
    ...(hours && { hours: encodeHours(hours) }),
    people,
    words: [...words.values()],
    mentions: mentions ?? before.mentions,
    urgent: (change.urgent ?? before.urgent) === true ? true : undefined,
    escalations: (change.escalations ?? before.escalations) === false ? (false as const) : undefined,
    ...conversationsAfter(before, change.conversations ?? []),
  };
  const hasHours = [after.hours, ...after.conversationHours].some((all) => all.length > 0);
  if (hasHours && after.timeZone === '') throw new ChatError(quietReasons.TIME_ZONE_MISSING);
  const ended = change.end ? endedNow(after, now) : after;
  return change.until === undefined ? ended : askedNow(ended, change.until, now);
}

function conversationsAfter(
  { conversationIds, conversationHours }: QuietRecord,
  changes: NonNullable<QuietChange['conversations']>,
): Pick<QuietRecord, 'conversationIds' | 'conversationHours'> {
  const all = new Map(conversationIds.map((id, i) => [id, conversationHours[i] ?? []]));
  for (const { conversationId, hours } of changes) {
    checkConversationId(conversationId);
    if (hours) all.set(conversationId, encodeHours(hours));
    else all.delete(conversationId);
  }
  if (all.size > Math.max(maxOwnHours, conversationIds.length))
    throw new ChatError(quietReasons.QUIET_CONVERSATIONS_TOO_MANY);
  return { conversationIds: [...all.keys()], conversationHours: [...all.values()] };
}

/** Ends what has begun, in all conversations. The next quiet hours begin as usual. */
function endedNow(record: QuietRecord, now: Time): QuietRecord {
  const asked = record.askedUntil > now ? { askedUntil: now } : {};
  const rest = { ...record, ...asked };
  const rules = quietRules(rest, now, now);
  const ends = [undefined, ...record.conversationIds].map((id) => quietEnd(rules, now, id) ?? 0);
  const endedUntil = Math.max(...ends);
  return endedUntil > now ? { ...rest, endedFrom: now, endedUntil } : rest;
}

function askedNow(record: QuietRecord, until: Time, now: Time): QuietRecord {
  if (until <= now || until > now + maxQuietDuration) throw new ChatError(quietReasons.QUIET_TIME_INVALID);
  const { askedFrom, askedUntil, endedUntil } = record;
  return {
    ...record,
    askedFrom: askedUntil > now ? askedFrom : now,
    askedUntil: until,
    endedUntil: Math.min(endedUntil, now),
  };
}

function cleanWord(typed: string): string {
  const word = typed.replace(/\p{Zs}+/gu, ' ').trim();
  const isValid = Array.from(word).length <= maxHeardWord && word.isWellFormed() && !/\p{Cc}/u.test(word);
  if (!isValid || foldWords(word) === '') throw new ChatError(quietReasons.QUIET_WORD_INVALID);
  return word;
}

function encodeHours(hours: readonly WeeklyHours[]): HoursRecord {
  if (hours.length > maxQuietTimes) throw new ChatError(quietReasons.QUIET_HOURS_TOO_MANY);
  return hours.map(({ days, start, end }) => {
    const areDays = days.length > 0 && days.every((day) => Number.isInteger(day) && day >= 1 && day <= 7);
    const areTimes = [start, end].every((one) => Number.isInteger(one) && one >= 0 && one < 1_440);
    if (!areDays || !areTimes) throw new ChatError(quietReasons.QUIET_HOURS_INVALID);
    return [days.reduce((bits, day) => bits | (1 << (day - 1)), 0), start, end];
  });
}

export function decodeHours(hours: HoursRecord): readonly WeeklyHours[] {
  return hours.map(([bits = 0, start = 0, end = 0]) => {
    const days = [1, 2, 3, 4, 5, 6, 7].filter((day) => (bits & (1 << (day - 1))) !== 0);
    return { days, start, end };
  });
}
