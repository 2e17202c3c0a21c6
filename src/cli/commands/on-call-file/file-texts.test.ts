import fc from 'fast-check';
import { expect, it } from 'vitest';
import { minutesPerDay, minutesPerWeek, type WeeklyWindow } from '../../../model/content/on-call.js';
import { restrictions } from '../on-call/layer-options.js';
import { ZonedTimes } from '../on-call/zoned-time.js';
import { hoursTexts, timeText } from './file-texts.js';

const minute = (max: number) =>
  fc.oneof(fc.integer({ min: 1, max }), fc.constantFrom(540, minutesPerDay, 2 * minutesPerDay));
/** The same hours on consecutive days. */
const run = fc
  .tuple(minute(minutesPerWeek), minute(minutesPerWeek - 1), fc.integer({ min: 1, max: 8 }))
  .map(([first, length, days]) =>
    Array.from({ length: days }, (_, day): WeeklyWindow => {
      const start = (first + day * minutesPerDay) % minutesPerWeek;
      return [start, (start + length) % minutesPerWeek];
    }),
  );

it('reads any weekly hours as it has written them', () => {
  fc.assert(
    fc.property(fc.array(run, { maxLength: 3 }), (runs) => {
      const windows = runs.flat();
      expect(hoursTexts(windows).flatMap((text) => restrictions(text))).toEqual(windows);
    }),
    { numRuns: 2_000 },
  );
});

it('reads any time as it has written it, also in a repeated hour', () => {
  const change = Date.parse('2027-10-31T01:00Z');
  const times = new ZonedTimes('Europe/Berlin', change);
  fc.assert(
    fc.property(fc.integer({ min: change - 7_200_000, max: change + 7_200_000 }), (time) => {
      expect(times.instant(timeText(time, 'Europe/Berlin'))).toBe(time);
    }),
  );
});

it('reads weekly hours as quiet hours do, but no bare hours', () => {
  expect(restrictions('Monday-Tuesday 9am-5pm')).toEqual(restrictions('mon-tue 09:00-17:00'));
  expect(restrictions('friday 6pm-monday 8am')).toEqual(restrictions('fri 18:00-mon 08:00'));
  expect(() => restrictions('mon-fri 9-5')).toThrow('Use office-hours');
});
