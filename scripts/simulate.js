// @ts-check
// `npm run simulate`. Arguments are the simulator's (docs/development/simulation.md).
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { install, root, setUpSuite } from './setup.js';

// Otherwise Node.js 20 spends more time on optimizing functions than that saves.
if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=2000000');
install();
setUpSuite('simulation', 'robustness', join('test', 'testkit'));
await import(pathToFileURL(join(root, '.setup', 'simulation', 'js', 'simulation', 'main.js')).href);
