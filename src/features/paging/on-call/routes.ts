import { OnCallService } from '../../../api/holdfast/v1/on_call_pb.js';
import { assertNotSilenced, requireMember } from '../../../chat/people/restrictions.js';
import type { Actor } from '../../../chat/service/staff.js';
import { authenticate } from '../../../rpc/auth/authenticate.js';
import { actorOf, policy, session, sessionOrOperator } from '../../../rpc/auth/policies.js';
import { linkOrigins } from '../../../rpc/http/page-link.js';
import type { Policy } from '../../../rpc/policy.js';
import { unary, type Routes } from '../../../rpc/route.js';
import {
  decodePeriod,
  decodeSettings,
  decodeShiftPart,
  decodeTiming,
  encodeCalendar,
  encodeOverride,
  encodePeriod,
  encodeSchedule,
  optionalTime,
} from '../../../wire/on-call.js';
import type { Overrides } from './overrides.js';
import type { PersonalSettings } from './personal-settings.js';
import { accountIdOf } from './schedule-rights.js';
import type { ScheduleStore } from './schedule-store.js';
import type { ScheduleViews } from './schedule-views.js';

type Services = {
  readonly onCall: {
    readonly views: ScheduleViews;
    readonly schedules: ScheduleStore;
    readonly overrides: Overrides;
    readonly settings: PersonalSettings;
  };
};

const { method } = OnCallService;

/** An operator, or a person who isn't a guest. Somebody who is silenced can still hand over a shift. */
function memberWho(purpose: 'reads' | 'changes' | 'edits'): Policy<Actor> {
  return policy<Actor>({ credential: 'session', operator: true }, async (call, rules, request) => {
    if (call.operator !== undefined) return { kind: 'operator', name: call.operator };
    const caller = await authenticate(call, rules, 'current', request);
    requireMember(caller);
    if (purpose === 'reads') return { kind: 'account', accountId: caller.accountId, address: call.address };
    if (purpose === 'edits') assertNotSilenced(caller);
    call.limits.send(caller, 0);
    return actorOf(call, caller);
  });
}

export const reader = { ...memberWho('reads'), breakGlass: true } as const;
const participant = { ...memberWho('changes'), breakGlass: true } as const;
const editor = memberWho('edits');

export const onCallRoutes: Routes<Services> = [
  unary(method.listSchedules, 'read', { ...reader, onCallTokens: true }, async (call, request, actor) => {
    const { views } = call.chat.onCall;
    if (request.startTime ?? request.endTime) {
      const { calendars, schedules, now } = await call.limits.list(accountIdOf(actor), async () =>
        views.listCalendars(actor, decodePeriod(request)),
      );
      return {
        calendars: calendars.map(encodeCalendar),
        schedules: schedules.map(encodeSchedule),
        now,
      };
    }
    const { schedules, now } = await call.limits.list(accountIdOf(actor), async () => views.list(actor));
    return { schedules: schedules.map(encodeSchedule), now };
  }),

  unary(method.getSchedule, 'read', { ...reader, onCallTokens: true }, async (call, request, actor) => {
    return {
      calendar: encodeCalendar(await call.chat.onCall.views.get(actor, request.name, decodePeriod(request))),
    };
  }),

  unary(method.previewSchedule, 'read', { ...reader, onCallTokens: true }, async (call, request, actor) => {
    const preview = await call.limits.list(accountIdOf(actor), async () =>
      call.chat.onCall.views.preview(
        actor,
        decodeSettings(request.settings),
        decodePeriod(request),
        decodeTiming(request),
      ),
    );
    return { ...preview, calendar: encodeCalendar(preview) };
  }),

  unary(
    method.getOnCall,
    'read',
    { ...sessionOrOperator, bots: 'read', breakGlass: true },
    async (call, request, caller) => {
      if (caller !== 'operator') requireMember(caller);
      const { name, timeZone, time, shifts, shift, next } = await call.chat.onCall.views.who(
        request.name,
        optionalTime(request.time),
      );
      return {
        name,
        timeZone,
        time,
        shifts: shifts.map(encodePeriod),
        shift: shift && encodePeriod(shift),
        next: next && encodePeriod(next),
      };
    },
  ),

  unary(
    method.createSchedule,
    'change',
    { ...editor, onCallTokens: true },
    async (call, { settings }, actor) => {
      return {
        calendar: encodeCalendar(await call.chat.onCall.schedules.create(actor, decodeSettings(settings))),
      };
    },
  ),

  unary(method.updateSchedule, 'change', { ...editor, onCallTokens: true }, async (call, request, actor) => {
    const { settings, version } = request;
    return {
      calendar: encodeCalendar(
        await call.chat.onCall.schedules.update(
          actor,
          decodeSettings(settings),
          version,
          decodeTiming(request),
        ),
      ),
    };
  }),

  unary(method.deleteSchedule, 'change', { ...editor, onCallTokens: true }, async (call, { name }, actor) => {
    await call.chat.onCall.schedules.delete(actor, name);
    return {};
  }),

  unary(
    method.addOverride,
    'change',
    { ...participant, onCallTokens: true },
    async (call, { name, shift, replaces }, actor) => {
      const wanted = { ...decodeShiftPart(shift), ...(replaces !== '' && { replaces }) };
      return {
        override: encodeOverride(await call.chat.onCall.overrides.add(actor, name, wanted)),
      };
    },
  ),

  unary(
    method.removeOverride,
    'change',
    { ...participant, onCallTokens: true },
    async (call, { name, id }, actor) => {
      await call.chat.onCall.overrides.remove(actor, name, id);
      return {};
    },
  ),

  unary(method.swapShifts, 'change', participant, async (call, { name, first, second }, actor) => {
    const added = await call.chat.onCall.overrides.swap(
      actor,
      name,
      decodeShiftPart(first),
      decodeShiftPart(second),
    );
    return { overrides: added.map(encodeOverride) };
  }),

  unary(method.getOnCallSettings, 'read', { ...session, breakGlass: true }, async (call, _, caller) => {
    return call.chat.onCall.settings.get(caller);
  }),

  unary(method.setShiftReminder, 'change', session, async (call, { leadMinutes }, caller) => {
    await call.chat.onCall.settings.setReminder(caller, leadMinutes);
    return {};
  }),

  unary(method.createCalendarFeed, 'change', session, async (call, { schedule }, caller) => {
    requireMember(caller);
    const path = await call.chat.onCall.settings.createFeed(caller, schedule);
    return { path, urls: linkOrigins(call.addresses).map((origin) => origin.replace(/\/$/, '') + path) };
  }),

  unary(method.revokeCalendarFeed, 'change', session, async (call, { schedule }, caller) => {
    return { revoked: await call.chat.onCall.settings.revokeFeed(caller, schedule) };
  }),
];
