// Which test files each command runs (CONTRIBUTING.md).
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { longFiles } from './long-files.js';
import { needsOf, root } from './needs.js';

/** @typedef {'unit' | 'default' | 'system' | 'long'} Tier */

/** One journey in a browser, and five nodes that lose two. */
const samples = ['test/browser/newcomers.test.ts', 'test/cluster-faults/files.test.ts'];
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
  if (tier === 'long') return /\/(how-often|storms)\.js'|from 'fast-check'/.test(sourceOf(file));
  return own === 'unit' && tier === (systemFolders.test(file) ? 'system' : 'default');
}

/**
 * A Raft member that waits for a core looks dead to the others, so all tests with etcd depend on timing. Any other file
 * that does says so in a comment.
 * @param {string} file
 */
function dependsOnTiming(file) {
  return needsOf(file).includes('etcd') || /^\/\/ Depends on timing: /m.test(sourceOf(file));
}

/**
 * Divides files into runs that follow each other. A test that depends on timing runs alone.
 * @param {readonly string[]} files
 * @returns {{ files: string[], workers: number }[]}
 */
export function stagesOf(files) {
  return [
    // More workers than there are cores: many files wait for programs that they have started.
    { files: files.filter((file) => !dependsOnTiming(file)), workers: 3 },
    { files: files.filter(dependsOnTiming), workers: 1 },
  ].filter((stage) => stage.files.length > 0);
}

/** @param {string} file */
function sourceOf(file) {
  return readFileSync(join(root, file), 'utf8');
}
