import { InvalidArgumentError } from 'commander';
import { typedDuration } from '../../client/input/typed-time.js';

/** Parses a time such as `30m`, `8h`, `2 days` or `1w` to milliseconds. Throws InvalidArgumentError. */
export function duration(text: string): number {
  const milliseconds = typedDuration(text);
  if (milliseconds !== undefined) return milliseconds;
  throw new InvalidArgumentError('Use a duration such as 30m, 8h, 2d or 1w.');
}

/** Parses such a time, or one such as `45s` or `0s`, to seconds. Throws InvalidArgumentError. */
export function seconds(text: string): number {
  if (/^(\d{1,6}s|0[mh]?)$/.test(text)) return Number.parseInt(text, 10);
  const milliseconds = typedDuration(text);
  if (milliseconds !== undefined) return milliseconds / 1_000;
  throw new InvalidArgumentError('Use a duration such as 45s, 5m or 1h.');
}

export function secondsText(count: number): string {
  return count > 0 && count % 60 === 0 ? `${count / 60}m` : `${count}s`;
}
