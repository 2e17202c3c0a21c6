import { expect, it } from 'vitest';
import type { Layer, Schedule, WeeklyWindow } from '../../../../../src/model/content/on-call.js';
import { fieldValue } from '../../../../../src/platform/time/device-clock.js';
import {
  draftOf,
  editOf,
  newDraft,
  newLayer,
  presets,
  settingsOf,
  startDateOf,
  type LayerDraft,
  type ScheduleDraft,
} from './schedule-draft.js';

const settings = { name: 'primary', timeZone: 'Europe/Berlin', owners: ['ann'] };
const layer: Layer = {
  people: ['ann', '', 'ben', 'ann'],
  start: '2027-01-04T09:30',
  turnHours: 168,
  restrictions: [],
};

/** During the seventh turn. */
const now = Date.parse('2027-02-17T12:00Z');
const nextHandoff = Date.parse('2027-02-22T08:30Z');

function withLayer(draft: ScheduleDraft, change: Partial<LayerDraft>): ScheduleDraft {
  return { ...draft, layers: draft.layers.map((one) => ({ ...one, ...change })) };
}

function scheduleOf(change: Partial<Layer>): Schedule {
  return {
    ...settings,
    layers: [{ ...layer, ...change }],
    version: 3,
    currentShifts: [],
    teams: [],
    nextHandoff,
    warnings: [],
    mayEdit: true,
    mayOverride: true,
  };
}

it.each<[string, number, readonly WeeklyWindow[]]>([
  ['always', 168, []],
  ['weeknights', 24, presets.weeknights],
  ['afterHours', 336, presets.afterHours],
  [
    'daily',
    12,
    [
      [1_320, 1_800],
      [9_960, 360],
    ],
  ],
  ['daily', 72, [[0, 1_440]]],
  [
    'custom',
    25,
    [
      [60, 120],
      [180, 240],
    ],
  ],
  ['custom', 168, [[9_000, 3_000]]],
])('shows the hours as "%s", and saves an untouched layer unchanged', (hours, turnHours, restrictions) => {
  const schedule = scheduleOf({ turnHours, restrictions });
  const draft = draftOf(schedule);
  expect(draft.layers[0]?.hours).toBe(hours);
  expect(editOf(draft, schedule, now)).toEqual({ settings: { ...settings, layers: schedule.layers } });
});

it.each([
  ['weekly', '2027-01-04T07:59Z', '2026-12-28'],
  ['weekly', '2027-01-04T08:00Z', '2027-01-04'],
  ['weekly', '2027-01-10T22:00Z', '2027-01-04'],
  ['daily', '2027-01-06T23:30Z', '2027-01-06'],
  ['daily', '2027-01-07T08:00Z', '2027-01-07'],
] as const)(
  "starts a new %s layer at the latest handoff before %s in the schedule's zone",
  (length, now, date) => {
    expect(startDateOf({ ...newLayer(0), length }, 'Europe/Berlin', Date.parse(now))).toBe(date);
  },
);

it.each([
  { people: [] },
  { date: '' },
  { time: '' },
  { length: 'custom', count: '1.5', unit: 'hours' },
  { hours: 'daily', days: [] },
  { hours: 'daily', until: '' },
] as const)('has no settings while a layer has %o', (change) => {
  const layers = [{ ...newLayer(0, ['ann']), ...change }];
  expect(settingsOf({ ...newDraft('ann', 'UTC'), layers }, 0)).toBeUndefined();
});

it("keeps a layer's options, and plans nothing if only the owners change", () => {
  const options = {
    from: '2027-02-01T00:00',
    end: '2028-01-01T12:00',
    alongside: true,
    skipsUncovered: true,
  } as const;
  const saved = scheduleOf(options);
  expect(editOf({ ...draftOf(saved), owners: ['ben'] }, saved, now)).toEqual({
    settings: { ...settings, owners: ['ben'], layers: saved.layers },
  });
});

it('skips uncovered turns by default only in a new layer that can have them', () => {
  const skips = (draft: ScheduleDraft, change: Partial<LayerDraft>) =>
    settingsOf(withLayer(draft, change), now)?.layers[0]?.skipsUncovered;
  const [fresh, weekdays] = [newDraft('ann', 'UTC'), { length: 'daily', hours: 'officeHours' } as const];
  expect(skips(fresh, weekdays)).toBe(true);
  expect(skips(fresh, { ...weekdays, skips: false })).toBeUndefined();
  expect(skips(fresh, { length: 'daily' })).toBeUndefined();
  expect(skips(fresh, { hours: 'officeHours' })).toBeUndefined();
  expect(skips(draftOf(scheduleOf({})), weekdays)).toBeUndefined();
});

it('proposes the next handoff, and takes now or a future date instead', () => {
  const saved = scheduleOf({});
  const draft = withLayer(draftOf(saved), { people: ['ann', 'ben'] });
  const later = Date.parse('2027-03-03T10:00Z');
  expect(editOf(draft, saved, now)?.effectiveTime).toBe(nextHandoff);
  expect(editOf({ ...draft, timing: 'now' }, saved, now)).toEqual({ settings: expect.anything() as unknown });
  const onDate = (effectiveDate: string) => editOf({ ...draft, timing: 'date', effectiveDate }, saved, now);
  expect(onDate(fieldValue(later))?.effectiveTime).toBe(later);
  expect([onDate(''), onDate(fieldValue(now - 60_000))]).toEqual([undefined, undefined]);
});

it('moves the start so that the rotation continues, unless the user chooses a date', () => {
  const saved = scheduleOf({ people: ['ann', 'ben', 'cleo'] });
  const draft = withLayer(draftOf(saved), { people: ['ann', 'ben', 'cleo', 'fay'] });
  const startOf = (one: ScheduleDraft) => editOf(one, saved, now)?.settings.layers[0]?.start;
  expect(startOf(draft)).toBe('2027-02-15T09:30');
  expect(startOf(withLayer(draft, { date: '2027-01-06' }))).toBe('2027-01-06T09:30');
});

it('edits a planned change, which still continues the rotation if it is postponed', () => {
  const current = scheduleOf({ people: ['ann', 'ben', 'cleo'] });
  const added = withLayer(draftOf(current), { people: ['ann', 'ben', 'cleo', 'fay'] });
  const planned = { settings: settingsOf(added, nextHandoff) ?? expect.fail(), effectiveTime: nextHandoff };
  const saved = { ...current, planned };
  const draft = draftOf(saved);
  expect(editOf(draft, saved, now)).toEqual(planned);
  // Ann has the turn before this handoff again.
  const effectiveDate = fieldValue(Date.parse('2027-03-15T08:30Z'));
  expect(editOf({ ...draft, timing: 'date', effectiveDate }, saved, now)?.settings.layers).toMatchObject([
    { people: ['ann', 'ben', 'cleo', 'fay'], start: '2027-03-08T09:30' },
  ]);
});
