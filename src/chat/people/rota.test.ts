import fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { howOften } from '../../../test/testkit/runner/how-often.js';
import { minutesPerWeek, restrictionPresets } from '../../model/content/on-call.js';
import type { OverrideRecord, StoredLayer } from '../tables/schedule-tables.js';
import { Rota } from './rota.js';
import { WallClock } from './wall-clock.js';

const tick = 30 * 60_000;
const day = 48 * tick;
const [from, until] = [Date.UTC(2027, 0, 1), Date.UTC(2037, 0, 1)];
const active = new Set(['ann', 'ben', 'cleo', 'dan']);

function rotaOf(
  timeZone: string,
  layers: readonly StoredLayer[],
  overrides: readonly OverrideRecord[] = [],
): Rota {
  return new Rota(
    { name: 'primary', timeZone, layers, ownerIds: [], version: 1, lastOverride: 0 },
    overrides,
  );
}

/** What a clock in the zone shows at each tick, as if it were UTC. */
function clockFaces(timeZone: string): readonly number[] {
  const format = new Intl.DateTimeFormat('sv-SE', { timeZone, dateStyle: 'short', timeStyle: 'short' });
  const face = (time: number) => Date.parse(`${format.format(time).replace(' ', 'T')}Z`);
  const faces: number[] = [];
  for (let start = from; start < until; start += day) {
    const first = face(start);
    const isOrdinary = face(start + day) === first + day;
    for (let passed = 0; passed < day; passed += tick)
      faces.push(isOrdinary ? first + passed : face(start + passed));
  }
  return faces;
}

/** Somebody who looks at the clock twice an hour, and ticks off each handoff and window once its time has come. */
function model(
  faces: readonly number[],
  layers: readonly StoredLayer[],
  overrides: readonly OverrideRecord[],
): readonly string[] {
  const states = layers.map(([people, start, hours, windows]) => {
    const open = Array.from({ length: 7 * 48 }, () => windows.length === 0);
    for (const [opens, closes] of windows)
      for (let slot = opens / 30; slot !== closes / 30; slot = (slot + 1) % open.length) open[slot] = true;
    return { queue: [...people], person: '', handoff: Date.parse(`${start}Z`), hours, open };
  });
  let latest = -Infinity;
  return faces.map((face, i) => {
    latest = Math.max(latest, face);
    const date = new Date(latest);
    const slot = ((date.getUTCDay() + 6) % 7) * 48 + date.getUTCHours() * 2 + date.getUTCMinutes() / 30;
    let onCall = '';
    for (const state of states) {
      for (; state.handoff <= latest; state.handoff += state.hours * 2 * tick) {
        state.person = state.queue.shift() ?? '';
        state.queue.push(state.person);
      }
      if (state.open[slot] && active.has(state.person)) onCall = state.person;
    }
    const time = from + i * tick;
    for (const { accountId, start, end } of overrides)
      if (start <= time && time < end && active.has(accountId)) onCall = accountId;
    return onCall;
  });
}

const person = fc.constantFrom(...active, 'disabled', '');
const slot = fc.nat(minutesPerWeek / 30 - 1).map((n) => n * 30);
const layer: fc.Arbitrary<StoredLayer> = fc.tuple(
  fc.array(person, { minLength: 1, maxLength: 5 }),
  fc.integer({ min: -20_000, max: 20_000 }).map((n) => new Date(from + n * tick).toISOString().slice(0, 16)),
  fc.constantFrom(7, 12, 24, 72, 168, 336),
  fc.oneof(
    fc.constantFrom(...Object.values(restrictionPresets)),
    fc.array(
      fc.tuple(slot, slot).filter(([opens, closes]) => opens !== closes),
      { minLength: 1, maxLength: 3 },
    ),
  ),
);
/** Close together, so that overrides overlap, or anywhere in the ten years. */
const firstTick = fc.oneof(fc.nat(8_000), fc.nat((until - from) / tick));
const overrides = fc
  .array(fc.tuple(person, firstTick, fc.integer({ min: 1, max: 3_000 })), { minLength: 2, maxLength: 8 })
  .map((all) =>
    all.map(([accountId, first, ticks], i) => ({
      number: i + 1,
      accountId,
      start: from + first * tick,
      end: from + (first + ticks) * tick,
    })),
  );

// Each zone comes with a local time that it skips, and one that it repeats.
const zones = [
  ['Europe/Berlin', '02:30', '02:30'],
  ['America/New_York', '02:30', '01:30'],
  ['Australia/Lord_Howe', '02:00', '01:30'],
  ['America/Santiago', '00:30', '23:30'],
  ['Africa/Casablanca', '02:30', '02:30'],
] as const;

it.each(zones.slice(0, howOften(2, Infinity)))(
  'agrees with a simple model for ten years in %s',
  (zone, skipped, repeated) => {
    const faces = clockFaces(zone);
    const steps = faces.slice(1).map((face, i) => face - (faces[i] ?? 0));
    expect([steps.some((step) => step > tick), steps.some((step) => step < tick)]).toEqual([true, true]);
    const check = (layers: readonly StoredLayer[], some: readonly OverrideRecord[]): void => {
      const rota = rotaOf(zone, layers, some);
      const expected = model(faces, layers, some);
      const spans = [...rota.spans(from, until, active)];
      const problems = spans.filter(({ start, end, accountId = '' }, i) => {
        const [first, last] = [Math.max(start, from), Math.min(end, until)];
        const lookUp = (time: number) => rota.onCallAt(time, active).join();
        const people = [
          lookUp(first),
          lookUp(last - 1),
          ...expected.slice((first - from) / tick, (last - from) / tick),
        ];
        const isJoined = first === (spans[i - 1]?.end ?? from) && start < end && end % tick === 0;
        return !isJoined || people.some((one) => one !== accountId);
      });
      expect(problems.slice(0, 3)).toEqual([]);
      expect(spans.at(-1)?.end).toBeGreaterThanOrEqual(until);
    };
    const sunday = (time: string) => 6 * 1_440 + Number(time.slice(0, 2)) * 60 + Number(time.slice(3));
    const atTheChanges: readonly StoredLayer[] = [
      [['ann', 'ben', 'cleo'], `2026-12-01T${skipped}`, 24, []],
      [
        ['dan', 'disabled', 'ben'],
        `2026-12-01T${repeated}`,
        24,
        [
          [sunday('12:00') - 1_440, sunday(skipped)],
          [sunday(skipped) + 30, 0],
        ],
      ],
    ];
    check(atTheChanges, []);
    fc.assert(
      fc.property(fc.array(layer, { minLength: 1, maxLength: 3 }), overrides, (layers, some) =>
        check([...atTheChanges.slice(1), ...layers], some),
      ),
      { numRuns: 2, endOnFailure: true },
    );
  },
);

function describeSpans(rota: Rota, start: string, end: string): readonly string[] {
  const text = (time: number) => new Date(time).toISOString().slice(5, 16);
  return [...rota.spans(Date.parse(start), Date.parse(end), active)].map(
    (span) => `${text(span.start)} ${text(span.end)} ${span.gap ?? span.accountId}`,
  );
}

it('hands over when the clock jumps over the time, and the first time that the clock shows it', () => {
  const rota = rotaOf('Europe/Berlin', [[['ann', 'ben'], '2027-03-27T02:30', 24, []]]);
  expect(describeSpans(rota, '2027-03-28T00:00Z', '2027-03-28T02:00Z')).toEqual([
    '03-27T01:30 03-28T01:00 ann',
    '03-28T01:00 03-29T00:30 ben',
  ]);
  expect(describeSpans(rota, '2027-10-31T01:15Z', '2027-10-31T02:00Z')).toEqual([
    '10-31T00:30 11-01T01:30 ann',
  ]);
});

it.each([-day, day, NaN])('throws instead of looping if its clock is off by %d', (error) => {
  const rota = rotaOf('UTC', [[['ann', 'ben'], '2026-12-01T09:00', 24, []]]);
  let calls = 0;
  vi.spyOn(rota.clockAt(from), 'timeOf').mockImplementation((reading) => {
    calls += 1;
    if (calls > 1_000) throw new Error('endless loop');
    return reading + error;
  });
  expect(() => [...rota.spans(from, from + 7 * day, active)]).toThrow("doesn't contain that time");
});

it('tells why nobody is on call', () => {
  const rota = rotaOf('UTC', [
    [['ann', 'disabled'], '2027-01-05T00:00', 24, restrictionPresets['office-hours']],
  ]);
  expect(describeSpans(rota, '2027-01-04T12:00Z', '2027-01-06T12:00Z')).toEqual([
    '01-04T12:00 01-04T17:00 notStarted',
    '01-04T17:00 01-05T09:00 restricted',
    '01-05T09:00 01-05T17:00 ann',
    '01-05T17:00 01-06T09:00 restricted',
    '01-06T09:00 01-06T12:00 vacant',
  ]);
});

it('computes only the layer that changes at each handoff', () => {
  const layers = Array.from({ length: 10 }, (_, i): StoredLayer => [[''], `2026-01-01T00:0${i}`, 1, []]);
  const readings = vi.spyOn(WallClock.prototype, 'timeOf');
  onTestFinished(() => readings.mockRestore());
  expect([...rotaOf('UTC', layers).spans(from, from + day, active)]).toMatchObject([{ gap: 'vacant' }]);
  expect(readings.mock.calls.length).toBeLessThanOrEqual(2 * 25 * layers.length);
});
