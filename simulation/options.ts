import { parseArgs } from 'node:util';
import { faultNames } from './faults/random-faults.js';
import { stories, workloads } from './scenarios.js';
import type { Scenario } from './stage/stage.js';

export const usage = `Usage: npm run simulate -- [options]

  --seed N         The first seed. Default: 1
  --seconds S      Go on with the next seeds for so much CPU time
  --seeds N        Go on for so many seeds
  --only A,B       Only these stories or workloads. "paging*" matches the start of a name
  --sweep          Play the stories with every fault at every store call
  --rehearse       Play the stories without a fault
  --point N        Play a story with one fault, as a finding names it
  --without A,B    Leave faults out of workloads: ${faultNames.join(', ')}
  --trace          Print each run's whole trace
  --digests        Print a hash of each run's trace

Exits with 0 if it finds nothing, with 1 if it finds something, and with 2 for invalid options.`;

export type Options = Readonly<Record<'sweep' | 'rehearse' | 'trace' | 'digests' | 'help', boolean>> & {
  readonly seed: number;
  readonly seeds: number;
  readonly seconds: number;
  readonly point: number | undefined;
  readonly scenarios: readonly Scenario[];
  readonly without: readonly string[];
};

/** Throws an error for the user. */
export function parseOptions(args: string[]): Options {
  const [text, flag] = [{ type: 'string' }, { type: 'boolean', default: false }] as const;
  const { values } = parseArgs({
    args,
    options: {
      seed: text,
      seeds: text,
      seconds: text,
      only: text,
      point: text,
      without: text,
      sweep: flag,
      rehearse: flag,
      trace: flag,
      digests: flag,
      help: flag,
    },
  });
  const number = (name: 'seed' | 'seeds' | 'seconds' | 'point', least: number): number | undefined => {
    const given = values[name];
    if (given === undefined) return undefined;
    if (/^\d{1,9}$/.test(given) && Number(given) >= least) return Number(given);
    throw new Error(`--${name} must be a whole number from ${least} to 999999999`);
  };
  const [seconds, point] = [number('seconds', 1), number('point', 0)];
  const all = values.sweep || values.rehearse || point !== undefined ? stories : [...stories, ...workloads];
  const scenarios = (values.only ?? '*').split(',').flatMap((wanted) => {
    const found = all.filter(({ name }) =>
      wanted.endsWith('*') ? name.startsWith(wanted.slice(0, -1)) : name === wanted,
    );
    if (found.length > 0) return found;
    throw new Error(`"${wanted}" is none of: ${all.map(({ name }) => name).join(', ')}`);
  });
  const without = values.without?.split(',') ?? [];
  for (const name of without) if (!faultNames.includes(name)) throw new Error(`there is no fault "${name}"`);
  const seeds = number('seeds', 1) ?? (seconds === undefined ? 1 : Infinity);
  return {
    ...values,
    seed: number('seed', 0) ?? 1,
    seeds,
    seconds: seconds ?? Infinity,
    point,
    scenarios,
    without,
  };
}
