import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { JsonTestResults } from 'vitest/reporters';
import { readCached, writeCached } from './cache.js';
import { copy } from './sites.js';

/** A test, and the site that is removed while it runs. */
export type Plan = { readonly file: string; readonly name: string; readonly removed?: string };

/** `duration`: in milliseconds. `reached`, `decisive`: see `Probe`. */
export type TestRun = Plan & {
  readonly duration: number;
  readonly failure: string | undefined;
  readonly reached?: readonly string[];
  readonly decisive?: readonly string[];
};

const folder = 'test/domain';
/** An interrupted recording loses only the current batch. */
const filesPerBatch = 20;
/** For each site, of race tests and of others. A busy site is decisive in hundreds of tests. */
const maxTests = 6;
/** These failures show no wrong result. The test runner reports its own timeout as STACK_TRACE_ERROR. */
const inconclusive = /timed out|in time|waited in vain|before its rival|committed nothing|STACK_TRACE_ERROR/i;

/** Runs the files that are new or have changed. `parts`: a path must contain one. */
export function recordTests(parts: readonly string[], print: (line: string) => void): TestRun[] {
  const keyOf = (file: string): string => file + readFileSync(file, 'utf8');
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => join(folder, name))
    .filter((file) => file.endsWith('.test.ts') && parts.some((part) => file.includes(part)));
  const missing = files.filter((file) => readCached(keyOf(file)) === undefined);
  while (missing.length > 0) {
    print(`Recording domain tests. Files left: ${missing.length}`);
    const keys = new Map(missing.splice(0, filesPerBatch).map((file) => [file, keyOf(file)]));
    const runs = runTests([...keys.keys()], []);
    for (const [file, key] of keys) {
      const own = runs.filter((run) => run.file === file);
      if (own.length === 0) print(`No test of ${file} has run.`);
      for (const { name, failure } of own) if (failure) print(`Fails without a mutant: ${file}: ${name}`);
      writeCached(key, own);
    }
  }
  return files.flatMap((file) => (readCached(keyOf(file)) ?? []) as TestRun[]);
}

/**
 * By site, a test that fails without the site's checks, and passes with them. Starting the runner costs more than most
 * tests, so each round tries the next test of every site that is left.
 */
export function catchInTests(sites: readonly string[], recorded: readonly TestRun[]): Map<string, string> {
  // A test in which few sites decide was written for their race.
  const cost = ({ duration, decisive = [] }: TestRun): number => duration * decisive.length;
  const passing = recorded.filter(({ failure }) => failure === undefined).sort((a, b) => cost(a) - cost(b));
  const isRace = ({ file }: TestRun): boolean => file.startsWith(`${folder}/races/`);
  const kinds = [passing.filter(isRace), passing.filter((test) => !isRace(test))];
  const queues = new Map(
    sites.map((site) => [
      site,
      kinds.flatMap((tests) => tests.filter(({ decisive }) => decisive?.includes(site)).slice(0, maxTests)),
    ]),
  );
  const caught = new Map<string, string>();
  for (let round = nextRound(queues); round.length > 0; round = nextRound(queues)) {
    const failed = rerun(round).filter(({ failure }) => failure && !inconclusive.test(failure));
    const controls = rerun(failed.map(({ file, name }) => ({ file, name })));
    for (const { file, name, failure, removed = '' } of failed) {
      if (!controls.some((one) => one.file === file && one.name === name && !one.failure)) continue;
      if (queues.delete(removed)) caught.set(removed, `${file}: ${name}\n${failure}`);
    }
  }
  return caught;
}

/** Takes at most one test from each queue. Tests that may share state don't get different mutants. */
function nextRound(queues: ReadonlyMap<string, TestRun[]>): Plan[] {
  const slotOf = ({ file, name }: TestRun): string =>
    /\b(shared|beforeAll)\(/.test(readFileSync(file, 'utf8')) ? file : file + name;
  const round = new Map<string, Plan>();
  for (const [removed, queue] of queues) {
    const at = queue.findIndex((test) => !round.has(slotOf(test)));
    const [test] = at < 0 ? [] : queue.splice(at, 1);
    if (test) round.set(slotOf(test), { file: test.file, name: test.name, removed });
  }
  return [...round.values()];
}

function rerun(plans: readonly Plan[]): TestRun[] {
  if (plans.length === 0) return [];
  const names = plans.map(({ name }) => name.replaceAll(/[^\w ]/g, '.'));
  return runTests([...new Set(plans.map(({ file }) => file))], ['-t', `^(${names.join('|')})$`], plans);
}

function runTests(
  files: readonly string[],
  flags: readonly string[],
  plans: readonly Plan[] = [],
): TestRun[] {
  const report = join(copy, `report-${process.pid}.json`);
  const { stderr } = spawnSync(
    process.execPath,
    ['node_modules/vitest/vitest.mjs', 'run', '--reporter=json', `--outputFile=${report}`, ...flags],
    {
      encoding: 'utf8',
      stdio: ['ignore', 'ignore', 'pipe'],
      maxBuffer: Infinity,
      env: {
        ...process.env,
        HOLDFAST_TEST_STAGE: JSON.stringify({ files, workers: 1 }),
        HOLDFAST_TEST_SHORT: '1',
        HOLDFAST_TEST_PROBED: copy,
        HOLDFAST_TEST_MUTANTS: JSON.stringify(plans),
      },
    },
  );
  if (!existsSync(report)) throw new Error(`the test runner has written no report:\n${stderr}`);
  const { testResults } = JSON.parse(readFileSync(report, 'utf8')) as JsonTestResults;
  rmSync(report);
  return testResults.flatMap(({ name: path, assertionResults }) =>
    assertionResults
      .filter(({ status }) => status === 'passed' || status === 'failed')
      .map(({ fullName, duration, failureMessages, meta }) => ({
        file: relative('.', path),
        name: fullName,
        duration: duration ?? 0,
        failure: failureMessages?.[0]?.split('\n')[0],
        ...meta,
      })),
  );
}
