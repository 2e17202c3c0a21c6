// @ts-check
// Which test files `npm test -- --changed` runs. Imports say little about a test that starts a whole server, because it loads
// everything or, as a process, nothing. Such tests are chosen by their subject.
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { modulesOf, needsOf, root } from './needs.js';
import { isInTier, tierOf } from './tiers.js';

const product = /^(src|web\/src)\//;
/** What every test depends on without importing it. */
const foundation =
  /^(package(-lock)?\.json|vitest\.config\.ts|tsconfig[^/]*\.json|bin\/|test\/testkit\/runner\/(cached?|compiled|end|file|property)-)/;

/**
 * The tests of a part as a whole. They all run if none of them is named after the changed file's subject.
 * @type {readonly (readonly [part: RegExp, tests: string])[]}
 */
const areas = [
  [/^web\//, 'test/browser/'],
  [/^src\/terminal\//, 'test/terminal/'],
  [/^src\/(cli|client-node)\//, 'test/cli/'],
  [/^src\/cluster\//, 'test/etcd-supervisor/'],
  [/^src\/storage\/etcd/, 'test/etcd-store/'],
  [/^src\/storage\/lmdb\//, 'test/integration/durability'],
  [
    /^src\/(adapters|chat|client|library|model|platform|server|storage|wire)\/|^examples\//,
    'test/integration/',
  ],
  [/^src\/data\//, 'test/backup-and-export/'],
  [/^robustness\//, 'test/cluster-faults/suite'],
  [/^simulation\//, 'simulation/'],
  [/^locales\//, 'test/locales/'],
  [/^proto\//, 'test/releases/'],
  [/^(docs|ops|proto|scripts\/manual)\/|\.md$/, 'test/docs/'],
];

/**
 * The files that differ from those of a commit, and the new ones. Throws an error with git's message.
 * @param {string} commit
 * @param {string} [folder] Of the repository.
 * @returns {string[]}
 */
export function changedFiles(commit, folder = root) {
  const commands = [
    ['diff', '-z', '--name-only', '--no-renames', commit, '--'],
    ['ls-files', '-z', '--others', '--exclude-standard'],
  ];
  return commands.flatMap((words) => {
    const { status, stdout, stderr, error } = spawnSync('git', words, { cwd: folder, encoding: 'utf8' });
    if (status !== 0) throw new Error(`--changed needs git: ${error?.message ?? stderr.trim()}`);
    return stdout.split('\0').filter(Boolean);
  });
}

/**
 * The words of a path below its two upper folders, without their endings: "pasting" and "use-paste" have one in common.
 * @param {string} path
 * @returns {string[]}
 */
function subjectsOf(path) {
  const words = path.split('/').slice(2).join('-').replace(/\..*/, '').split('-');
  return words.filter((word) => word.length > 3).map((word) => word.replace(/(ing|er|ed|e)?s?$/, ''));
}

/**
 * @param {string} changed
 * @param {readonly string[]} tests
 * @returns {string[]}
 */
function concernedBy(changed, tests) {
  if (changed.endsWith('.test.ts')) return tests.filter((test) => test === changed);
  if (foundation.test(changed)) return tests.filter((test) => isInTier('default', test));
  const isProduct = product.test(changed);
  const subjects = isProduct ? subjectsOf(changed) : [];
  // A wrong guess among the files of test/long/ costs minutes, so only the first word of their names counts.
  const wordsOf = (/** @type {string} */ test) =>
    subjectsOf(test).slice(0, test.startsWith('test/long/') ? 1 : undefined);
  const named = tests
    .filter((test) => test.startsWith('test/') && wordsOf(test).some((word) => subjects.includes(word)))
    .filter((test) => !changed.startsWith('web/') || needsOf(test).includes('chromium'));
  const stem = changed.replace(/\.tsx?$/, '.');
  const followsImports = (/** @type {string} */ test) =>
    isProduct ? !test.startsWith('test/') || tierOf(test) === 'unit' : !test.startsWith('test/long/');
  const users = tests.filter(
    (test) =>
      readFileSync(join(root, test), 'utf8').includes(stem) ||
      (modulesOf(test).has(changed) && followsImports(test)),
  );
  const wholeAreas = areas
    .filter(([part, prefix]) => part.test(changed) && !named.some((test) => test.startsWith(prefix)))
    .flatMap(([, prefix]) => tests.filter((test) => test.startsWith(prefix)));
  return [...named, ...users, ...wholeAreas];
}

/**
 * @param {readonly string[]} changed
 * @param {readonly string[]} tests
 * @returns {string[]} Those of `tests` that concern one of the changed files.
 */
export function testsFor(changed, tests) {
  const concerned = new Set(changed.flatMap((file) => concernedBy(file, tests)));
  return tests.filter((test) => concerned.has(test));
}
