import { patiently } from '../testbed/fill.js';
import { numbers } from '../testbed/texts.js';

/** How a team makes its requests. `gap`: mean milliseconds of its clock between two messages. */
export type Pace = { readonly gap: number; readonly run: <T>(request: () => Promise<T>) => Promise<T> };

/** Fast, because requests share commits. They then share times and revisions too, which compress better. */
export const allAtOnce: Pace = { gap: 1_000, run: patiently };

/** Runs the waiting requests in a random order, so that each has a commit and a time of its own. */
export function oneByOne(): Pace {
  const random = numbers(1);
  const waiting: (() => void)[] = [];
  let isBusy = false;
  return {
    gap: 30_000,
    async run(request) {
      if (isBusy) await new Promise<void>((resolve) => waiting.push(resolve));
      isBusy = true;
      try {
        return await patiently(request);
      } finally {
        const [next] = waiting.splice(Math.floor(random() * waiting.length), 1);
        isBusy = next !== undefined;
        next?.();
      }
    },
  };
}
