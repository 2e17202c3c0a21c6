// @ts-check
// `npm run mutants`. Arguments are those of simulation/mutants/main.ts (docs/development/simulation.md).
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { install, root, setUpSuite } from './setup.js';

// Otherwise Node.js 20 spends more time on optimizing functions than that saves.
if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=2000000');
const folder = join('simulation', 'mutants');
install();
setUpSuite(folder, 'simulation', 'robustness', join('test', 'testkit'));
process.chdir(root);
await import(pathToFileURL(join(root, '.setup', folder, 'js', folder, 'main.js')).href);
