// @ts-check
// `npm run mutants`. Arguments are those of simulation/mutants/main.ts (docs/development/simulation.md).
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { install, root, setUpSuite } from './setup.js';

const folder = join('simulation', 'mutants');
install();
setUpSuite(folder, 'simulation', 'robustness', join('test', 'testkit'));
process.chdir(root);
await import(pathToFileURL(join(root, '.setup', folder, 'js', folder, 'main.js')).href);
