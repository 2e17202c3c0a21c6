import { isDeepStrictEqual } from 'node:util';
import { InvalidArgumentError } from 'commander';
import { ClientError } from '../../../client/client-error.js';
import type { Time } from '../../../client/types.js';
import {
  scheduleLimits,
  type Layer,
  type PlannedChange,
  type Schedule,
  type ScheduleSettings,
} from '../../../model/content/on-call.js';
import { turnHours } from '../on-call/layer-options.js';
import { onCallText } from '../on-call/schedule-output.js';
import { ZonedTimes } from '../on-call/zoned-time.js';
import { difference } from './difference.js';
import { layerEntry, plannedEntry, sortedNames } from './entries.js';
import { vacantTurn, type LayerEntry, type ScheduleEntry } from './file-schema.js';
import { isDate, lengthText, timeText } from './file-texts.js';
import { planOverrides, readTime } from './plan-overrides.js';
import { sharedName } from './plan-teams.js';
import type { Plan } from './plan.js';
import type { SavedSchedule } from './workspace.js';
import type { Path } from './yaml-text.js';

/** The settings that hold now, and those that replace them later. Their owners don't count. */
type Rotation = { readonly present: ScheduleSettings; readonly planned: PlannedChange | undefined };

export async function planSchedules(plan: Plan): Promise<void> {
  const { schedules = [] } = plan.file.data;
  const names = [...plan.setup.schedules, ...schedules].map(({ name }) => name);
  plan.requireRoom(['schedules'], 'schedules', names, scheduleLimits.maxSchedules);
  for (const [i, entry] of schedules.entries()) await planSchedule(plan, ['schedules', i], entry);
}

async function planSchedule(plan: Plan, at: Path, entry: ScheduleEntry): Promise<void> {
  const { workspace, file, setup } = plan;
  const problemsBefore = file.problemCount;
  const name = sharedName(plan, at, entry.name, 'schedule');
  const saved = setup.schedules.find((one) => one.name === name);
  const timeZone = plan.zone([...at, 'time_zone'], entry.time_zone);
  const listed = readRotation(plan, at, entry, { name, timeZone, layers: [], owners: saved?.owners ?? [] });
  const wanted = saved ? timed(plan, at, listed, saved) : listed;
  const details = difference(saved && entryOf({ present: saved, planned: saved.planned }), entryOf(wanted));
  plan.settle(details.length > 0);
  const owners = entry.owners && plan.nameSet([...at, 'owners'], entry.owners, 'person');
  const ownerDetails = owners ? difference(saved && { owners: sortedNames(saved.owners) }, { owners }) : [];
  plan.settle(ownerDetails.length > 0);
  if (saved?.mayEdit === false && details.length + ownerDetails.length > 0)
    file.report(at, `Only admins and the owners of @${name} can change it.`);
  if (details.length + ownerDetails.length > 0 && file.problemCount === problemsBefore)
    details.push(...(await effectsOf(plan, at, wanted, owners ?? [], saved)));

  let latest: Schedule | undefined = saved;
  const subject = { kind: 'schedule', name: `@${name}`, at } as const;
  const update = async (settings: ScheduleSettings, version: number, timing = {}): Promise<Schedule> =>
    (await workspace.ask(async () => workspace.schedules.update(settings, version, timing))).schedule;
  const saveRotation = async (): Promise<void> => {
    const { present, planned } = wanted;
    latest ??= (await workspace.ask(async () => workspace.schedules.create(present))).schedule;
    if (!isSame(latest, present) || (latest.planned && !planned))
      latest = await update({ ...present, owners: latest.owners }, latest.version, { replacesPlanned: true });
    if (
      planned &&
      difference(entryOf({ present: latest, planned: latest.planned }), entryOf(wanted)).length > 0
    )
      latest = await update({ ...planned.settings, owners: latest.owners }, latest.version, {
        effectiveTime: planned.effectiveTime,
        replacesPlanned: true,
      });
  };
  // They come last, because they can take away the caller's rights. A new schedule starts with its creator as the owner.
  const saveOwners = async (): Promise<void> => {
    if (latest && owners && !isDeepStrictEqual(sortedNames(latest.owners), owners))
      await update({ ...latest, owners }, latest.version);
  };
  if (details.length > 0)
    plan.changes.push({ ...subject, action: saved ? 'update' : 'create', details, run: saveRotation });
  planOverrides(plan, [...at, 'overrides'], entry.overrides ?? [], { name, timeZone }, saved);
  if (owners && (!saved || ownerDetails.length > 0))
    plan.changes.push({
      ...subject,
      at: [...at, 'owners'],
      action: 'update',
      details: saved ? ownerDetails : [`owners: ${owners.join(', ') || '(none)'}`],
      run: saveOwners,
    });
}

function entryOf({ present, planned }: Rotation): object {
  const { timeZone, layers } = present;
  return {
    time_zone: timeZone,
    layers: layers.map(layerEntry),
    planned: planned && plannedEntry(planned, timeZone),
  };
}

function isSame(one: ScheduleSettings, other: ScheduleSettings): boolean {
  return isDeepStrictEqual(
    entryOf({ present: one, planned: undefined }),
    entryOf({ present: other, planned: undefined }),
  );
}

/** A planned change whose time has come is the present. */
function readRotation(
  plan: Plan,
  at: Path,
  { layers, planned }: ScheduleEntry,
  base: ScheduleSettings,
): Rotation {
  const read = (where: Path, entries: readonly LayerEntry[], timeZone: string): ScheduleSettings => ({
    ...base,
    timeZone,
    layers: entries.map((one, i) => readLayer(plan, [...where, 'layers', i], one, timeZone)),
  });
  const present = read(at, layers, base.timeZone);
  if (!planned) return { present, planned };
  const where = [...at, 'planned'];
  const effectiveTime = readTime(plan, [...where, 'from'], planned.from, base.timeZone);
  const isDue = effectiveTime <= plan.setup.now;
  // The earlier layers may name people who have left since.
  if (isDue) plan.settle(false);
  const timeZone =
    planned.time_zone === undefined ? base.timeZone : plan.zone([...where, 'time_zone'], planned.time_zone);
  const settings = read(where, planned.layers, timeZone);
  if (isDue) return { present: settings, planned: undefined };
  return { present, planned: isSame(present, settings) ? undefined : { settings, effectiveTime } };
}

function readLayer(plan: Plan, at: Path, entry: LayerEntry, timeZone: string): Layer {
  const { maxTurnHours, maxWindows } = scheduleLimits;
  const times = new ZonedTimes(timeZone, plan.setup.now);
  const localTime = (text: string): string => {
    if (isDate(text) && !/:\d\d:(?!00(?![.\d]))\d\d/.test(text)) return times.local(text);
    throw new InvalidArgumentError('Use a date and a time without seconds, such as 2027-01-04T09:00.');
  };
  const [start = '', from, end] = (['start', 'from', 'end'] as const).map((key) => {
    const text = entry[key];
    return text === undefined ? undefined : plan.read([...at, key], text, localTime, '');
  });
  if (end && (end <= start || end <= (from ?? '')))
    plan.defer([...at, 'end'], 'A layer must end after it starts.');
  const hours = plan.read([...at, 'every'], entry.every, turnHours, 1);
  if (hours > maxTurnHours)
    plan.file.report([...at, 'every'], `A turn can last up to ${lengthText(maxTurnHours * 3_600)}.`);
  return {
    people: entry.people.map((one, i) =>
      one === vacantTurn ? '' : plan.name([...at, 'people', i], one, 'person', 'team'),
    ),
    start,
    turnHours: hours,
    restrictions: plan.hours([...at, 'only'], entry.only ?? [], maxWindows),
    ...(from && { from }),
    ...(end && { end }),
    ...(entry.alongside && { alongside: true }),
    ...(entry.skips_uncovered && { skipsUncovered: true }),
  };
}

/** Applies `--from`, and keeps a planned change that isn't in the file. */
function timed(plan: Plan, at: Path, listed: Rotation, saved: SavedSchedule): Rotation {
  const { from, prune } = plan.options;
  const isEdited = !isSame(saved, listed.present);
  const effectiveTime = isEdited && from !== undefined ? timeOf(from, saved, plan.setup.now) : 0;
  const isLater = effectiveTime > plan.setup.now;
  if (listed.planned) {
    if (isLater)
      plan.file.report(
        [...at, 'planned'],
        'A schedule can have only one planned change. Apply its present layers without --from.',
      );
    return listed;
  }
  const isPlanned = saved.planned !== undefined && isSame(saved.planned.settings, listed.present);
  if (saved.planned && !isPlanned && !prune) {
    const when = timeText(saved.planned.effectiveTime, saved.timeZone);
    if (isEdited)
      plan.file.report(
        at,
        `@${saved.name} has a change planned for ${when} that isn't in the file. Export the file again, or add --prune to discard that change.`,
      );
    else
      plan.notes.push(
        `The change to @${saved.name} that is planned for ${when} isn't in the file, and stays. To discard it, add --prune.`,
      );
    return { ...listed, planned: saved.planned };
  }
  if (!isLater) return listed;
  // A time such as `1d` moves with each run.
  const planned =
    isPlanned && !isDate(from ?? '') ? saved.planned : { settings: listed.present, effectiveTime };
  return { present: saved, planned };
}

/** Throws CliError or ClientError. */
function timeOf(from: string, schedule: Schedule, now: Time): Time {
  return from === 'handoff'
    ? (schedule.nextHandoff ?? now)
    : new ZonedTimes(schedule.timeZone, now).instant(from);
}

/** Has the server check the settings. Returns lines that say whose shifts change. */
async function effectsOf(
  plan: Plan,
  at: Path,
  { present, planned }: Rotation,
  owners: readonly string[],
  saved: SavedSchedule | undefined,
): Promise<readonly string[]> {
  const { workspace, setup, names } = plan;
  const isNewTeam = (name: string): boolean =>
    names.find(name)?.kind === 'team' && !setup.teams.some((one) => one.name === name);
  const preview = async (settings: ScheduleSettings, effectiveTime?: Time) => {
    const layers = settings.layers.map((one) => ({
      ...one,
      people: one.people.map((name) => (isNewTeam(name) ? '' : name)),
    }));
    const period = {
      startTime: setup.now,
      endTime: setup.now + 1_000,
      effectiveTime: saved && effectiveTime,
    };
    const result = await workspace.ask(async () =>
      workspace.schedules.preview({ ...settings, layers, owners }, period),
    );
    return settings.layers.some(({ people }) => people.some(isNewTeam)) ? undefined : result;
  };
  try {
    const [now, later] = [
      await preview(present),
      planned && (await preview(planned.settings, planned.effectiveTime)),
    ];
    if (!now || (planned && !later))
      return saved ? ["Shifts can change, but can't be previewed until the new teams exist."] : [];
    if (!saved) return [`On call now: ${onCallText(now.schedule)}`];
    const [before, after] = [onCallText(saved), onCallText(now.schedule)];
    if (before !== after) plan.handoffs.push(`@${saved.name} from ${before} to ${after}`);
    const affected = sortedNames([
      ...(isSame(saved, present) && later ? [] : now.affected),
      ...(later?.affected ?? []),
    ]);
    return [
      ...(before === after ? [] : [`On call now: ${before} → ${after}`]),
      ...(affected.length > 0 && !(isSame(saved, present) && isDeepStrictEqual(planned, saved.planned))
        ? [`This changes the shifts of ${affected.join(', ')}.`]
        : []),
    ];
  } catch (error) {
    if (!(error instanceof ClientError) || !error.final) throw error;
    plan.file.report(at, `${error.message} (${error.reason})`);
    return [];
  }
}
