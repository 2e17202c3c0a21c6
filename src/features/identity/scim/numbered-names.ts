import { randomInt } from 'node:crypto';
import { maxNameLength } from '../../../model/limits.js';

/** `ann`, `ann2`, … `ann9`, and then random numbers, so that a common name needs few attempts. */
export function* numberedNames(name: string, separator = ''): Generator<string> {
  yield name;
  for (let n = 2; n < 30; n += 1) {
    const suffix = `${separator}${n < 10 ? n : randomInt(10, 1_000_000)}`;
    yield name.slice(0, maxNameLength - suffix.length) + suffix;
  }
}
