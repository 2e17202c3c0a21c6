// On-call schedules (docs/user/on-call.md). Times are milliseconds since 1970.

export const minutesPerDay = 1_440;
export const minutesPerWeek = 7 * minutesPerDay;

export const scheduleLimits = {
  maxSchedules: 100,
  /** Names that somebody who isn't an admin can reserve, including those of deleted schedules. */
  maxNamesPerCreator: 50,
  maxLayers: 10,
  /** People in one layer. Somebody who is listed twice counts twice. */
  maxTurns: 100,
  maxTurnHours: 12 * 168,
  maxWindows: 28,
  maxOwners: 20,
  /** People in one schedule, including the members of its teams. */
  maxPeople: 1_000,
  /** The handoffs and restrictions' edges in a week, times the people who can be on call at once. */
  maxWeeklyLoad: 5_000,
  /** Overrides of one schedule that haven't ended. */
  maxOverrides: 200,
  /** How long past settings and ended overrides are kept, unless a schedule has too many. */
  historyDays: 731,
  /** Ended overrides of one schedule, and as many past settings. With the other overrides, they fit in one read. */
  maxPastEntries: 750,
  maxPastSettingsBytes: 2 ** 20,
  /** How far ahead an override can end, or an edit take effect. */
  maxOverrideDays: 731,
  /** The longest period whose shifts one request returns. */
  maxPeriodDays: 100,
  /** How far ahead warnings look. */
  warningDays: 14,
  /** A whole day, so that the reminder arrives in time even if quiet hours delay it. */
  defaultLeadMinutes: minutesPerDay,
  maxLeadMinutes: minutesPerWeek,
} as const;

/** Minutes since Monday 00:00 in the schedule's zone, both below `minutesPerWeek`. A window can wrap around the week's end. */
export type WeeklyWindow = readonly [start: number, end: number];

const [nine, five] = [9 * 60, 17 * 60];

/** Together they cover each minute of the week once. */
export const restrictionPresets = {
  'office-hours': [0, 1, 2, 3, 4].map((day) => [day * minutesPerDay + nine, day * minutesPerDay + five]),
  weeknights: [0, 1, 2, 3].map((day) => [day * minutesPerDay + five, (day + 1) * minutesPerDay + nine]),
  weekends: [[4 * minutesPerDay + five, nine]],
} as const satisfies Record<string, readonly WeeklyWindow[]>;

/** Stands for a deleted account in past shifts and in overrides. No username has parentheses. */
export const deletedName = '(deleted)';

/** People who take turns. */
export type Layer = {
  /**
   * Usernames in the order of their turns. A team's name puts all its members on call. '' is a vacant turn, which a
   * deleted account leaves.
   */
  readonly people: readonly string[];
  /** The first handoff, as a local time in the schedule's zone: `2027-01-04T09:00`. */
  readonly start: string;
  /** Hours on the local clock: 24 for a day, and 168 for a week. */
  readonly turnHours: number;
  /** The layer applies only in these windows. None: always. */
  readonly restrictions: readonly WeeklyWindow[];
  /** The layer applies only from this local time on, and never before `start`. Turns are still counted from `start`. */
  readonly from?: string;
  /** The layer applies only before this local time. */
  readonly end?: string;
  /** Its person is on call in addition to those of the lower layers, instead of replacing them. */
  readonly alongside?: true;
  /** A turn with no time inside the restrictions doesn't use up a person. */
  readonly skipsUncovered?: true;
};

/** Whether a layer has any option beyond its people and turns. */
export function hasLayerOptions({ from, end, alongside, skipsUncovered }: Layer): boolean {
  return [from, end, alongside, skipsUncovered].some(Boolean);
}

export type ScheduleSettings = {
  /** In lower case. Schedules share their names with teams and accounts. */
  readonly name: string;
  /** An IANA name. */
  readonly timeZone: string;
  /** A later layer takes precedence over an earlier one. */
  readonly layers: readonly Layer[];
  /** Usernames. */
  readonly owners: readonly string[];
};

/** An edit that takes effect later. Its owners are the current ones, because owners always change at once. */
export type PlannedChange = { readonly settings: ScheduleSettings; readonly effectiveTime: number };

/** When an edit takes effect. */
export type EditTiming = {
  /** Default, and for a time in the past: at once. */
  readonly effectiveTime?: number | undefined;
  /** Discards the planned change. Without this, an edit that conflicts with it fails with SCHEDULE_CHANGE_PLANNED. */
  readonly replacesPlanned?: boolean | undefined;
};

/** `id`: among overlapping overrides, the highest counts. */
export type Override = {
  readonly id: number;
  readonly username: string;
  readonly start: number;
  readonly end: number;
  /** A username. The override takes only that person's shifts. Default: it replaces everyone. */
  readonly replaces?: string;
};

export type NewOverride = Omit<Override, 'id'>;

/** An unbroken part of one person's turn or override. It includes `start`, but not `end`. Shifts can overlap. */
export type Shift = {
  readonly accountId: string;
  readonly username: string;
  readonly start: number;
  readonly end: number;
  /** From 1. Missing for an override. */
  readonly layer?: number;
  readonly overrideId?: number;
  /** The team whose turn it is. */
  readonly team?: string;
};

/** Names a shift, or a part of one, in a swap. */
export type ShiftPart = Pick<Shift, 'username' | 'start' | 'end'>;

/**
 * Why nobody is on call. `restricted`: the time is outside all restrictions, which is taken to be deliberate.
 * `notStarted`: its layer starts later. `ended`: its layer has ended. `vacant`: its person is disabled, suspended or
 * deleted, or its team is empty or deleted.
 */
export type GapReason = 'restricted' | 'notStarted' | 'ended' | 'vacant';

export type Gap = { readonly start: number; readonly end: number; readonly reason: GapReason };

/**
 * A problem in the next two weeks. `start` and `end` are those of the first gap or shift concerned, and `count` is their
 * number. `unreachable`: no notification can reach the person. `inactive`: a participant's account is disabled or
 * suspended. `emptyTeam`: a team is deleted, or has nobody who can be on call.
 * `unknownZone`: the server doesn't know the time zone, and uses UTC.
 */
export type ScheduleWarning =
  | ({ readonly type: 'gap'; readonly count: number } & Gap)
  | ({ readonly type: 'unreachable'; readonly count: number } & ShiftPart)
  | { readonly type: 'inactive'; readonly username: string }
  | { readonly type: 'emptyTeam'; readonly team: string }
  | { readonly type: 'unknownZone' };

/** A schedule at one time. */
export type Schedule = ScheduleSettings & {
  /** Increases with each edit, and when a planned change takes effect. An update must name the version that it's based on. */
  readonly version: number;
  /** The shifts of everyone who is on call, the lowest layer first. */
  readonly currentShifts: readonly Shift[];
  /** The first of `currentShifts`. */
  readonly current?: Shift;
  readonly planned?: PlannedChange;
  /** When the next turn of any layer begins. Missing if none does. */
  readonly nextHandoff?: number;
  /** The names in the layers, including the planned ones, that belong to teams. */
  readonly teams: readonly string[];
  /** The first shift that begins later, within 100 days. */
  readonly next?: Shift;
  /** The caller's current or next shift, within 100 days. */
  readonly own?: Shift;
  readonly warnings: readonly ScheduleWarning[];
  /** What the caller may do. */
  readonly mayEdit: boolean;
  readonly mayOverride: boolean;
};

/** A schedule with the shifts, gaps and overrides that overlap a period. Shifts are whole, and gaps are cut to the period. */
export type ScheduleCalendar = {
  readonly schedule: Schedule;
  readonly shifts: readonly Shift[];
  readonly gaps: readonly Gap[];
  /** They include all overrides after the period. */
  readonly overrides: readonly Override[];
  /** The cluster's time. */
  readonly now: number;
};

/** `affected`: usernames of the people whose shifts saving would change. */
export type SchedulePreview = ScheduleCalendar & {
  readonly affected: readonly string[];
  /** The same people, each with the first instant that differs, the earliest first. */
  readonly changes: readonly { readonly username: string; readonly time: number }[];
};

/** `shifts`: of everyone who is on call. `shift`: the first of them. `next`: the first shift that begins later, within 100 days. */
export type OnCall = {
  readonly name: string;
  readonly timeZone: string;
  readonly time: number;
  readonly shifts: readonly Shift[];
  readonly shift?: Shift;
  readonly next?: Shift;
};

/** A person's own settings. */
export type OnCallSettings = {
  /** Minutes before a shift at which the person is told. 0: never. */
  readonly leadMinutes: number;
  /** `schedule` is empty for the feed of the person's own shifts. */
  readonly feeds: readonly { readonly schedule: string; readonly createTime: number }[];
};
