// `npm test`, and with --unit, --system or --long the other tiers (CONTRIBUTING.md). Sets up what the tests need, and no
// more. Leading arguments choose files by a part of their path; options, and all that follows them, go to the test runner.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { isAbsolute, join, normalize, relative } from 'node:path';
import { compile, fail, install, root } from './setup.js';
import { needsOf } from './tests/needs.js';
import { isInTier, stagesOf, testFiles } from './tests/tiers.js';
import { provideTools } from './tests/tools.js';

/** Resolves to the exit status. */
async function start(args, env = {}) {
  const child = spawn(process.execPath, args, {
    cwd: root,
    stdio: 'inherit',
    env: { ...process.env, ...env },
  });
  process.once('exit', () => child.kill());
  const [status] = await once(child, 'exit');
  return status ?? 1;
}

const tier = ['unit', 'system', 'long'].find((name) => process.argv.includes(`--${name}`)) ?? 'default';
if (tier === 'long') process.env.HOLDFAST_LONG_TESTS = '1';
const args = process.argv.slice(2).filter((word) => word !== `--${tier}`);
const firstOption = args.findIndex((word) => word.startsWith('-'));
const options = firstOption < 0 ? [] : args.splice(firstOption);
const filters = args.map((word) => (isAbsolute(word) ? relative(root, word) : normalize(word)));

/** @param {string} file */
function isChosen(file) {
  if (filters.length === 0) return isInTier(tier, file);
  if (!filters.some((part) => file.includes(part))) return false;
  // `npm test` runs files of any tier, but long ones only by their whole path.
  return tier === 'default' ? !file.startsWith('test/long/') || filters.includes(file) : isInTier(tier, file);
}

const files = testFiles().filter(isChosen);
const unknown = filters.find((part) => !files.some((file) => file.includes(part)));
if (unknown !== undefined) fail(`no test file of this command has "${unknown}" in its path`);

// Whoever ends this program also ends what it has started.
for (const signal of ['SIGTERM', 'SIGHUP']) process.once(signal, () => process.exit(1));

const needs = [...new Set(files.flatMap(needsOf))];
install();
if (needs.length > 0) compile();
// Beside the fetching, which waits much.
const checks = tier === 'default' && filters.length === 0 ? start([join('scripts', 'check.js')]) : 0;
const missing = await provideTools(needs.filter((need) => need !== 'build'));
const usersOf = ({ name }) => files.filter((file) => needsOf(file).includes(name));
const skipped = new Set(missing.flatMap(usersOf));

const failures = (await checks) === 0 ? [] : ['the checks'];
const stages = stagesOf(files.filter((file) => !skipped.has(file)));
const failureList = join(root, '.setup', `failures-${process.pid}`);
process.once('exit', () => rmSync(failureList, { force: true }));
for (const [i, stage] of stages.entries()) {
  const env = {
    HOLDFAST_TEST_STAGE: JSON.stringify(tier === 'long' ? { ...stage, workers: 1 } : stage),
    HOLDFAST_TEST_FAILURES: failureList,
  };
  const status = await start([join('node_modules', 'vitest', 'vitest.mjs'), 'run', ...options], env);
  if (status !== 0) failures.push(`run ${i + 1} of ${stages.length}`);
}

for (const tool of missing) {
  const lines = [
    `SKIPPED without ${tool.name}: ${tool.reason}`,
    ...usersOf(tool),
    `To get it: ${tool.install}`,
  ];
  process.stderr.write(`${lines.join('\n  ')}\n`);
}
if (existsSync(failureList)) process.stderr.write(readFileSync(failureList));
if (skipped.size > 0 && process.env.HOLDFAST_NO_SKIPS) failures.push('skipped tests (HOLDFAST_NO_SKIPS)');
if (failures.length > 0) fail(`failed, as is told above: ${failures.join(', ')}`);
