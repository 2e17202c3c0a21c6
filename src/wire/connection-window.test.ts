import { expect, it } from 'vitest';
import { ConnectionWindow } from './connection-window.js';

const frame = 16_384;

/** Delivers `rate` bytes a second for ten seconds. */
function after(rate: number): ConnectionWindow {
  const window = new ConnectionWindow();
  for (let now = 0; now < 10_000; now += (1_000 * frame) / rate) window.add(frame, now);
  return window;
}

it.each([100_000, 1_000_000])('allows about one second of %i bytes a second in flight', (rate) => {
  expect(after(rate).size).toBeGreaterThanOrEqual(rate);
  expect(after(rate).size).toBeLessThan(1.5 * rate);
});

it('stays small on a slow link, also after the burst that follows a retransmission', () => {
  const window = after(20_000);
  window.add(65_535, 12_000);
  expect(window.size).toBe(65_535);
});

it('opens within the first round trip of a fast transfer, after a small request', () => {
  const window = new ConnectionWindow();
  window.add(100, 0);
  expect([80, 81, 82, 83].map((now) => window.add(frame, now))).toEqual([false, false, true, false]);
  expect(window.size).toBe(64 * 2 ** 20);
});
