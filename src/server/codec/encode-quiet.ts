import type { MessageInitShape } from '@bufbuild/protobuf';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import type { QuietHoursSchema } from '../../api/holdfast/v1/quiet_pb.js';
import type { QuietHours, QuietPeriod, WeeklyHours } from '../../model/quiet-hours.js';

export function encodeQuietHours(quiet: QuietHours): MessageInitShape<typeof QuietHoursSchema> {
  const { timeZone, hours, until, periods, people, words, mentions, conversations } = quiet;
  return {
    ...{ timeZone, week: weekOf(hours), periods: periods.map(periodOf) },
    ...(until !== undefined && { quietUntil: timestampFromMs(until) }),
    ...{ people: people.map((person) => ({ ...person })), words: [...words], mentions },
    ...(quiet.urgent !== undefined && { urgent: quiet.urgent }),
    conversations: conversations.map((one) => {
      const { conversationId } = one;
      return { conversationId, week: weekOf(one.hours), periods: one.periods.map(periodOf) };
    }),
  };
}

function weekOf(hours: readonly WeeklyHours[]) {
  return {
    hours: hours.map(({ days, start, end }) => ({ days: [...days], startMinute: start, endMinute: end })),
  };
}

function periodOf({ start, end }: QuietPeriod) {
  return { start: timestampFromMs(start), end: timestampFromMs(end) };
}
