// The parts of Opsgenie's responses that the import uses (https://github.com/opsgenie/opsgenie-oas).
import { z } from 'zod';
import { minutesPerDay, minutesPerWeek } from '../../../../model/content/on-call.js';
import { quoted } from '../omissions.js';
import { isoTime, type SourcePage } from '../source-api.js';
import type { Party } from '../source-setup.js';
import { lengthBetween, onDays, weeklyWindows, type WeeklySpan } from '../weekly-windows.js';

const listOf = <T>(item: z.ZodType<T>) =>
  z
    .array(item)
    .nullish()
    .transform((items) => items ?? []);
const named = z.object({ id: z.string(), name: z.string() });
const reference = z.object({ id: z.string() });
export const inData = <T>(data: z.ZodType<T>) => z.object({ data }).transform((reply) => reply.data);

/** Only the query of the `next` link is used, whatever its host. */
export const page: z.ZodType<SourcePage> = z
  .object({
    data: z.union([z.array(z.unknown()), z.object({ heartbeats: z.array(z.unknown()) })]),
    paging: z.object({ next: z.url().nullish() }).nullish(),
  })
  .transform(({ data, paging }) => ({
    items: Array.isArray(data) ? data : data.heartbeats,
    next: paging?.next ? Object.fromEntries(new URL(paging.next).searchParams) : undefined,
  }));

const kinds = new Map<string, Party['kind']>([
  ['user', 'person'],
  ['team', 'team'],
  ['schedule', 'schedule'],
]);

const recipient = z.object({
  type: z.string(),
  id: z.string().nullish(),
  name: z.string().nullish(),
  username: z.string().nullish(),
});

/** Undefined for nobody. */
export function partyOf({ type, id, name, username }: z.infer<typeof recipient>): Party | undefined {
  if (type === 'none') return undefined;
  const [kind, shown] = [kinds.get(type), username ?? name ?? id ?? ''];
  return { kind: kind ?? 'other', id: id ?? shown, name: kind ? shown : `${type} ${quoted(shown)}` };
}

const party = recipient.transform(partyOf);

const weekdays = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'] as const;
const weekday = z.enum(weekdays).transform((name) => weekdays.indexOf(name) * minutesPerDay);
const [hour, minute] = [z.int().min(0).max(24), z.int().min(0).max(59).default(0)];
const hours = z.object({ startHour: hour, startMin: minute, endHour: hour, endMin: minute });

function spanOf(
  one: z.infer<typeof hours> & { startDay?: number; endDay?: number },
  cycle: number,
): WeeklySpan {
  const start = (one.startDay ?? 0) + one.startHour * 60 + one.startMin;
  return [start, lengthBetween(start, (one.endDay ?? 0) + one.endHour * 60 + one.endMin, cycle)];
}

const timeRestriction = z
  .discriminatedUnion('type', [
    z.object({ type: z.literal('time-of-day'), restriction: hours }),
    z.object({
      type: z.literal('weekday-and-time-of-day'),
      restrictions: z.array(hours.extend({ startDay: weekday, endDay: weekday })),
    }),
  ])
  .nullish()
  .transform((one) => {
    if (!one) return [];
    if (one.type === 'time-of-day') return weeklyWindows(onDays(...spanOf(one.restriction, minutesPerDay)));
    return weeklyWindows(one.restrictions.map((each) => spanOf(each, minutesPerWeek)));
  });

export const user = z.object({ id: z.string(), username: z.string() });
export const team = named;
export const teamDetails = z.object({
  members: listOf(
    z.object({
      user: z.object({ id: z.string(), username: z.string().nullish() }),
      role: z.string().nullish(),
    }),
  ),
});

export const schedule = named.extend({
  timezone: z.string(),
  enabled: z.boolean().default(true),
  rotations: listOf(z.unknown()),
});

export const rotation = z.object({
  id: z.string(),
  name: z.string().nullish(),
  startDate: isoTime,
  endDate: isoTime.nullish(),
  type: z.enum(['hourly', 'daily', 'weekly']),
  length: z.int().positive().nullish(),
  participants: listOf(party),
  timeRestriction,
});

export const override = z.object({
  user: party,
  startDate: isoTime,
  endDate: isoTime,
  rotations: listOf(reference),
});

const period = z.object({ startDate: isoTime, endDate: isoTime, recipient: party.nullish() });
export const timeline = z.object({
  startDate: isoTime,
  endDate: isoTime,
  finalTimeline: z.object({ rotations: listOf(z.object({ periods: listOf(period) })) }),
});

export const escalation = named.extend({
  rules: listOf(z.unknown()),
  repeat: z
    .object({
      waitInterval: z.number().default(0),
      count: z.int().min(0).default(0),
      resetRecipientStates: z.boolean().nullish(),
      closeAlertAfterAll: z.boolean().nullish(),
    })
    .nullish(),
});

export const secondsIn = { seconds: 1, minutes: 60, hours: 3_600, days: 86_400 } as const;
const unit = z.enum(['seconds', 'minutes', 'hours', 'days']).default('minutes');

export const escalationRule = z.object({
  condition: z.string(),
  notifyType: z.string(),
  delay: z.object({ timeAmount: z.int().min(0), timeUnit: unit }),
  recipient: party,
});

const condition = z.object({
  field: z.string(),
  key: z.string().nullish(),
  not: z.boolean().nullish(),
  operation: z.string(),
  expectedValue: z.string().nullish(),
});
export type Condition = z.infer<typeof condition>;

export const routingRule = z.object({
  name: z.string().nullish(),
  isDefault: z.boolean().nullish(),
  order: z.number().nullish(),
  criteria: z.object({ type: z.string(), conditions: listOf(condition) }).nullish(),
  timezone: z.string().nullish(),
  timeRestriction,
  notify: recipient,
});
export type RoutingRule = z.infer<typeof routingRule>;

export const integration = named.extend({
  type: z.string(),
  enabled: z.boolean().default(true),
  teamId: z.string().nullish(),
});

export const heartbeat = z.object({
  name: z.string(),
  interval: z.int().positive(),
  intervalUnit: unit,
  enabled: z.boolean().default(true),
  ownerTeam: z.object({ id: z.string().nullish() }).nullish(),
});

/** The name of a policy, a maintenance window or a forwarding rule. */
export const label = z
  .object({
    id: z.string().nullish(),
    name: z.string().nullish(),
    description: z.string().nullish(),
    fromUser: z.object({ username: z.string() }).nullish(),
  })
  .transform((one) => [one.name, one.description, one.fromUser?.username, one.id].find(Boolean) ?? '');
