import { expect, it } from 'vitest';
import { zoneDataNeededFor } from './zone-rules.js';

it.each([
  ['Africa/Cairo', '2023a'],
  ['America/Nuuk', '2023a'],
  ['America/Scoresbysund', '2023d'],
  ['Asia/Qostanay', '2024a'],
  ['America/Asuncion', '2025a'],
  ['Europe/Chisinau', '2026a'],
  ['America/Vancouver', '2026b'],
  ['canada/pacific', '2026b'],
  ['America/Yellowknife', '2026c'],
  ['Africa/Casablanca', '2026c'],
  ['America/Inuvik', '2026d'],
])('finds the rules of %s outdated exactly if the data is older than %s', (zone, version) => {
  expect(zoneDataNeededFor(zone)).toBe((process.versions.tz ?? '') < version ? version : undefined);
});

it.each(['UTC', 'Europe/Berlin', 'America/Los_Angeles', 'Mars/Olympus', ''])(
  'has no complaint about "%s"',
  (zone) => {
    expect(zoneDataNeededFor(zone)).toBeUndefined();
  },
);
