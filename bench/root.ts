import { fileURLToPath } from 'node:url';

/** The clone's folder. The benchmark runs from `.setup/bench/js/bench`, and its tests from the source. */
export const root = fileURLToPath(
  new URL(import.meta.url.endsWith('.ts') ? '../' : '../../../../', import.meta.url),
);
