import { InvalidArgumentError } from 'commander';
import { ambiguityError } from '../../client/input/typed-duration.js';
import { typedBound, type Period } from '../../client/transcript/period.js';

/** The parser of `--since` or `--until`. It throws InvalidArgumentError. */
export function bound(which: keyof Period): (text: string) => number {
  return (text) => {
    const time = typedBound(text, which, Date.now());
    if (time !== undefined) return time;
    throw new InvalidArgumentError(
      ambiguityError(text) ??
        "Use a time such as 8h, 9:00, yesterday, friday, 2027-01-04 or '2027-01-04 9:00'.",
    );
  };
}
