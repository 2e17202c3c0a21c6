// Which test files each command runs (CONTRIBUTING.md).
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { longFiles } from './long-files.js';
import { needsOf, root } from './needs.js';

/** @typedef {'unit' | 'default' | 'system' | 'long'} Tier */

/** One journey in a browser, and five nodes that lose two. */
const samples = ['test/browser/newcomers.test.ts', 'test/cluster-faults/files.test.ts'];
/** Three browsers that encode video need all cores. Beside other tests, a page can stall for a minute. */
const videoCalls = 'test/browser/calls.test.ts';
/** Its commands take many round trips between five delayed hosts. Beside other clusters, they miss their deadlines. */
const pagesOnHosts = 'test/hosts/on-call.test.ts';
/** Beside other clusters, Raft can replace a leader before the nodes do: its etcd stalls, or they are too loaded to judge it. */
const partialFailures = 'test/hosts/partial-failures.test.ts';
/** What the other tests of `npm test` may need. */
const basics = ['build', 'strace', 'script'];
/**
 * System tests whatever they need: they start many programs, sit out real timeouts, overload a server, interrupt it at every
 * step, or go through all methods or all data.
 */
const lengthy = [
  ...['cli', 'fuzz', 'releases', 'round-trips', 'scheduled-backups', 'terminal', 'backup-and-export'].map(
    (name) => `test/${name}/`,
  ),
  'simulation/seeds.test.ts',
];
/** Folders that `npm test` leaves to `test:system`. Their files that need no build or tool also run in `test:unit`. */
const systemFolders = /^test\/(browser|domain|exchange|integration|etcd-store|backup-repository)\//;

/** @returns {string[]} All test files, from the project's root. */
export function testFiles() {
  return ['src', 'web/src', 'test', 'harness', 'robustness', 'simulation', 'bench']
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) =>
        join(folder, name),
      ),
    )
    .filter((path) => path.endsWith('.test.ts'))
    .sort();
}

/**
 * The smallest tier that has the file.
 * @param {string} file
 * @returns {Tier}
 */
export function tierOf(file) {
  if (file.startsWith('test/long/') || longFiles.includes(file)) return 'long';
  if (samples.includes(file)) return 'default';
  if (lengthy.some((prefix) => file.startsWith(prefix))) return 'system';
  const needs = needsOf(file);
  if (needs.some((need) => !basics.includes(need))) return 'system';
  if (needs.length === 0) return 'unit';
  return systemFolders.test(file) ? 'system' : 'default';
}

/**
 * @param {Tier} tier
 * @param {string} file
 * @returns {boolean}
 */
export function isInTier(tier, file) {
  const own = tierOf(file);
  if (own === tier) return true;
  // The long run also has the tests of `itLong`, and repeats what is random, more often and with new seeds.
  if (tier === 'long')
    return /\/(how-often|storms)\.js'|from 'fast-check'/.test(readFileSync(join(root, file), 'utf8'));
  return own === 'unit' && tier === (systemFolders.test(file) ? 'system' : 'default');
}

/**
 * Divides files into runs that follow each other, so that no browser takes the cores from another test's cluster.
 * @param {readonly string[]} files
 * @returns {{ files: string[], workers: number }[]}
 */
export function stagesOf(files) {
  const needs = (/** @type {string} */ file, /** @type {string} */ tool) => needsOf(file).includes(tool);
  const alone = files.filter(
    (file) =>
      file.startsWith('test/long/') ||
      [videoCalls, pagesOnHosts, partialFailures].includes(file) ||
      (needs(file, 'chromium') && needs(file, 'etcd')),
  );
  const hasBrowser = (/** @type {string} */ file) => needs(file, 'chromium') || needs(file, 'webkit');
  const together = files.filter((file) => !alone.includes(file));
  // More workers than there are cores: many files wait for programs that they have started.
  return [
    { files: together.filter((file) => !hasBrowser(file)), workers: 3 },
    { files: together.filter(hasBrowser), workers: 3 },
    { files: alone, workers: 1 },
  ].filter((stage) => stage.files.length > 0);
}
