// The read requests of https://github.com/PagerDuty/api-schema that an import sends.
import type { IncomingHttpHeaders } from 'node:http';
import type { MockResponse } from '../external/mock-service.js';
import { MockPager, type PagerRequest } from './mock-pager.js';
import {
  isWithin,
  isoText,
  localAt,
  minuteOfWeek,
  sampledShifts,
  turnTaker,
  type Local,
  type Sampled,
} from './sampled-shifts.js';

export type Reference = { id: string; type: string; summary: string };
export type Restriction = {
  type: string;
  start_time_of_day: string;
  duration_seconds: number;
  start_day_of_week?: number;
};

export type PagerDutyLayer = {
  id: string;
  name: string;
  start: string;
  end?: string;
  rotation_virtual_start: string;
  rotation_turn_length_seconds: number;
  users: { user: Reference }[];
  restrictions: Restriction[];
};

export type PagerDutySchedule = Reference & {
  name: string;
  time_zone: string;
  /** The highest comes first. */
  schedule_layers: PagerDutyLayer[];
  overrides: { id: string; start: string; end: string; user: Reference }[];
};

export type PagerDutyAccount = {
  users: (Reference & { name: string; email: string })[];
  teams: (Reference & { name: string; members: { user: Reference; role: string }[] })[];
  schedules: PagerDutySchedule[];
  shiftBased: Reference[];
  policies: object[];
  services: (Reference & Record<string, unknown> & { orchestrationRules?: object[] })[];
  rulesets: object[];
};

export class MockPagerDuty extends MockPager {
  /** Whether a turn outside the restrictions uses up nobody. No public recording shows what PagerDuty does. */
  skipsUncovered = false;

  constructor(readonly account: PagerDutyAccount) {
    super();
  }

  refusal(status: number, message: string): MockResponse {
    const headers = {
      'ratelimit-limit': String(this.rateLimit),
      'ratelimit-remaining': '0',
      'ratelimit-reset': '1',
    };
    return { status, json: { error: { message, code: 2_000 } }, headers: status === 429 ? headers : {} };
  }

  timeline(
    { time_zone: zone, schedule_layers: layers, overrides }: PagerDutySchedule,
    from: number,
    until: number,
  ): Sampled<Reference>[] {
    const takers = layers.map((layer) => {
      const covers = (local: Local): boolean =>
        layer.restrictions.length === 0 || layer.restrictions.some((one) => isInside(one, local));
      const first = localAt(Date.parse(layer.rotation_virtual_start), zone);
      const turnAt = turnTaker(
        layer.users,
        first,
        layer.rotation_turn_length_seconds * 1_000,
        this.skipsUncovered && layer.restrictions.length > 0 ? covers : undefined,
      );
      return (time: number, local: Local) =>
        isWithin(time, layer.start, layer.end) && covers(local) ? turnAt(local)?.user : undefined;
    });
    return sampledShifts(
      from,
      until,
      (time) =>
        overrides.findLast(({ start, end }) => isWithin(time, start, end))?.user ??
        takers.map((one) => one(time, localAt(time, zone))).find(Boolean),
    );
  }

  protected isAuthorized({ authorization }: IncomingHttpHeaders): boolean {
    return authorization === `Token token=${this.key}`;
  }

  protected get({ path, query, headers }: PagerRequest): MockResponse | undefined {
    if (headers.accept !== 'application/vnd.pagerduty+json;version=2')
      return this.refusal(400, 'The version is missing.');
    const { users, teams, schedules, shiftBased, policies, services, rulesets } = this.account;
    const [offset, limit] = [
      Number(query.get('offset') ?? 0),
      Math.min(Number(query.get('limit') ?? 25), this.pageSize),
    ];
    if (offset + limit > 10_000) return this.refusal(400, 'The offset is too large.');
    const page = (key: string, all: readonly object[] | undefined) =>
      all && {
        [key]: all.slice(offset, offset + limit),
        offset,
        limit,
        more: offset + limit < all.length,
        total: null,
      };
    const id = /\/([A-Z][^/]*)/.exec(path)?.[1];
    const [schedule, service] = [
      schedules.find((one) => one.id === id),
      services.find((one) => one.id === id),
    ];
    const [since, until] = [Date.parse(query.get('since') ?? ''), Date.parse(query.get('until') ?? '')];
    const routes: Record<string, () => object | undefined> = {
      '/users': () => page('users', users),
      '/teams': () =>
        page(
          'teams',
          teams.map((one) => ({ ...one, members: undefined })),
        ),
      '/teams/ID/members': () => page('members', teams.find((one) => one.id === id)?.members),
      '/schedules': () =>
        page(
          'schedules',
          schedules.map((one) => ({ ...one, schedule_layers: undefined, overrides: undefined })),
        ),
      '/schedules/ID': () =>
        schedule && {
          schedule: this.rendered(schedule, since, until, query.get('time_zone') ?? schedule.time_zone),
        },
      '/schedules/ID/overrides': () =>
        schedule && until > since
          ? {
              overrides: schedule.overrides.filter(
                ({ start, end }) => Date.parse(end) > since && Date.parse(start) < until,
              ),
            }
          : undefined,
      '/v3/schedules': () => page('schedules', shiftBased),
      '/escalation_policies': () => page('escalation_policies', policies),
      '/services': () =>
        page(
          'services',
          services.map((one) => ({ ...one, orchestrationRules: undefined })),
        ),
      '/services/ID/rules': () => page('rules', service && []),
      '/event_orchestrations': () => page('orchestrations', []),
      '/event_orchestrations/services/ID': () =>
        service && {
          orchestration_path: {
            type: 'service',
            sets: [{ id: 'start', rules: service.orchestrationRules ?? [] }],
            catch_all: { actions: {} },
          },
        },
      '/rulesets': () => page('rulesets', rulesets),
      '/maintenance_windows': () => page('maintenance_windows', []),
    };
    const json = routes[path.replace(/\/[A-Z][^/]*/, '/ID')]?.();
    return json && { status: 200, json };
  }

  /** Restrictions follow the request's zone. */
  private rendered(schedule: PagerDutySchedule, since: number, until: number, zone: string): object {
    const shift = localAt(since || 0, zone) - localAt(since || 0, schedule.time_zone);
    const moved = (one: Restriction): Restriction => {
      // January 12, 1970 was a Monday.
      const start = new Date(
        Date.parse(`1970-01-${11 + (one.start_day_of_week ?? 1)}T${one.start_time_of_day}Z`) + shift,
      );
      return {
        ...one,
        start_time_of_day: start.toISOString().slice(11, 19),
        ...(one.start_day_of_week && { start_day_of_week: start.getUTCDay() || 7 }),
      };
    };
    const entries = until > since ? this.timeline(schedule, since, until) : [];
    return {
      ...schedule,
      overrides: undefined,
      schedule_layers: schedule.schedule_layers.map((one) => ({
        ...one,
        restrictions: one.restrictions.map(moved),
      })),
      final_schedule: {
        name: 'Final Schedule',
        rendered_schedule_entries: entries.map(({ start, end, who }) => ({
          start: isoText(start),
          end: isoText(end),
          user: who,
        })),
      },
    };
  }
}

function isInside(
  { start_time_of_day: time, duration_seconds: seconds, start_day_of_week: weekday }: Restriction,
  local: Local,
): boolean {
  const cycle = weekday ? 7 * 1_440 : 1_440;
  const opens = ((weekday ?? 1) - 1) * 1_440 + Date.parse(`1970-01-01T${time}Z`) / 60_000;
  return (minuteOfWeek(local) - opens + 7 * 1_440) % cycle < seconds / 60;
}
