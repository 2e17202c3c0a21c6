// The parts of PagerDuty's responses that the import uses (https://github.com/PagerDuty/api-schema).
import { z } from 'zod';
import { minutesPerDay } from '../../../../model/content/on-call.js';
import { quoted } from '../omissions.js';
import { isoTime, type SourcePage } from '../source-api.js';
import type { Party } from '../source-setup.js';
import { lengthBetween, onDays, weeklyWindows } from '../weekly-windows.js';

const listOf = <T>(item: z.ZodType<T>) =>
  z
    .array(item)
    .nullish()
    .transform((items) => items ?? []);

/** `key`: the field with the items. */
export function page(key: string): z.ZodType<SourcePage> {
  const paging = z.looseObject({ more: z.boolean().nullish(), offset: z.int().nullish() });
  return paging.and(z.object({ [key]: z.array(z.unknown()) })).transform((reply) => {
    const items = reply[key] ?? [];
    return { items, next: reply.more ? { offset: String((reply.offset ?? 0) + items.length) } : undefined };
  });
}

const reference = z.object({ id: z.string(), name: z.string().nullish(), summary: z.string().nullish() });
const nameOf = ({ id, name, summary }: z.infer<typeof reference>): string => name ?? summary ?? id;
export const named = reference.transform((one) => ({ id: one.id, name: nameOf(one) }));
const person = named.transform((one): Party => ({ kind: 'person', ...one }));

export const user = reference
  .extend({ email: z.string() })
  .transform((one) => ({ id: one.id, name: nameOf(one), email: one.email }));
export const member = z.object({ user: person }).transform((one) => one.user);
export const listedSchedule = reference.extend({ time_zone: z.string().nullish() });

/** Minutes since midnight. Seconds are rounded, because "23:59:59" means the end of the day. */
const timeOfDay = z
  .string()
  .regex(/^\d\d:\d\d(:\d\d)?$/)
  .transform((text) =>
    Math.round(text.split(':').reduce((sum, part, i) => sum + Number(part) * 60 ** (1 - i), 0)),
  );
/** Monday becomes 0. The API's description has 7 for Sunday, but some public samples have 0. */
const weekday = z
  .int()
  .min(0)
  .max(7)
  .transform((day) => (day + 6) % 7);
const hours = z.object({ start_time_of_day: timeOfDay, duration_seconds: z.int().min(30) });
const restriction = z
  .discriminatedUnion('type', [
    hours.extend({ type: z.literal('daily_restriction') }),
    hours.extend({ type: z.literal('weekly_restriction'), start_day_of_week: weekday }),
  ])
  .transform((one) =>
    onDays(
      one.start_time_of_day,
      Math.round(one.duration_seconds / 60),
      one.type === 'weekly_restriction' ? [one.start_day_of_week] : undefined,
    ),
  );

export const layer = z.object({
  id: z.string().nullish(),
  name: z.string().nullish(),
  start: isoTime,
  end: isoTime.nullish(),
  rotation_virtual_start: isoTime,
  rotation_turn_length_seconds: z.int().positive(),
  users: listOf(member),
  restrictions: listOf(restriction).transform((spans) => weeklyWindows(spans.flat())),
});

export const entry = z
  .object({ start: isoTime, end: isoTime, user: person })
  .transform(({ start, end, user: party }) => ({ start, end, party }));

export const schedule = z.object({
  schedule: z.object({
    time_zone: z.string(),
    schedule_layers: z.array(z.unknown()),
    final_schedule: z.unknown().optional(),
  }),
});
export const finalSchedule = z.object({ rendered_schedule_entries: z.array(entry) });

const target = reference.extend({ type: z.string() }).transform((one): Party => {
  const [id, name] = [one.id, nameOf(one)];
  if (/^user(_reference)?$/.test(one.type)) return { kind: 'person', id, name };
  if (/^schedule(_v3)?(_reference)?$/.test(one.type)) return { kind: 'schedule', id, name };
  return { kind: 'other', id, name: `${one.type} ${quoted(name)}` };
});

export const policy = named.and(
  z.object({
    num_loops: z.int().min(0).nullish(),
    escalation_rules: listOf(
      z.object({
        escalation_delay_in_minutes: z.int().min(0),
        targets: listOf(target),
        // The API's description has a text, but the service sends an object.
        escalation_rule_assignment_strategy: z
          .union([z.string(), z.object({ type: z.string() }).transform(({ type }) => type)])
          .nullish(),
      }),
    ),
  }),
);

const urgency = z.object({ urgency: z.string().nullish() });

export const service = named.and(
  z.object({
    status: z.string().nullish(),
    escalation_policy: reference.nullish(),
    auto_resolve_timeout: z.int().min(0).nullish(),
    acknowledgement_timeout: z.int().min(0).nullish(),
    integrations: listOf(named.and(z.object({ type: z.string() }))),
    incident_urgency_rule: urgency
      .extend({
        type: z.string(),
        during_support_hours: urgency.nullish(),
        outside_support_hours: urgency.nullish(),
      })
      .nullish(),
    support_hours: z
      .object({
        time_zone: z.string(),
        start_time: timeOfDay,
        end_time: timeOfDay,
        days_of_week: z.array(weekday),
      })
      .transform((one) => ({
        timeZone: one.time_zone,
        workingHours: weeklyWindows(
          onDays(
            one.start_time,
            lengthBetween(one.start_time, one.end_time, minutesPerDay),
            one.days_of_week,
          ),
        ),
      }))
      .nullish(),
    scheduled_actions: listOf(z.object({ type: z.string(), to_urgency: z.string().nullish() })),
    alert_grouping_parameters: z.object({ type: z.string().nullish() }).nullish(),
    auto_pause_notifications_parameters: z.object({ enabled: z.boolean().nullish() }).nullish(),
  }),
);
export type Service = z.infer<typeof service>;

/** The names of the rules. A catch-all with an action counts as one. */
export const orchestration = z
  .object({
    orchestration_path: z.object({
      sets: listOf(
        z.object({ rules: listOf(z.object({ id: z.string().nullish(), label: z.string().nullish() })) }),
      ),
      catch_all: z.object({ actions: z.record(z.string(), z.unknown()).nullish() }).nullish(),
    }),
  })
  .transform(({ orchestration_path: { sets, catch_all: rest } }) => [
    ...sets.flatMap(({ rules }) => rules.map(({ id, label }) => label ?? id ?? '')),
    ...(Object.values(rest?.actions ?? {})
      .flat()
      .some(Boolean)
      ? ['catch-all']
      : []),
  ]);
