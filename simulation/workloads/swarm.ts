import type { Random } from '../../robustness/random.js';
import type { Stage } from '../stage/stage.js';

/** Picks from a random subset of the actions, with random weights. A race needs the same few actions again and again. */
export function swarm<T>(
  random: Random,
  actions: Readonly<Record<string, T>>,
  ...always: readonly string[]
): () => T {
  const pool = Object.entries(actions).flatMap(([name, action]) =>
    Array<T>(always.includes(name) ? 3 : random.pick([0, 0, 1, 3])).fill(action),
  );
  return () => random.pick(pool);
}

/** Waits for up to `pause` milliseconds before each step. */
export async function repeat(
  stage: Stage,
  count: number,
  pause: number,
  step: () => Promise<unknown>,
): Promise<void> {
  for (let i = 0; i < count; i += 1) {
    await stage.wait(pause * stage.random.next());
    await step();
  }
}
