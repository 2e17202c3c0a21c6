import { howOften } from './how-often.js';

/** HOLDFAST_STORMS: other storms, as `FIRST-LAST`. */
const [firstSeed = 1, lastSeed = howOften(6, 30)] = (process.env.HOLDFAST_STORMS ?? '')
  .split('-')
  .filter(Boolean)
  .map(Number);

/** Runs a storm with one seed after the other. An error names the seed. */
export async function eachStorm(storm: (seed: number) => Promise<void>): Promise<void> {
  for (let seed = firstSeed; seed <= lastSeed; seed += 1) {
    await storm(seed).catch((cause: unknown) => {
      throw new Error(`in storm ${seed}: ${String(cause)}`, { cause });
    });
  }
}
