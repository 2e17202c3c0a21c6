// The editor moves a layer's start by its own arithmetic. These tests check the result with the server's.
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { Rotation } from '../../src/chat/people/rotation.js';
import { toStoredLayer } from '../../src/features/paging/on-call/stored-layer.js';
import { restrictionPresets, type Layer } from '../../src/model/content/on-call.js';
import { WallClock } from '../../src/platform/time/wall-clock.js';
import { continuedStart } from '../../web/src/on-call/schedules/editor/continued-start.js';

function rotationOf(layer: Layer, timeZone: string): Rotation {
  return new Rotation(1, toStoredLayer(layer), new WallClock(timeZone));
}

function continued(saved: Layer, change: Partial<Layer>, timeZone: string, time: number): Layer {
  const layer = { ...saved, ...change };
  return { ...layer, start: continuedStart({ layer: saved, timeZone }, { layer, timeZone }, time) };
}

/** The first turns with on-call hours from `time` on. */
function turnsFrom(rotation: Rotation, time: number, count: number) {
  const turns = new Map<number, { readonly entry: string; readonly start: number }>();
  for (let at = time; turns.size < count; at = rotation.claimAt(at).end) {
    const claim = rotation.claimAt(at);
    expect(claim.idle).not.toBe('notStarted');
    if (!claim.idle && !turns.has(claim.turn)) turns.set(claim.turn, { entry: claim.entry, start: at });
  }
  return [...turns.values()];
}

const weekly = {
  people: ['ann', 'ben', 'cleo'],
  start: '2027-01-04T09:00',
  turnHours: 168,
  restrictions: [],
};
/** Ben has the fifth turn, from Monday, February 1. */
const [midTurn, handoff] = [Date.parse('2027-02-03T12:00Z'), Date.parse('2027-02-08T09:00Z')];
const people = (names: string) => ({ people: names.split(' ') });

it.each<[string, Partial<Layer>, number, string]>([
  ['adding a person', people('ann ben cleo fay'), handoff, 'cleo 02-08T09, fay 02-15T09, ann 02-22T09'],
  ['adding a person now', people('fay ann ben cleo'), midTurn, 'ben 02-03T12, cleo 02-08T09, fay 02-15T09'],
  ['inserting a person', people('ann ben fay cleo'), handoff, 'fay 02-08T09, cleo 02-15T09, ann 02-22T09'],
  ['removing the next person', people('ann ben'), handoff, 'ann 02-08T09, ben 02-15T09, ann 02-22T09'],
  ['removing the person on call', people('ann cleo'), handoff, 'cleo 02-08T09, ann 02-15T09, cleo 02-22T09'],
  ['replacing that person now', people('ann fay cleo'), midTurn, 'fay 02-03T12, cleo 02-08T09, ann 02-15T09'],
  ['replacing everyone', people('dan eve'), handoff, 'dan 02-08T09, eve 02-15T09, dan 02-22T09'],
  ['shorter turns', { turnHours: 24 }, handoff, 'cleo 02-08T09, ann 02-09T09, ben 02-10T09'],
  ['shorter turns now', { turnHours: 24 }, midTurn, 'ben 02-03T12, cleo 02-04T09, ann 02-05T09'],
  ['longer turns', { turnHours: 336 }, handoff, 'cleo 02-08T09, ann 02-22T09, ben 03-08T09'],
  [
    'adding a person and a later handoff',
    { ...people('ann ben cleo fay'), start: '2027-01-04T11:00' },
    handoff,
    'ben 02-08T09, cleo 02-08T11, fay 02-15T11',
  ],
])('continues the rotation after %s', (_, change, time, expected) => {
  const turns = turnsFrom(rotationOf(continued(weekly, change, 'UTC', time), 'UTC'), time, 3);
  const texts = turns.map(({ entry, start }) => `${entry} ${new Date(start).toISOString().slice(5, 13)}`);
  expect(texts.join(', ')).toBe(expected);
});

it("keeps the start of a layer that hasn't begun, or has ended", () => {
  const starts = [
    continued(weekly, people('fay ann'), 'UTC', Date.parse('2027-01-04T09:00Z')),
    continued(weekly, { ...people('fay ann'), end: '2027-01-10T00:00' }, 'UTC', handoff),
  ].map(({ start }) => start);
  expect(starts).toEqual([weekly.start, weekly.start]);
});

it('follows the same turn of somebody who is listed twice', () => {
  const saved = { ...weekly, ...people('ann ben cleo dan ben') };
  const layer = continued(saved, people('ann ben cleo dan ben fay'), 'UTC', handoff);
  expect(turnsFrom(rotationOf(layer, 'UTC'), handoff, 1)[0]?.entry).toBe('fay');
});

it('adding a person keeps the current turn, the times of the handoffs and the order of the others', () => {
  const cases = fc.record({
    timeZone: fc.constantFrom('UTC', 'Europe/Berlin', 'America/Vancouver', 'Pacific/Auckland'),
    count: fc.integer({ min: 1, max: 7 }),
    position: fc.nat(7),
    start: fc.constantFrom('2020-03-01T00:00', '2026-12-07T09:00', '2026-11-28T17:30'),
    turnHours: fc.constantFrom(5, 12, 24, 72, 168, 336),
    restrictions: fc.constantFrom([], ...Object.values(restrictionPresets)),
    time: fc.integer({ min: Date.UTC(2027, 0), max: Date.UTC(2028, 0) }),
    isAtHandoff: fc.boolean(),
  });
  fc.assert(
    fc.property(cases, ({ timeZone, count, position, time: now, isAtHandoff, ...rest }) => {
      const names = Array.from({ length: count }, (_, at) => `p${at}`);
      const saved: Layer = { ...rest, people: names, skipsUncovered: true };
      const before = rotationOf(saved, timeZone);
      const time = isAtHandoff ? before.nextHandoff(now) : now;
      const layer = continued(saved, { people: names.toSpliced(position, 0, 'new') }, timeZone, time);
      const after = rotationOf(layer, timeZone);
      const [were, are] = [before, after].map((one) => turnsFrom(one, time, count + 1));
      expect(are?.map(({ start }) => start)).toEqual(were?.map(({ start }) => start));
      expect(are?.map(({ entry }) => entry).filter((entry) => entry !== 'new')).toEqual(
        were?.slice(0, count).map(({ entry }) => entry),
      );
      const current = before.claimAt(time - 1);
      if (!current.idle) expect(after.claimAt(time - 1)).toMatchObject({ entry: current.entry });
    }),
    { numRuns: 500 },
  );
});
