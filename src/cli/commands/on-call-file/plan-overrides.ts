import { InvalidArgumentError } from 'commander';
import type { Time } from '../../../client/types.js';
import {
  scheduleLimits,
  type NewOverride,
  type Override,
  type ScheduleSettings,
} from '../../../model/content/on-call.js';
import { day } from '../../../platform/time/durations.js';
import { zonedText } from '../../../platform/time/zoned-text.js';
import { ZonedTimes } from '../on-call/zoned-time.js';
import type { OverrideEntry } from './file-schema.js';
import { isDate } from './file-texts.js';
import type { Plan } from './plan.js';
import type { SavedSchedule } from './workspace.js';
import type { Path } from './yaml-text.js';

/** Times such as `8h` would mean something else in each run. */
export function readTime(plan: Plan, at: Path, text: string, timeZone: string): Time {
  const { now } = plan.setup;
  const absolute = (typed: string): Time => {
    if (isDate(typed)) return new ZonedTimes(timeZone, now).instant(typed);
    throw new InvalidArgumentError('Use a date and a time, such as 2027-01-04T09:00.');
  };
  const time = plan.read(at, text, absolute, now);
  if (time > now + scheduleLimits.maxOverrideDays * day)
    plan.file.report(at, 'This time must be within two years.');
  return time;
}

/**
 * Overrides can't be edited, and the newest takes precedence. So one that is saved in the wrong order is added again.
 * People arrange overrides in the app, so `--prune` alone leaves them.
 */
export function planOverrides(
  plan: Plan,
  list: Path,
  entries: readonly OverrideEntry[],
  { name, timeZone }: Pick<ScheduleSettings, 'name' | 'timeZone'>,
  saved: SavedSchedule | undefined,
): void {
  const {
    workspace,
    file,
    setup: { now },
  } = plan;
  // The server moves a start in the past to the time of the request.
  const isSame = (a: NewOverride, b: NewOverride): boolean =>
    a.username === b.username &&
    a.replaces === b.replaces &&
    a.end === b.end &&
    Math.max(a.start, now) === Math.max(b.start, now);
  const changeOf = (at: Path, { username, start, end, replaces }: NewOverride) => ({
    kind: 'override' as const,
    name: `${username}${replaces ? ` for ${replaces}` : ''} in @${name}, ${zonedText(start, timeZone)} to ${zonedText(end, timeZone)}`,
    at,
    details: start <= now ? ['This changes who is on call now.'] : [],
  });
  const remove =
    ({ id }: Override) =>
    async () =>
      workspace.ask(async () => workspace.schedules.removeOverride(name, id));
  const unmatched = new Set(saved?.overrides);
  /** The ID of one that has yet to be added is infinite. */
  const placed: Override[] = [];
  for (const [i, entry] of entries.entries()) {
    const at = [...list, i];
    const wanted = readOverride(plan, at, entry, timeZone);
    if (wanted.replaces && !plan.names.peopleIn(name).includes(wanted.replaces))
      plan.defer([...at, 'replaces'], `${wanted.replaces} has no shifts in @${name}.`);
    const below = placed.filter(({ start, end }) => start < wanted.end && end > wanted.start);
    const match = [...unmatched].find((one) => isSame(one, wanted) && below.every(({ id }) => id < one.id));
    // The server ignores a repeat of the newest override that concerns the same person.
    const top = below.findLast(
      ({ replaces }) =>
        !replaces || !wanted.replaces || [wanted.replaces, wanted.username].includes(replaces),
    );
    const isNeeded = !match && wanted.end > now && !(top && isSame(top, wanted));
    plan.settle(isNeeded);
    if (match) unmatched.delete(match);
    if (match ?? isNeeded) placed.push(match ?? { ...wanted, id: Infinity });
    if (!isNeeded) continue;
    if (saved?.mayOverride === false)
      file.report(at, `Only admins and the owners and participants of @${name} can add an override.`);
    const run = async () => workspace.ask(async () => workspace.schedules.override(name, wanted));
    plan.changes.push({ ...changeOf(at, wanted), action: 'create', run });
  }
  if (placed.length + unmatched.size > scheduleLimits.maxOverrides)
    file.report(
      list,
      `With the existing ones, these are more than ${scheduleLimits.maxOverrides} overrides.`,
    );
  for (const one of unmatched) {
    const change = { ...changeOf(list, one), run: remove(one) };
    if (placed.some((other) => other.id > one.id && isSame(other, one)))
      plan.changes.push({
        ...change,
        action: 'delete',
        details: ['An equal override with higher precedence replaces it.'],
      });
    else plan.prune(change, saved?.mayOverride ? undefined : "You can't remove it.");
  }
}

function readOverride(
  plan: Plan,
  at: Path,
  { person, from, until, replaces }: OverrideEntry,
  timeZone: string,
): NewOverride {
  const problemsBefore = plan.file.problemCount;
  const [start, end] = [
    readTime(plan, [...at, 'from'], from, timeZone),
    readTime(plan, [...at, 'until'], until, timeZone),
  ];
  if (end <= start && plan.file.problemCount === problemsBefore)
    plan.file.report([...at, 'until'], 'An override must end after it starts.');
  const username = plan.name([...at, 'person'], person, 'person');
  if (plan.names.find(person)?.disabled)
    plan.defer([...at, 'person'], `${username} is disabled, and can't be on call.`);
  const replaced = replaces === undefined ? undefined : plan.name([...at, 'replaces'], replaces, 'person');
  if (replaced === username) plan.defer([...at, 'replaces'], `${username} can't replace themselves.`);
  return { username, start, end, ...(replaced !== undefined && { replaces: replaced }) };
}
