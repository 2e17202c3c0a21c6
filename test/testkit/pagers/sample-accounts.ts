// An invented company's configuration in each service. Its dates are relative to `now`.
import type { OpsgenieAccount, Recipient, Rotation, TimeRestriction } from './mock-opsgenie.js';
import type { PagerDutyAccount, PagerDutyLayer, Reference } from './mock-pagerduty.js';
import { isoText } from './sampled-shifts.js';

export const samplePeople = ['ann', 'ben', 'cleo', 'dan', 'eve', 'finn', 'gus'] as const;
export const addressOf = (name: string): string => `${name}@corp.example`;

/** A time in UTC, so many days after `now`. */
export function dayAfter(now: number, days: number, hours = 8): string {
  return isoText((Math.floor(now / 86_400_000) + days) * 86_400_000 + hours * 3_600_000);
}

export const opsgenieUser = (name: string) => ({
  type: 'user',
  id: `user-${name}`,
  username: addressOf(name),
});

export function weekly(
  ...spans: (readonly [startDay: string, startHour: number, endDay: string, endHour: number])[]
): TimeRestriction {
  const restrictions = spans.map(([startDay, startHour, endDay, endHour]) => ({
    startDay,
    startHour,
    startMin: 0,
    endDay,
    endHour,
    endMin: 0,
  }));
  return { type: 'weekday-and-time-of-day', restrictions };
}

export function rotation(
  name: string,
  people: readonly (string | Recipient)[],
  startDate: string,
  more: Partial<Rotation> = {},
): Rotation {
  const participants = people.map((one) => (typeof one === 'string' ? opsgenieUser(one) : one));
  return { id: `rotation-${name}`, name, startDate, type: 'weekly', length: 1, participants, ...more };
}

export function opsgenieAccount(now: number): OpsgenieAccount {
  const at = (days: number, hours?: number): string => dayAfter(now, days, hours);
  const platform = { type: 'team', id: 'team-platform', name: 'Platform' };
  const primary = { type: 'schedule', id: 'schedule-primary', name: 'Platform_schedule' };
  const escalation = { type: 'escalation', id: 'escalation-platform', name: 'Platform_escalation' };
  const rule = (minutes: number, recipient: Recipient, notifyType = 'default') => ({
    condition: 'if-not-acked',
    notifyType,
    delay: { timeAmount: minutes, timeUnit: 'minutes' },
    recipient,
  });
  const nights = { type: 'time-of-day', restriction: { startHour: 22, startMin: 30, endHour: 6, endMin: 0 } };
  const override = (
    alias: string,
    name: string,
    startDate: string,
    endDate: string,
    ...rotations: string[]
  ) => ({
    alias,
    user: opsgenieUser(name),
    startDate,
    endDate,
    rotations: rotations.map((one) => ({ id: `rotation-${one}`, name: one })),
  });
  const member = (name: string, role: string) => ({
    user: { id: `user-${name}`, username: addressOf(name) },
    role,
  });
  const lowPriority = ['P4', 'P5'].map((expectedValue) => ({
    field: 'priority',
    operation: 'equals',
    not: false,
    expectedValue,
  }));
  return {
    users: samplePeople.map((name) => ({ id: `user-${name}`, username: addressOf(name).toUpperCase() })),
    teams: [
      {
        id: platform.id,
        name: platform.name,
        members: [member('ann', 'admin'), member('ben', 'user'), member('cleo', 'user')],
        routingRules: [
          {
            id: 'route-2',
            name: 'Default',
            isDefault: true,
            order: 1,
            criteria: { type: 'match-all' },
            notify: escalation,
          },
          {
            id: 'route-1',
            name: 'Low',
            order: 0,
            criteria: { type: 'match-any-condition', conditions: lowPriority },
            notify: { type: 'none' },
          },
        ],
        policies: [{ id: 'policy-1', name: 'Delay at night', type: 'notification', order: 1, enabled: true }],
      },
    ],
    schedules: [
      {
        id: primary.id,
        name: primary.name,
        timezone: 'Europe/Berlin',
        enabled: true,
        rotations: [
          rotation('week', ['ann', 'ben', 'cleo'], at(-200)),
          rotation('nights', ['dan', { type: 'none' }, 'eve'], at(-30, 11), {
            type: 'daily',
            length: 2,
            timeRestriction: nights,
          }),
          rotation('trainee', ['finn'], at(10), { endDate: at(40, 15) }),
          rotation('old', ['gus'], at(-400), { endDate: at(-200) }),
        ],
        overrides: [
          override('past', 'gus', at(-9), at(-8)),
          override('running', 'gus', at(-1), at(2)),
          override('vacation', 'gus', at(20), at(31, 12), 'week'),
        ],
      },
      {
        id: 'schedule-support',
        name: 'Büro & Support',
        timezone: 'America/New_York',
        enabled: true,
        rotations: [
          rotation('weekdays', samplePeople, at(-45, 13), {
            type: 'daily',
            timeRestriction: weekly(['monday', 9, 'friday', 18]),
          }),
          rotation('weekend', [platform, 'dan'], at(-45, 13), {
            timeRestriction: weekly(['friday', 18, 'monday', 9]),
          }),
        ],
        overrides: [],
      },
      {
        id: 'schedule-halves',
        name: 'Halves',
        timezone: 'Australia/Sydney',
        enabled: true,
        rotations: [rotation('halves', ['eve', 'finn', 'gus'], at(-100, 21), { type: 'hourly', length: 12 })],
        overrides: [],
      },
    ],
    escalations: [
      {
        id: escalation.id,
        name: escalation.name,
        rules: [
          rule(10, platform, 'all'),
          rule(0, primary),
          rule(5, primary, 'next'),
          rule(5, opsgenieUser('dan')),
        ],
        repeat: { waitInterval: 15, count: 3, resetRecipientStates: false, closeAlertAfterAll: false },
      },
    ],
    integrations: [
      { id: 'integration-1', name: 'Prometheus', type: 'Prometheus', enabled: true, teamId: platform.id },
      { id: 'integration-2', name: 'Mailbox', type: 'Email', enabled: true, teamId: platform.id },
    ],
    heartbeats: [
      {
        name: 'nightly-backup',
        interval: 1,
        intervalUnit: 'days',
        enabled: true,
        ownerTeam: { id: platform.id, name: platform.name },
      },
    ],
    forwardingRules: [],
  };
}

export const pagerDutyUser = (name: string): Reference => ({
  id: `PU${name.toUpperCase()}`,
  type: 'user_reference',
  summary: name,
});

export function layer(
  name: string,
  people: readonly string[],
  start: string,
  hours: number,
  more: Partial<PagerDutyLayer> = {},
): PagerDutyLayer {
  return {
    id: `PL${name.toUpperCase()}`,
    name,
    start,
    rotation_virtual_start: start,
    rotation_turn_length_seconds: hours * 3_600,
    users: people.map((one) => ({ user: pagerDutyUser(one) })),
    restrictions: [],
    ...more,
  };
}

export function pagerDutyAccount(now: number): PagerDutyAccount {
  const at = (days: number, hours?: number): string => dayAfter(now, days, hours);
  const named = (id: string, type: string, name: string) => ({ id, type, name, summary: name });
  const reference = (id: string, type: string, summary: string): Reference => ({
    id,
    type: `${type}_reference`,
    summary,
  });
  const hours = (start: string, length: number, weekday?: number) => ({
    type: weekday ? 'weekly_restriction' : 'daily_restriction',
    start_time_of_day: `${start}:00`,
    duration_seconds: length * 3_600,
    ...(weekday && { start_day_of_week: weekday }),
  });
  const service = (id: string, name: string, more: object) => ({
    ...named(id, 'service', name),
    status: 'active',
    escalation_policy: reference('PEP1', 'escalation_policy', 'Payments'),
    integrations: [reference(`${id}I`, 'events_api_v2_inbound_integration', 'Events')],
    ...more,
  });
  return {
    users: samplePeople.map((name) => ({
      ...named(pagerDutyUser(name).id, 'user', name),
      email: addressOf(name),
    })),
    teams: [
      {
        ...named('PT1', 'team', 'Payments'),
        members: ['ann', 'ben', 'cleo'].map((one) => ({ user: pagerDutyUser(one), role: 'responder' })),
      },
    ],
    schedules: [
      {
        ...named('PS1', 'schedule', 'Payments'),
        time_zone: 'America/Chicago',
        schedule_layers: [
          layer('freeze', ['gus', 'finn'], at(30, 18), 24, {
            rotation_virtual_start: at(35, 16),
            end: at(44, 20),
          }),
          layer('weekend', ['dan', 'eve'], at(-20), 168, {
            rotation_virtual_start: at(-300, 17),
            restrictions: [hours('18:00', 63, 5)],
          }),
          layer('base', ['ann', 'ben', 'cleo'], at(-20), 168, { rotation_virtual_start: at(-501, 15) }),
          layer('old', ['gus'], at(-600), 168, { end: at(-20) }),
        ],
        overrides: [
          { id: 'PO1', start: at(-1), end: at(1, 12), user: pagerDutyUser('finn') },
          { id: 'PO2', start: at(12), end: at(15), user: pagerDutyUser('gus') },
          { id: 'PO3', start: at(200), end: at(201), user: pagerDutyUser('gus') },
        ],
      },
      {
        ...named('PS2', 'schedule', 'Follow the Sun'),
        time_zone: 'Europe/London',
        schedule_layers: [
          layer('days', samplePeople, at(-50, 7), 24, {
            restrictions: [1, 2, 3, 4, 5].map((weekday) => hours('09:00', 8, weekday)),
          }),
          layer('nights', ['eve', 'finn'], at(-50, 12), 48, { restrictions: [hours('20:30', 10)] }),
        ],
        overrides: [],
      },
    ],
    shiftBased: [],
    policies: [
      {
        ...named('PEP1', 'escalation_policy', 'Payments'),
        num_loops: 2,
        escalation_rules: [
          { id: 'PR1', escalation_delay_in_minutes: 10, targets: [reference('PS1', 'schedule', 'Payments')] },
          {
            id: 'PR2',
            escalation_delay_in_minutes: 20,
            targets: [reference('PS2', 'schedule', 'Follow the Sun'), pagerDutyUser('dan')],
          },
          {
            id: 'PR3',
            escalation_delay_in_minutes: 30,
            targets: [pagerDutyUser('ann'), pagerDutyUser('ben')],
            escalation_rule_assignment_strategy: 'round_robin',
          },
        ],
      },
    ],
    services: [
      service('PV1', 'Checkout API', {
        incident_urgency_rule: { type: 'constant', urgency: 'severity_based' },
        auto_resolve_timeout: 14_400,
      }),
      service('PV2', 'Invoices', {
        acknowledgement_timeout: 1_800,
        incident_urgency_rule: {
          type: 'use_support_hours',
          during_support_hours: { type: 'constant', urgency: 'high' },
          outside_support_hours: { type: 'constant', urgency: 'low' },
        },
        support_hours: {
          type: 'fixed_time_per_day',
          time_zone: 'Europe/Berlin',
          start_time: '09:00:00',
          end_time: '17:00:00',
          days_of_week: [1, 2, 3, 4, 5],
        },
        scheduled_actions: [
          {
            type: 'urgency_change',
            at: { type: 'named_time', name: 'support_hours_start' },
            to_urgency: 'high',
          },
        ],
        orchestrationRules: [
          { id: 'rule-1', label: 'Drop staging', conditions: [], actions: { suppress: true } },
        ],
      }),
    ],
    rulesets: [],
  };
}
