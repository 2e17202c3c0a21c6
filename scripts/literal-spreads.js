// @ts-check
// Rejects the spread of an object literal. It only saves lines, and hides unknown and repeated keys from the type checker.
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { olderScripts } from './older-scripts.js';

const folders = ['bench', 'examples', 'harness', 'robustness', 'scripts', 'simulation', 'src', 'test', 'web'];

/**
 * @param {string} root
 * @returns {string[]}
 */
export function spreadErrors(root) {
  return folders
    .flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) =>
        join(folder, name),
      ),
    )
    .filter((path) => /\.tsx?$|^scripts\/.*\.js$/.test(path) && !olderScripts.includes(path))
    .flatMap((path) => spreadErrorsIn(path, readFileSync(join(root, path), 'utf8')));
}

/**
 * @param {string} path
 * @param {string} source
 * @returns {string[]}
 */
export function spreadErrorsIn(path, source) {
  return [...source.matchAll(/\.{3}\{/g)].map(({ index }) => {
    const line = source.slice(0, index).split('\n').length;
    return `${path}:${line} spreads an object literal. List its fields directly.`;
  });
}
