import { timestampMs } from '@bufbuild/protobuf/wkt';
import { QuietService } from '../../api/holdfast/v1/quiet_pb.js';
import type { QuietWeek } from '../../api/holdfast/v1/quiet_pb.js';
import { session } from '../../server/auth/policies.js';
import { encodeQuietHours } from '../../server/codec/encode-quiet.js';
import { unary } from '../../server/rpc/route.js';
import type { Routes } from '../../server/rpc/route.js';
import type { Quiet } from './quiet-hours/quiet.js';

const { method } = QuietService;

export const quietHoursRoutes: Routes<{ readonly quiet: Quiet }> = [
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
        ...{ timeZone, hours: week && hoursOf(week), mentions, end: endQuiet },
        urgent: request.urgent,
        until: quietUntil && timestampMs(quietUntil),
        ...{ addPeople: request.addUsernames, removePeople: request.removeUsernames },
        ...{ addWords: request.addWords, removeWords: request.removeWords },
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
