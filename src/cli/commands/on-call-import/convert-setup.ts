import { scheduleLimits } from '../../../model/content/on-call.js';
import { fileVersion, vacantTurn, type OnCallFile, type ScheduleEntry } from '../on-call-file/file-schema.js';
import { hoursTexts, lengthText, timeText } from '../on-call-file/file-texts.js';
import type { Difference } from './compare-shifts.js';
import { convertChannels } from './convert-channels.js';
import { ScheduleConverter, type ImportedSchedule } from './convert-schedule.js';
import { Directory } from './directory.js';
import { quoted, type Omissions } from './omissions.js';
import type { Party, Period, SourceSetup } from './source-setup.js';
import type { Workspace } from './workspace.js';

/** `same` only if the whole period was compared. `name`: in Holdfast, if the schedule is imported. */
export type Comparison = {
  readonly sourceName: string;
  readonly name: string | undefined;
  readonly timeZone: string;
  readonly result: 'same' | 'different' | 'notCompared';
  /** The part of the period that was compared. */
  readonly compared: Period | undefined;
  readonly differences: readonly Difference[];
};

export type Conversion = {
  readonly file: OnCallFile;
  readonly comparisons: readonly Comparison[];
  /** Email addresses. */
  readonly unmatched: readonly string[];
};

/** Turns the source's configuration into the on-call file, and compares the shifts in `period`, which starts now. */
export async function convertSetup(
  setup: SourceSetup,
  workspace: Workspace,
  period: Period,
  omissions: Omissions,
): Promise<Conversion> {
  const matches = await workspace.match(setup.people.map(({ email }) => email.toLowerCase()));
  const directory = new Directory(setup, workspace, matches, omissions);
  const missing = (sourceName: string): Comparison => ({
    sourceName,
    name: undefined,
    timeZone: 'UTC',
    result: 'notCompared',
    compared: undefined,
    differences: [],
  });
  const comparisons = setup.unreadSchedules.map(({ name }) => missing(name));
  const schedules = new Map<string, ScheduleEntry>();
  const paged = new Set(setup.policies.flatMap(({ steps }) => steps.map(({ party }) => party.id)));
  // If there are too many, those that policies page matter most.
  for (const source of setup.schedules.toSorted(
    (a, b) => Number(paged.has(b.id)) - Number(paged.has(a.id)),
  )) {
    const note = (text: string): void => omissions.add(`Schedule ${quoted(source.name)}`, text);
    const converter = new ScheduleConverter(source, directory, period);
    const isFull = schedules.size === scheduleLimits.maxSchedules;
    if (isFull)
      note(`It isn't imported, because a workspace can have ${scheduleLimits.maxSchedules} schedules.`);
    const schedule = isFull ? undefined : converter.convert(note);
    if (!schedule) {
      if (!converter.isEmpty) comparisons.push(missing(source.name));
      continue;
    }
    schedules.set(source.id, scheduleEntry(schedule));
    const [{ compared }, differences] = [converter, converter.differences(schedule)];
    const isWhole = compared?.start === period.start && compared.end === period.end;
    const result = differences.length > 0 ? 'different' : isWhole ? 'same' : 'notCompared';
    const { name, timeZone } = schedule.settings;
    comparisons.push({ sourceName: source.name, name, timeZone, result, compared, differences });
  }
  const nameOf = (party: Party): string | undefined =>
    party.kind === 'schedule' ? schedules.get(party.id)?.name : directory.nameOf(party);
  const { policies, channels } = convertChannels(setup, nameOf, omissions);
  omissions.add(
    'Account',
    "People's contact methods and notification rules aren't imported. Everyone sets up their own in Holdfast.",
  );
  omissions.add('Account', "Past shifts, alerts, descriptions and permissions aren't imported.");
  const sorted = <T extends { readonly name?: string | undefined }>(all: Iterable<T>): T[] =>
    [...all].sort((a, b) => ((a.name ?? '~') < (b.name ?? '~') ? -1 : 1));
  return {
    file: {
      version: fileVersion,
      teams: sorted([...directory.teams].map(([name, members]) => ({ name, members: [...members] }))),
      schedules: sorted(schedules.values()),
      policies: sorted(policies),
      channels: sorted(channels),
    },
    comparisons: sorted(comparisons),
    unmatched: [...directory.unmatched].sort(),
  };
}

function scheduleEntry({ settings: { name, timeZone, layers }, overrides }: ImportedSchedule): ScheduleEntry {
  return {
    name,
    time_zone: timeZone,
    layers: layers.map(
      ({ people, turnHours, start, from, end, restrictions, alongside, skipsUncovered }) => ({
        people: people.map((one) => one || vacantTurn),
        every: lengthText(turnHours * 3_600),
        start,
        from,
        end,
        only: restrictions.length > 0 ? hoursTexts(restrictions) : undefined,
        alongside,
        skips_uncovered: skipsUncovered,
      }),
    ),
    overrides:
      overrides.length > 0
        ? overrides.map(({ username, start, end, replaces }) => ({
            person: username,
            from: timeText(start, timeZone),
            until: timeText(end, timeZone),
            replaces,
          }))
        : undefined,
  };
}
