import { createRequire } from 'node:module';
import type * as Croner from 'croner';
import type { Time } from '../../../chat/context/types.js';
import { heartbeatLimits } from '../../../model/content/monitors.js';
import { isTimeZone, zoneOf } from '../../../platform/time/time-zone.js';
import { WallClock } from '../../../platform/time/wall-clock.js';
import { nextChange, type Reading, type TimeZone } from '../../../platform/time/zone-offsets.js';
import type { HeartbeatRecord } from './tables.js';

const day = 86_400_000;
/** The library would also take seconds, years and single dates. */
const linePattern = /^(?:@[a-z]+|[\w*,/-]+(?: [\w*,/-]+){4})$/i;
/** The runs of these two years decide a line's period, so that it is the same whenever it is computed. */
const sample = { from: Date.UTC(2024, 0), to: Date.UTC(2026, 0) };

/** The first local time after another that a line matches. Infinity if there is none. */
type NextReading = (after: Reading) => Reading;

/** Loaded with the first cron line. */
let croner: typeof Croner | undefined;

/** The first run after a time. As in cron, a run at a fixed time happens once on the days when daylight saving time changes. */
export function nextRun(
  { cron, timeZone, periodSeconds }: Pick<HeartbeatRecord, 'cron' | 'timeZone' | 'periodSeconds'>,
  after: Time,
): Time {
  const name = timeZone || 'UTC';
  // A newer node may have accepted a time zone that this one doesn't know. The monitor must still page.
  const run = isTimeZone(name) ? runIn(zoneOf(name), cron, after) : Infinity;
  return Number.isFinite(run) ? run : after + periodSeconds * 1_000;
}

function runIn(zone: TimeZone, cron: string, after: Time): Time {
  const next = parse(cron);
  // In cron, a line has fixed times unless its minute or its hour begins with an asterisk.
  if (!/^(\S+ )?\*|^@hourly$/i.test(cron)) {
    const clock = new WallClock(zone);
    return clock.timeOf(next(clock.readingAt(after)));
  }
  // Other lines run whenever the clocks show a matching time: twice in a repeated hour, and never in a skipped one.
  for (let from = after + 1; ;) {
    const offset = zone.offsetAt(from);
    const run = next(from - 1 + offset) - offset;
    if (!Number.isFinite(run)) return run;
    from = nextChange(zone, from, run);
    if (from > run) return run;
  }
}

/**
 * The longest time between two runs in seconds, apart from daylight saving time. Undefined if the line or the time zone
 * is invalid, or if the line runs less than once a year.
 */
export function cronPeriodOf(cron: string, timeZone: string): number | undefined {
  if (cron.length > heartbeatLimits.maxCronLength || !linePattern.test(cron)) return undefined;
  if (timeZone !== '' && !isTimeZone(timeZone)) return undefined;
  let seconds: number;
  try {
    seconds = longestGap(parse(cron)) / 1_000;
  } catch {
    return undefined;
  }
  return seconds <= heartbeatLimits.maxPeriodSeconds ? seconds : undefined;
}

/** Every day with runs has the same ones, so it is enough to follow one day, and then each day's first run. */
function longestGap(next: NextReading): number {
  const first = next(sample.from - 1);
  if (first >= sample.to) return Infinity;
  const midnight = first - (first % day) + day;
  let [last, longest] = [first, 0];
  for (let run = next(last); run < midnight; run = next(last))
    [last, longest] = [run, Math.max(longest, run - last)];
  const span = last - first;
  while (last < sample.to) {
    const run = next(last);
    [last, longest] = [run + span, Math.max(longest, run - last)];
  }
  return longest;
}

/** The library gets no time zone, because it would use the rules of Node.js. */
function parse(cron: string): NextReading {
  croner ??= createRequire(import.meta.url)('croner') as typeof Croner;
  const [, , dayOfMonth = '', , dayOfWeek = ''] = cron.split(' ');
  // In cron, one of the two days has to match, but both if either begins with an asterisk, as `*/2` does.
  const domAndDow = dayOfMonth.startsWith('*') || dayOfWeek.startsWith('*');
  const schedule = new croner.Cron(cron, { utcOffset: 0, domAndDow, sloppyRanges: true });
  return (after) => schedule.nextRun(new Date(after))?.getTime() ?? Infinity;
}
