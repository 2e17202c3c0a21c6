import { yieldToEventLoop } from '../../../chat/concurrency/yield-to-event-loop.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import type { Time } from '../../../chat/context/types.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { Rota } from '../../../chat/people/rota.js';
import { readAllSchedules } from '../../../chat/people/schedule-lookup.js';
import { foldUsername } from '../../../chat/people/username.js';
import type { Actor } from '../../../chat/service/staff.js';
import { read, readRow } from '../../../chat/store-access/read-rows.js';
import { recordAt } from '../../../chat/tables/schedule-tables.js';
import { tables } from '../../../chat/tables/tables.js';
import { scheduleLimits } from '../../../model/content/on-call.js';
import {
  emptySplit,
  type OnCallReport,
  type ReportRequest,
  type ReportRow,
  type Split,
} from '../../../model/content/on-call-report.js';
import { day } from '../../../platform/time/durations.js';
import { WallClock } from '../../../platform/time/wall-clock.js';
import { onCallReasons } from '../on-call/reasons.js';
import { lacksRoster, readWithPast } from '../on-call/schedule-history.js';
import { requireSchedule } from '../on-call/schedule-settings.js';
import { DutyTimes, type CountedSchedule } from './duty-times.js';
import type { PastPage, PastPages } from './past-pages.js';
import { ReportPeriod } from './report-period.js';

type Person = Pick<ReportRow, 'accountId' | 'username' | 'displayName'>;

/** Adds up each person's time on call and pages. It stores nothing: shifts are computed, and pages are in the alert history. */
export class OnCallReports {
  constructor(
    private readonly context: ChatContext,
    private readonly pastPages: PastPages,
  ) {}

  /** Throws SCHEDULE_NOT_FOUND, SCHEDULE_ZONE_UNKNOWN, REPORT_PERIOD_INVALID or REPORT_HOURS_INVALID. */
  async get(actor: Actor, request: ReportRequest, signal?: AbortSignal): Promise<OnCallReport> {
    const { store } = this.context;
    const now = this.context.now();
    const only = request.schedule ? (await requireSchedule(store, request.schedule)).record : undefined;
    const schedules = only ? [only] : await readAllSchedules(store);
    const zones = schedules.map((one) => recordAt(one, now).timeZone);
    const timeZone = request.timeZone ? WallClock.zoneNamed(request.timeZone) : mostCommon(zones);
    if (timeZone === undefined) throw new ChatError(onCallReasons.SCHEDULE_ZONE_UNKNOWN);
    const period = new ReportPeriod(request, timeZone, now);
    const { firstDay, lastDay, workingHours, start, end } = period;

    const counted: CountedSchedule[] = [];
    const incompleteSchedules: string[] = [];
    for (const schedule of schedules) {
      const coverage = await readWithPast(this.context, schedule);
      // A layer can start long before its schedule was created, which is when the schedule reserved its name.
      const createTime = (await readRow(store, tables.account.at(schedule.name)))?.record.createTime ?? 0;
      const since = Math.max(start, createTime);
      counted.push({ coverage, since });
      if (mayLackPast(coverage.rota, since, now) || lacksRoster(coverage, since))
        incompleteSchedules.push(schedule.name);
      await yieldToEventLoop();
    }
    const duties = new DutyTimes(period, only !== undefined);
    await duties.add(counted, now, signal);

    const pages = new Map<string, Split>();
    const count = ({ accountId, time }: PastPage): void => {
      // An alert of the period can page somebody after its end, for which no shifts were computed.
      if (only && !duties.has(accountId, Math.min(time, end - 1, now - 1))) return;
      const [before, part] = [pages.get(accountId) ?? emptySplit, period.partAt(time)];
      pages.set(accountId, { ...before, [part]: before[part] + 1 });
    };
    const pageLimits =
      actor.kind === 'account'
        ? await this.pastPages.read(actor.accountId, { since: start, until: end }, count, signal)
        : undefined;

    const people = await this.people([...new Set([...duties.people.keys(), ...pages.keys()])]);
    const rows = people.map((person): ReportRow => {
      const duty = duties.people.get(person.accountId);
      return {
        ...person,
        schedules: [...(duty?.schedules ?? [])].sort(),
        seconds: inSeconds(duty?.milliseconds ?? emptySplit),
        ...(pageLimits && { pages: pages.get(person.accountId) ?? emptySplit }),
      };
    });
    return {
      schedule: only?.name ?? '',
      firstDay,
      lastDay,
      timeZone,
      workingHours,
      ...(now < end && { cutoffTime: now }),
      rows,
      limits: {
        ...(pageLimits ?? { channelCount: 0, retention: false }),
        incompleteSchedules,
        outdatedZones: [...new Set([timeZone, ...zones])].filter(isUnknown).sort(),
      },
    };
  }

  /** Ordered by username, and without deleted accounts. */
  private async people(accountIds: readonly string[]): Promise<readonly Person[]> {
    const { store } = this.context;
    const profiles = await read(
      store,
      accountIds.map((id) => tables.profile.at(id)),
    );
    const people = profiles
      .flatMap((row) => (row && row.record.state !== 'deleting' ? row : []))
      .map(({ parts: [accountId], record: { username } }) => ({ accountId, username }))
      .sort((a, b) => (foldUsername(a.username) < foldUsername(b.username) ? -1 : 1));
    const accounts = await read(
      store,
      people.map(({ username }) => tables.account.at(foldUsername(username))),
    );
    return people.map((person, i) => ({ ...person, displayName: accounts[i]?.record.displayName ?? '' }));
  }
}

/** Among equally common zones, the first one. */
function mostCommon(zones: readonly string[]): string {
  const countOf = (zone: string): number => zones.filter((one) => one === zone).length;
  return zones.reduce((best, zone) => (countOf(zone) > countOf(best) ? zone : best), zones[0] ?? 'UTC');
}

function isUnknown(zone: string): boolean {
  return WallClock.zoneNamed(zone) === undefined;
}

/** Whether overrides or settings that held after `since` can have been dropped for their age or number. */
function mayLackPast({ overrides, history }: Rota, since: Time, now: Time): boolean {
  const { historyDays, maxPastEntries, maxPastSettingsBytes } = scheduleLimits;
  const ended = overrides.filter(({ end }) => end <= now);
  const sizes = history.map((one) => tables.pastSettings.encode(one).length);
  const bytesWithAnother = sizes.reduce((sum, size) => sum + size, Math.max(0, ...sizes));
  const isHistoryFull = history.length >= maxPastEntries || bytesWithAnother > maxPastSettingsBytes;
  return (
    since < now - historyDays * day ||
    (ended.length >= maxPastEntries && ended.every(({ end }) => since < end)) ||
    (isHistoryFull && history.every(({ until }) => since < until))
  );
}

function inSeconds({ working, night, weekend }: Split): Split {
  const seconds = (milliseconds: number): number => Math.round(milliseconds / 1_000);
  return { working: seconds(working), night: seconds(night), weekend: seconds(weekend) };
}
