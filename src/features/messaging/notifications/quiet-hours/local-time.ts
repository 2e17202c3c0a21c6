import type { Time } from '../../../../chat/context/types.js';
import { day, minute } from '../../../../platform/time/durations.js';
import { zoneOf } from '../../../../platform/time/time-zone.js';
import { instantOf, type TimeZone } from '../../../../platform/time/zone-offsets.js';

/** Converts between times and what clocks in a time zone show, also around changes to summer time. */
export class LocalTime {
  private readonly zone: TimeZone;

  /** Throws RangeError if this program does not know the time zone. */
  constructor(timeZone: string) {
    this.zone = zoneOf(timeZone);
  }

  /** Midnight of the local date, as if clocks there showed UTC. */
  dateOf(time: Time): number {
    return Math.floor((time + this.zone.offsetAt(time)) / day) * day;
  }

  /**
   * The time at which local clocks show `minutes` after midnight of a date of `dateOf`. The earlier one if they do so twice.
   * If they skip it, as much later as they skip.
   */
  at(date: number, minutes: number): Time {
    return instantOf(this.zone, date + minutes * minute);
  }
}
