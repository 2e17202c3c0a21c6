// `npm run mutants` (docs/development/simulation.md#measuring-the-tests).
import { rmSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { setFlagsFromString } from 'node:v8';
import { errorMessage } from '../../src/platform/text/error-message.js';
import { engineFlags } from '../../test/testkit/runner/engine-flags.js';
import { cacheFolder } from './cache.js';
import { catchInTests, recordTests } from './domain-tests.js';
import { findSites, instrument, sampleOf, type Site } from './sites.js';

const usage = `Usage: npm run mutants -- [options]

  --sample N       Try a sample of so many sites. Default: all
  --seed N         The seed of the sample. Default: 1
  --site A,B       Only the sites whose name or path:line ends like this, such as keyword-store#1
  --tests A,B      Only the domain tests whose path contains one of these texts
  --no-stories     Only domain tests
  --list           Print the sites, and run nothing
  --record         Discard the cached recordings first

Exits with 0 if at least four in five mutants are caught, with 1 otherwise, and with 2 for invalid options.`;

type Options = Readonly<Record<'no-stories' | 'list' | 'record' | 'help', boolean>> & {
  readonly chosen: readonly Site[];
  readonly tests?: string;
};

const print = (line: string): void => void process.stdout.write(`${line}\n`);
const placeOf = ({ file, line }: Site): string => `src/${file}:${line}`;
const sites = findSites('.');

function parseOptions(): Options {
  const [text, flag] = [{ type: 'string' }, { type: 'boolean', default: false }] as const;
  const { values } = parseArgs({
    options: {
      sample: text,
      seed: text,
      site: text,
      tests: text,
      'no-stories': flag,
      list: flag,
      record: flag,
      help: flag,
    },
  });
  const number = (name: 'sample' | 'seed', fallback: number): number => {
    if (/^[1-9]\d{0,8}$/.test(values[name] ?? '1')) return Number(values[name] ?? fallback);
    throw new Error(`--${name} must be a whole number from 1 to 999999999`);
  };
  const named = values.site?.split(',').flatMap((end) => {
    const found = sites.filter((site) => site.name.endsWith(end) || placeOf(site).endsWith(end));
    if (found.length > 0) return found;
    throw new Error(`there is no site "${end}". --list prints the sites.`);
  });
  return { ...values, chosen: sampleOf(named ?? sites, number('seed', 1), number('sample', Infinity)) };
}

/** Returns how many mutants are caught. */
async function measure({ chosen, tests = '', record, 'no-stories': noStories }: Options): Promise<number> {
  if (record) rmSync(cacheFolder, { recursive: true, force: true });
  instrument(sites);
  const runs = recordTests(tests.split(','), print);
  const byTests = catchInTests(
    chosen.map(({ name }) => name),
    runs,
  );
  // The simulator must load the program after it has been instrumented.
  const simulator = noStories ? undefined : await import('./story-runs.js');
  const pauses = (await simulator?.recordStories()) ?? [];
  let count = 0;
  for (const site of chosen) {
    const { name } = site;
    const caught = byTests.get(name) ?? (await simulator?.catchInStories(name, pauses));
    const tally = (kind: 'reached' | 'decisive'): number =>
      runs.filter((run) => run[kind]?.includes(name)).length;
    const details =
      caught ?? `Tests that reach it: ${tally('reached')}. Tests in which it decides: ${tally('decisive')}.`;
    print(
      `${caught ? 'caught  ' : 'SURVIVED'} ${name} (${placeOf(site)})\n${details.replaceAll(/^/gm, '    ')}`,
    );
    if (caught) count += 1;
  }
  return count;
}

for (const flag of engineFlags) setFlagsFromString(flag);
let options: Options;
try {
  options = parseOptions();
} catch (error) {
  process.stderr.write(`${errorMessage(error)}\n\n${usage}\n`);
  process.exit(2);
}
if (options.help) print(usage);
else if (options.list) for (const site of options.chosen) print(`${site.name} (${placeOf(site)})`);
else {
  const [count, { length }] = [await measure(options), options.chosen];
  print(`Caught ${count} of ${length} mutants. The source has ${sites.length} sites.`);
  process.exitCode = count * 5 >= length * 4 ? 0 : 1;
}
