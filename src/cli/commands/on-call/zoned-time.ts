import { readingOf, timeOf, type TypedPeriod } from '../../../client/input/typed-time.js';
import type { Time } from '../../../client/types.js';
import { WallClock } from '../../../platform/time/wall-clock.js';
import { momentIn, periodIn } from '../../arguments/moment.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';

/** Reads typed times on a schedule's clock, as handoffs do. Its methods throw CliError. */
export class ZonedTimes {
  private readonly clock: WallClock;

  /** Throws CliError for an unknown zone. */
  constructor(
    private readonly timeZone: string,
    private readonly now: Time,
  ) {
    if (WallClock.zoneNamed(timeZone) === undefined) {
      const hint = 'Use a name such as Europe/Berlin.';
      throw new CliError(exitStatus.usage, `${JSON.stringify(timeZone)} is not a known time zone.`, { hint });
    }
    this.clock = new WallClock(timeZone);
  }

  instant(typed: string): Time {
    return timeOf(momentIn(typed), this.now, this.clock);
  }

  /** `until` can be a duration from the start. */
  period(from: string, until: string): TypedPeriod {
    return periodIn(momentIn(from), momentIn(until), this.now, this.timeZone, this.clock);
  }

  /** For the start of a layer. */
  local(typed: string): string {
    return new Date(readingOf(momentIn(typed), this.now, this.clock)).toISOString().slice(0, 16);
  }
}
