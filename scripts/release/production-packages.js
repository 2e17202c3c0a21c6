// @ts-check
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { root } from '../setup.js';

/** The folders of all packages that the program needs when it runs. */
export function productionPackages() {
  return execFileSync('npm', ['ls', '--omit=dev', '--all', '--parseable'], { cwd: root, encoding: 'utf8' })
    .split('\n')
    .map((path) => path.trim())
    .filter((path) => path.includes('node_modules') && existsSync(path));
}
