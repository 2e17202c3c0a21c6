import { casual, type ParsedResult } from 'chrono-node/en';
import { ambiguousCount } from '../../../../src/client/input/typed-duration.js';
import { maxScheduleDelay } from '../../../../src/client/rpc/scheduled-client.js';
import type { Time } from '../../../../src/client/types.js';
import { dateZone, deviceClock } from '../../../../src/platform/time/device-clock.js';

// Splits the words after /remind into a time and a text. The time must be at the beginning or at the end, and chrono must
// understand all of it, so that a number or a name in the text is not taken for one.

export type TypedReminder =
  /** Unless it is clear, `time` is only a suggestion. */
  | { readonly text: string; readonly time?: Time; readonly isClear: boolean }
  | { readonly problem: 'impossible' | 'past' | 'far' | 'repeating' }
  /** `count`: the number before a capital M. */
  | { readonly problem: 'ambiguous'; readonly count: number };

const morning = 9;
const longestPhrase = 8;
const months = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const month =
  '(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)(?:uary|ruary|ch|il|e|y|ust|t|tember|ober|ember)?';
const ordinal = String.raw`(\d{1,2})(?:st|nd|rd|th)?`;
const connector = /^(?:to|about|that)$/i;
const timeWord = /^(?:in|at|on|by|next|this|tonight|tomorrow|[a-z]+day|\d[\d:]*[ap]m),?$/i;
const repeating =
  /\b(?:every|each) (?:\d+ |other )?(?:\w*day|week|month|year|hour|minute|morning|evening)s?\b/i;

export function typedReminder(typed: string, now: Time): TypedReminder {
  const words = typed.replace(/^me\b/i, '').split(/\s+/).filter(Boolean);
  const split = (phrase: readonly string[], rest: readonly string[]) => {
    const found = wholeTime(phrase.join(' '), now);
    return found && { found, text: textOf(rest) };
  };
  const at = words.findIndex((word) => connector.test(word));
  const usual = at < 0 ? split(words, []) : split(words.slice(0, at), words.slice(at));
  const all = words.join(' ');
  if (isImpossible(usual?.found.text ?? all)) return { problem: 'impossible' };
  if (usual) return reminderAt(usual.found, usual.text, now);
  if (repeating.test(all)) return { problem: 'repeating' };
  for (let length = Math.min(longestPhrase, words.length - 1); length > 0; length -= 1) {
    const [head, tail] = [words.slice(0, length), words.slice(-length)];
    const other =
      (timeWord.test(tail[0] ?? '') ? split(tail, words.slice(0, -length)) : undefined) ??
      (timeWord.test(head[0] ?? '') ? split(head, words.slice(length)) : undefined);
    if (!other) continue;
    const reminder = reminderAt(other.found, other.text, now);
    // The rest may have a part of the time, or another one.
    const hasMore = /\d/.test(words[length] ?? '') && other.text.startsWith(words[length] ?? '');
    const isDoubtful = hasMore || casual.parse(other.text, new Date(now)).length > 0;
    return isDoubtful && 'text' in reminder ? { ...reminder, isClear: false } : reminder;
  }
  return { text: textOf(words), isClear: false };
}

function textOf(words: readonly string[]): string {
  return (connector.test(words[0] ?? '') ? words.slice(1) : words).join(' ').replace(/,$/, '');
}

function wholeTime(phrase: string, now: Time): ParsedResult | undefined {
  const [found] = casual.parse(phrase, new Date(now + lagAt(now)), { forwardDate: true });
  if (!found || found.end) return undefined;
  const isWhole =
    /^(?:(?:on|at|by|in|the|this)\s+)*$/i.test(phrase.slice(0, found.index)) &&
    /^[\s.,:!]*$/.test(phrase.slice(found.index + found.text.length));
  return isWhole ? found : undefined;
}

/**
 * How far `Date` is behind the device's clock, which is 0 unless the browser's zone rules are old. Chrono works with `Date`,
 * so it gets a time that is later by as much, and its result is moved back.
 */
function lagAt(time: Time): number {
  return deviceClock.readingAt(time) - time - dateZone.offsetAt(time);
}

function reminderAt({ start, text: phrase }: ParsedResult, text: string, trueNow: Time): TypedReminder {
  const now = trueNow + lagAt(trueNow);
  const count = ambiguousCount(phrase);
  if (count !== undefined) return { problem: 'ambiguous', count };
  const date = start.date();
  const hasClock = start.isCertain('hour');
  const hasDay = start.isCertain('day') || start.isCertain('weekday');
  const isDelay = /\b(?:in|after|within) (?!the\b)/i.test(phrase) && !/\bat\b|\d\s*[ap]m|:/i.test(phrase);
  if (!hasClock && !isDelay && !/noon|evening|night/i.test(phrase)) date.setHours(morning, 0, 0, 0);
  // For "in 2 days at 9", chrono keeps today's UTC offset, although the clocks may change before that day.
  const hasOwnOffset = start.get('timezoneOffset') === -new Date(now).getTimezoneOffset();
  if (hasClock && !isDelay && hasOwnOffset && /\b(?:day|week|month)s?\b/i.test(phrase))
    date.setTime(date.getTime() + (date.getTimezoneOffset() - new Date(now).getTimezoneOffset()) * 60_000);
  // A day's night goes on after midnight.
  const isAfterMidnight =
    hasClock && hasDay && /night/i.test(phrase) && !/\d\s*pm/i.test(phrase) && date.getHours() % 12 < 5;
  if (isAfterMidnight) date.setHours(24 + (date.getHours() % 12));
  // "At 3" is hardly meant for the night.
  const isEarly =
    hasClock &&
    !isAfterMidnight &&
    !isDelay &&
    !start.isCertain('meridiem') &&
    /(?:^|\s)[1-6](?::\d\d)?(?:$|\s)/.test(phrase) &&
    date.getHours() > 0 &&
    date.getHours() < 7;
  if (isEarly) {
    date.setHours(date.getHours() + 12);
    if (!hasDay && date.getTime() - now > 86_400_000) date.setDate(date.getDate() - 1);
  }
  if (date.getTime() <= now && start.isCertain('weekday') && !start.isCertain('day'))
    date.setDate(date.getDate() + 7);
  const isRelative = isDelay || start.tags().has('result/relativeDate');
  const namesZone = start.isCertain('timezoneOffset') && !isRelative;
  const time = date.getTime() - (namesZone ? 0 : lagAt(isDelay ? trueNow : date.getTime()));
  if (time > trueNow + maxScheduleDelay) return { problem: 'far' };
  if (time <= trueNow)
    return hasClock || date.toDateString() !== new Date(now).toDateString()
      ? { problem: 'past' }
      : { text, isClear: false };
  // 3/4 is in March or in April, depending on the country.
  const isVague =
    (/\d[./]\d/.test(phrase) && !isDelay) ||
    !(hasDay || hasClock || /noon|evening|night|morning/i.test(phrase));
  return { text, time, isClear: !isEarly && !isAfterMidnight && !isVague };
}

/** Chrono skips such a part, and would go by the rest. */
function isImpossible(text: string): boolean {
  const matches = (source: string) => [...text.toLowerCase().matchAll(new RegExp(source, 'g'))];
  const lacksDay = (monthIndex: number, day: string | undefined, year = '2024') =>
    monthIndex > 11 || new Date(Number(year), monthIndex, Number(day)).getMonth() !== monthIndex;
  const year = String.raw`(?:,? (\d{4}))?\b`;
  return (
    matches(String.raw`\b${month} ${ordinal}(?![:\d])${year}`).some(([, name = '', day, inYear]) =>
      lacksDay(months.indexOf(name), day, inYear),
    ) ||
    matches(String.raw`(?<![:\d])\b${ordinal} (?:of )?${month}${year}`).some(([, day, name = '', inYear]) =>
      lacksDay(months.indexOf(name), day, inYear),
    ) ||
    matches(String.raw`\b(\d{4})-(\d\d)-(\d\d)(?!\d)`).some(([, inYear, number, day]) =>
      lacksDay(Number(number) - 1, day, inYear),
    ) ||
    matches(String.raw`\bat (\d\d?)(?::(\d\d)|(?= ?[ap]m\b)) ?([ap]m\b)?`).some(
      ([, hour, minute = '0', half]) => Number(hour) > (half ? 12 : 23) || Number(minute) > 59,
    )
  );
}
