import { afterEach, expect, it, vi } from 'vitest';
import { t } from '../../i18n/translate.js';
import { briefTime, clockTime, dayName, daysBetween, isSameDay } from './times.js';

const at = (text: string) => new Date(text).getTime();

afterEach(() => vi.unstubAllEnvs());

it('counts days by the calendar, not by hours', () => {
  expect(daysBetween(at('2026-03-01T23:59:59'), at('2026-03-02T00:00:01'))).toBe(1);
  expect(daysBetween(at('2026-03-01T00:00:01'), at('2026-03-01T23:59:59'))).toBe(0);
  // Over both changes of summer time, wherever there are any.
  expect(daysBetween(at('2026-01-01T12:00:00'), at('2026-12-31T12:00:00'))).toBe(364);
  expect(isSameDay(at('2026-03-01T00:00:00'), at('2026-03-01T23:59:59'))).toBe(true);
  expect(isSameDay(at('2026-03-01T23:59:59'), at('2026-03-02T00:00:00'))).toBe(false);
});

it('names days by how far they are', () => {
  const now = at('2026-03-10T12:00:00');
  expect(dayName(at('2026-03-10T00:00:00'), now)).toBe(t('common.today'));
  expect(dayName(at('2026-03-09T23:00:00'), now)).toBe(t('common.yesterday'));
  expect(dayName(at('2026-03-05T09:00:00'), now)).toMatch(/Thursday/);
  expect(dayName(at('2025-03-05T09:00:00'), now)).toMatch(/2025/);
  expect(dayName(at('2026-03-11T09:00:00'), now)).toMatch(/2026/);
});

it('is as brief as it can be told apart', () => {
  const now = at('2026-03-10T12:00:00');
  expect(briefTime(at('2026-03-10T08:05:00'), now)).toMatch(/0?8[:.]05/);
  expect(briefTime(at('2026-03-09T08:05:00'), now)).toBe('Mon');
  expect(briefTime(at('2026-02-03T08:05:00'), now)).toMatch(/Feb/);
  expect(briefTime(at('2024-02-03T08:05:00'), now)).toMatch(/2024/);
});

it('writes the time of day as people do, without a nought before 8:05 AM', () => {
  expect(clockTime(at('2026-03-10T08:05:00'))).toMatch(/^(8:05\sAM|0?8[:.]05)$/i);
});

it('goes with the computer into other time zones', () => {
  const time = Date.UTC(2026, 6, 10, 22, 30);
  const shown = ['UTC', 'Asia/Tokyo', 'America/New_York', 'Asia/Kolkata'].map((there) => {
    vi.stubEnv('TZ', there);
    return [clockTime(time), dayName(time, time + 20 * 86_400_000)].join(' ').replaceAll(/\D+/g, ' ').trim();
  });
  const in24 = ['22 30 10 2026', '07 30 11 2026', '18 30 10 2026', '04 00 11 2026'];
  const in12 = ['10 30 10 2026', '7 30 11 2026', '6 30 10 2026', '4 00 11 2026'];
  expect([in24, in12]).toContainEqual(shown);
  // Summer time is that of the time itself.
  vi.stubEnv('TZ', 'Europe/Berlin');
  expect(clockTime(Date.UTC(2026, 0, 10, 9, 5))).toMatch(/10[:.]05/);
  expect(clockTime(Date.UTC(2026, 6, 10, 9, 5))).toMatch(/11[:.]05/);
});
