// @ts-check
// The parts of the test harness that a recording uses, with their types.
import { importSource } from '../docs/source.js';

/** @type {(name: string) => Promise<unknown>} */
const load = (name) => importSource(`harness/${name}.ts`);

export const { launchChromium } = /** @type {typeof import('../../harness/chromium.js')} */ (
  await load('chromium')
);
export const { eventually } = /** @type {typeof import('../../harness/deadline.js')} */ (
  await load('deadline')
);
export const { Server } = /** @type {typeof import('../../harness/server.js')} */ (await load('server'));
