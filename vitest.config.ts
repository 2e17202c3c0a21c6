import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { testFiles } from './scripts/tests/tiers.js';
import { compiledSources } from './test/testkit/runner/compiled-sources.js';
import { engineFlags } from './test/testkit/runner/engine-flags.js';
import { FailureList } from './test/testkit/runner/failure-list.js';
import { FileOrder } from './test/testkit/runner/file-order.js';
import { FileTimes } from './test/testkit/runner/file-times.js';
import { NoSkips } from './test/testkit/runner/no-skips.js';

// scripts/test.js chooses the files. `npx vitest` takes all but those of test/long/.
const stage = process.env.HOLDFAST_TEST_STAGE;
const failureList = process.env.HOLDFAST_TEST_FAILURES;
const times = process.env.HOLDFAST_TEST_TIMES;
// `npm run mutants` runs tests against its own copy of the program.
const probed = process.env.HOLDFAST_TEST_PROBED;
const { files, workers } = stage
  ? (JSON.parse(stage) as { readonly files: string[]; readonly workers: number })
  : { files: testFiles().filter((file) => !file.startsWith('test/long/')), workers: 3 };

// What puts something in the place of a module, or comes before it is loaded, needs a process where nothing is loaded yet.
// Only there can a test wait for the imports of the source.
const using = (pattern: RegExp) => files.filter((file) => pattern.test(readFileSync(file, 'utf8')));
const alone = using(/\bvi\.(mock|hoisted|dynamicImportSettled)\(/);
// These would also count or stop the timers of an earlier file.
const timed = using(/\bvi\.getTimerCount\(|replaceBuiltin\(\s*timers/).filter(
  (file) => !alone.includes(file),
);
const common = {
  maxWorkers: workers,
  // Tests download only from mirrors of their own.
  env: { HOLDFAST_ETCD_MIRROR: 'off' },
  testTimeout: 240_000,
  hookTimeout: 240_000,
  // One process runs file after file: to load the sources anew for each takes longer than most tests.
  isolate: false,
  // Only what never comes is late: a busy machine is no mistake.
  expect: { poll: { timeout: 30_000, interval: 50 } },
  setupFiles: [
    'test/testkit/runner/end-scopes.ts',
    'test/testkit/runner/file-cost.ts',
    'test/testkit/runner/property-seed.ts',
    ...(probed ? [join(probed, 'simulation/mutants/test-setup.js')] : []),
  ],
  // The compiled program is run as it is. Node.js would refuse a library's JSON, because imports lose their attributes here.
  server: { deps: { external: [/\/(dist|mutants\/js)\/(?!.*\.json$|.*test-setup)/] } },
};
// Most of what a test allocates dies young, and a larger nursery collects it less often.
const execArgv = ['--min-semi-space-size=64', '--max-semi-space-size=64', ...engineFlags];
// Only scripts/test.js knows that dist/ is current.
const compiled = probed ? join(probed, 'src') : process.env.HOLDFAST_TEST_COMPILED && 'dist';
const plugins = compiled ? [compiledSources(import.meta.dirname, compiled)] : [];
const projects = [
  {
    plugins,
    test: { ...common, name: 'shared process', include: files, exclude: [...alone, ...timed], execArgv },
  },
  { plugins, test: { ...common, name: 'own timers', include: timed, isolate: true } },
  { test: { ...common, name: 'alone', include: alone, isolate: true } },
].filter(({ test }) => test.include.length > 0);

export default defineConfig({
  test: {
    globalSetup: process.env.HOLDFAST_TEST_COMPILED ? ['test/testkit/runner/cache-code.ts'] : [],
    sequence: { sequencer: FileOrder },
    // What was translated for one run is there for the next.
    experimental: { fsModuleCache: true },
    reporters: [
      'default',
      ...(process.env.HOLDFAST_NO_SKIPS ? [new NoSkips()] : []),
      ...(times ? [new FileTimes(times)] : []),
      ...(failureList ? [new FailureList(failureList)] : []),
    ],
    projects,
  },
});
