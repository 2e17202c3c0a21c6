import { timestampMs } from '@bufbuild/protobuf/wkt';
import { QuietService, type QuietWeek } from '../../../api/holdfast/v1/quiet_pb.js';
import type { QuietHours, WeeklyHours } from '../../../model/quiet/quiet-hours.js';
import { session } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import type { QuietStore } from './quiet-hours/quiet-store.js';

const { method } = QuietService;

export const quietHoursRoutes: Routes<{ readonly quiet: QuietStore }> = [
  unary(method.getQuietHours, 'read', { ...session, breakGlass: true }, async (call, _, caller) => {
    return { quietHours: encodeQuietHours(await call.chat.quiet.get(caller)) };
  }),

  unary(
    method.updateQuietHours,
    'change',
    { ...session, breakGlass: true },
    async (call, request, caller) => {
      const { timeZone, week, quietUntil, endQuiet, mentions, conversations } = request;
      const changed = await call.chat.quiet.update(caller, {
        timeZone,
        hours: week && hoursOf(week),
        mentions,
        end: endQuiet,
        urgent: request.urgent,
        escalations: request.escalations,
        until: quietUntil && timestampMs(quietUntil),
        addPeople: request.addUsernames,
        removePeople: request.removeUsernames,
        addWords: request.addWords,
        removeWords: request.removeWords,
        conversations: conversations.map(({ conversationId, week: own }) => {
          return { conversationId, hours: own && hoursOf(own) };
        }),
      });
      return { quietHours: encodeQuietHours(changed) };
    },
  ),
];

function hoursOf({ hours }: QuietWeek) {
  return hours.map(({ days, startMinute: start, endMinute: end }) => ({ days, start, end }));
}

function encodeQuietHours(quiet: QuietHours) {
  return {
    ...quiet,
    week: weekOf(quiet.hours),
    quietUntil: quiet.until,
    escalations: quiet.escalations ?? true,
    conversations: quiet.conversations.map((one) => ({ ...one, week: weekOf(one.hours) })),
  };
}

function weekOf(hours: readonly WeeklyHours[]) {
  return { hours: hours.map(({ days, start, end }) => ({ days, startMinute: start, endMinute: end })) };
}
