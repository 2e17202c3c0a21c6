import type { Time } from '../../../../chat/context/types.js';
import type { QuietRules } from '../../../../model/quiet/quiet-hours.js';
import type { QuietPeriod } from '../../../../model/quiet/quiet-end.js';
import { day } from '../../../../platform/time/durations.js';
import { LocalTime } from './local-time.js';
import type { HoursRecord, QuietRecord } from './quiet-tables.js';

/** Finds when somebody has quiet hours. */
export class QuietPeriods {
  private readonly local: LocalTime | undefined;

  /** `from`, `to`: periods that end before or begin after are left out. */
  constructor(
    private readonly record: QuietRecord,
    private readonly from: Time,
    private readonly to: Time,
  ) {
    try {
      this.local = record.timeZone === '' ? undefined : new LocalTime(record.timeZone);
    } catch {
      // Another node knows it. A notification too many is better than one that never comes.
    }
  }

  /** Sorted, with a pause between each two. `hours`: the person's own, or those of a conversation. */
  of(hours: HoursRecord): readonly QuietPeriod[] {
    const { askedFrom, askedUntil, endedFrom, endedUntil } = this.record;
    const periods: QuietPeriod[] = [];
    const all = [...this.weekly(hours), { start: askedFrom, end: askedUntil }];
    for (const { start, end } of all.sort((a, b) => a.start - b.start)) {
      const last = periods.at(-1);
      if (last && start <= last.end) {
        periods[periods.length - 1] = { start: last.start, end: Math.max(last.end, end) };
      } else periods.push({ start, end });
    }
    return periods
      .flatMap(({ start, end }) => [
        { start, end: Math.min(end, Math.max(start, endedFrom)) },
        { start: Math.max(start, Math.min(end, endedUntil)), end },
      ])
      .filter(({ start, end }) => start < end && end > this.from && start <= this.to);
  }

  /** Those of a conversation. One without hours is never quiet, not even if the person asks for quiet. */
  ofConversation(hours: HoursRecord): readonly QuietPeriod[] {
    return hours.length === 0 ? [] : this.of(hours);
  }

  private *weekly(hours: HoursRecord): Generator<QuietPeriod> {
    const { local } = this;
    if (!local || hours.length === 0) return;
    // Hours that began the day before may not be over.
    for (let date = local.dateOf(this.from) - day; date <= local.dateOf(this.to); date += day) {
      // 1970 began on a Thursday.
      const weekday = (((date / day + 3) % 7) + 7) % 7;
      for (const [days = 0, start = 0, end = 0] of hours) {
        if ((days & (1 << weekday)) === 0) continue;
        yield { start: local.at(date, start), end: local.at(end > start ? date : date + day, end) };
      }
    }
  }
}

/**
 * What decides whether messages that were written since `from` notify the person. `only`: the conversation of the messages.
 * Default: any.
 */
export function quietRules(record: QuietRecord, from: Time, to: Time, only?: string): QuietRules {
  const periods = new QuietPeriods(record, from, to);
  const { people, words, mentions, conversationIds, conversationHours } = record;
  return {
    periods: periods.of(record.hours),
    words,
    mentions,
    people: people.map((accountId) => ({ accountId })),
    conversations: conversationIds.flatMap((conversationId, i) =>
      only === undefined || only === conversationId
        ? [{ conversationId, periods: periods.ofConversation(conversationHours[i] ?? []) }]
        : [],
    ),
  };
}
