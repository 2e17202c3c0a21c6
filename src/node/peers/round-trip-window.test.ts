import { expect, it } from 'vitest';
import { RoundTripWindow } from './round-trip-window.js';

it('waits for three samples, ignores spikes, and follows a slower link after a minute', () => {
  const window = new RoundTripWindow();
  const times = [240, 60, 900, 61, 120, 120, 120, 120].map((time, index) => {
    window.add(index * 16_000, index * 16_000 + time);
    return window.milliseconds;
  });
  expect(times).toEqual([undefined, undefined, 60, 60, 60, 61, 61, 120]);
});
