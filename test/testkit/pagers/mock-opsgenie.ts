// The read requests of https://github.com/opsgenie/opsgenie-oas that an import sends.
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

type Named = { id: string; name: string };
export type Recipient = { type: string; id?: string; name?: string; username?: string };
type Hours = {
  startDay?: string;
  startHour: number;
  startMin: number;
  endDay?: string;
  endHour: number;
  endMin: number;
};
export type TimeRestriction = { type: string; restriction?: Hours; restrictions?: Hours[] };

export type Rotation = Named & {
  startDate: string;
  endDate?: string;
  type: string;
  length: number;
  participants: Recipient[];
  timeRestriction?: TimeRestriction;
};

export type OpsgenieSchedule = Named & {
  timezone: string;
  enabled: boolean;
  rotations: Rotation[];
  overrides: { alias: string; user: Recipient; startDate: string; endDate: string; rotations: Named[] }[];
};

export type OpsgenieAccount = {
  users: { id: string; username: string }[];
  teams: (Named & {
    members: { user: { id: string; username: string }; role: string }[];
    routingRules: object[];
    policies: object[];
  })[];
  schedules: OpsgenieSchedule[];
  escalations: object[];
  integrations: object[];
  heartbeats: object[];
  forwardingRules: object[];
};

const [hour, day] = [3_600_000, 86_400_000];
const lengths: Record<string, number> = { hourly: hour, daily: day, weekly: 7 * day };
const days = ['monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday', 'sunday'];
const receipt = { took: 0.01, requestId: '00000000-0000-4000-8000-000000000000' };

export class MockOpsgenie extends MockPager {
  /** Whether a turn outside the restrictions uses up nobody. No public recording shows what Opsgenie does. */
  skipsUncovered = false;

  constructor(readonly account: OpsgenieAccount) {
    super();
  }

  refusal(status: number, message: string): MockResponse {
    return {
      status,
      json: { message, ...receipt },
      headers: status === 429 ? { 'x-ratelimit-state': 'THROTTLED' } : {},
    };
  }

  /** A row for each rotation, and one for the overrides of the whole schedule. */
  timeline(
    { timezone, rotations, overrides }: OpsgenieSchedule,
    from: number,
    until: number,
  ): Sampled<Recipient>[][] {
    const timed = overrides.map((one) => ({
      ...one,
      start: Date.parse(one.startDate),
      end: Date.parse(one.endDate),
    }));
    const overrideAt = (time: number, id?: string) =>
      timed.findLast(
        (one) =>
          time >= one.start &&
          time < one.end &&
          (id === undefined ? one.rotations.length === 0 : one.rotations.some((each) => each.id === id)),
      )?.user;
    const rows = rotations.map(({ id, startDate, endDate, type, length, participants, timeRestriction }) => {
      const covers = (local: Local): boolean => isInside(timeRestriction, local);
      const first = localAt(Date.parse(startDate), timezone);
      const turnAt = turnTaker(
        participants,
        first,
        (lengths[type] ?? day) * length,
        this.skipsUncovered ? covers : undefined,
      );
      return sampledShifts(from, until, (time) => {
        const local = localAt(time, timezone);
        if (!isWithin(time, startDate, endDate) || !covers(local) || overrideAt(time)) return undefined;
        return overrideAt(time, id) ?? turnAt(local);
      });
    });
    return [...rows, sampledShifts(from, until, (time) => overrideAt(time))];
  }

  protected isAuthorized({ authorization }: IncomingHttpHeaders): boolean {
    return authorization === `GenieKey ${this.key}`;
  }

  protected get({ path, query }: PagerRequest): MockResponse | undefined {
    const { users, teams, schedules, escalations, integrations, heartbeats, forwardingRules } = this.account;
    if (path === '/v2/users') {
      const [offset, asked] = [Number(query.get('offset') ?? 0), Number(query.get('limit') ?? 100)];
      if (asked > 500) return this.refusal(422, 'The limit is too large.');
      const limit = Math.min(asked, this.pageSize);
      const link = (at: number): string =>
        `${this.url}${path}?limit=${limit}&offset=${at}&order=ASC&sort=username`;
      const paging = { first: link(0), ...(offset + limit < users.length && { next: link(offset + limit) }) };
      return {
        status: 200,
        json: { data: users.slice(offset, offset + limit), totalCount: users.length, paging, ...receipt },
      };
    }
    const id = decodeURIComponent(path.split('/')[3] ?? '');
    const [team, schedule] = [teams.find((one) => one.id === id), schedules.find((one) => one.id === id)];
    const routes: Record<string, () => unknown> = {
      '/v2/teams': () => teams.map((one) => ({ id: one.id, name: one.name })),
      '/v2/teams/ID': () => team && { id, name: team.name, members: team.members },
      '/v2/teams/ID/routing-rules': () => team?.routingRules,
      '/v2/schedules': () =>
        schedules.map((one) => ({
          ...one,
          overrides: undefined,
          rotations: query.get('expand') === 'rotation' ? one.rotations : [],
        })),
      '/v2/schedules/ID': () => schedule && { ...schedule, overrides: undefined },
      '/v2/schedules/ID/overrides': () => schedule?.overrides,
      '/v2/schedules/ID/timeline': () => schedule && this.timelineData(schedule, query),
      '/v2/escalations': () => escalations,
      '/v2/integrations': () => integrations,
      '/v2/heartbeats': () => ({ heartbeats }),
      '/v2/forwarding-rules': () => forwardingRules,
      '/v2/policies/alert': () => [],
      '/v2/policies/notification': () => teams.find((one) => one.id === query.get('teamId'))?.policies,
      '/v1/maintenance': () => [],
    };
    const data = routes[path.replace(/^(\/v2\/(teams|schedules))\/[^/]+/, '$1/ID')]?.();
    return data === undefined ? undefined : { status: 200, json: { data, expandable: [], ...receipt } };
  }

  /** In weeks, from the Monday before the date. */
  private timelineData(schedule: OpsgenieSchedule, query: URLSearchParams): object | undefined {
    const date = Date.parse(query.get('date') ?? '');
    if (query.get('intervalUnit') !== 'weeks' || Number.isNaN(date)) return undefined;
    const from = date - minuteOfWeek(localAt(date, schedule.timezone)) * 60_000;
    const until = from + Number(query.get('interval') ?? 1) * 7 * day;
    const rotations = this.timeline(schedule, from, until).map((shifts, i) => ({
      id: schedule.rotations[i]?.id ?? 'overrides',
      name: schedule.rotations[i]?.name ?? 'Overrides',
      order: i + 1,
      periods: shifts.map(({ start, end, who: { type, id, name, username } }) => ({
        startDate: isoText(start),
        endDate: isoText(end),
        type: end <= date ? 'historical' : 'default',
        recipient: { type, id, name: username ?? name },
      })),
    }));
    const { id, name, enabled } = schedule;
    return {
      _parent: { id, name, enabled },
      startDate: isoText(from),
      endDate: isoText(until),
      finalTimeline: { rotations },
    };
  }
}

function isInside(restriction: TimeRestriction | undefined, local: Local): boolean {
  if (!restriction) return true;
  return (restriction.restrictions ?? [restriction.restriction]).some((hours) => {
    if (!hours) return false;
    const at = (name = 'monday', h: number, m: number): number => days.indexOf(name) * 1_440 + h * 60 + m;
    const [start, end] = [
      at(hours.startDay, hours.startHour, hours.startMin),
      at(hours.endDay, hours.endHour, hours.endMin),
    ];
    const now = hours.startDay ? minuteOfWeek(local) : minuteOfWeek(local) % 1_440;
    return start < end ? now >= start && now < end : now >= start || now < end;
  });
}
