import { ambiguityError } from '../../client/input/typed-duration.js';
import {
  periodOf,
  typedMoment,
  type LocalClock,
  type TypedMoment,
  type TypedPeriod,
} from '../../client/input/typed-time.js';
import type { Time } from '../../client/types.js';
import { zonedText } from '../../platform/time/zoned-text.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { doubts } from './doubts.js';

/** As `typedMoment`, but throws CliError. A day needs a time, unless it is a date. */
export function momentIn(typed: string): TypedMoment {
  const moment = typedMoment(typed);
  if (moment && (moment.kind !== 'day' || 'date' in moment.day)) return moment;
  const hint =
    ambiguityError(typed) ??
    "Use a time such as 2027-01-04T09:00, 2027-01-04T08:00Z, 'monday 9:00', now or 8h.";
  throw new CliError(exitStatus.usage, `${JSON.stringify(typed)} is not a valid time.`, { hint });
}

/** As `periodOf`, but throws CliError. A period that has begun starts now, because the past must stay as it was. */
export function periodIn(
  from: TypedMoment,
  until: TypedMoment,
  now: Time,
  timeZone: string,
  clock?: LocalClock,
): TypedPeriod {
  const { start, end, hasBegun } = periodOf(from, until, now, clock);
  const [first, last] = [zonedText(start, timeZone), zonedText(end, timeZone)];
  if (end <= start)
    throw new CliError(exitStatus.usage, `The end (${last}) must be after the start (${first}).`);
  if (hasBegun)
    doubts.emit(
      'doubt',
      `This period has been under way since ${first}, so it starts now. For a later one, give --from a date.`,
    );
  return { start: hasBegun ? now : start, end, hasBegun };
}
