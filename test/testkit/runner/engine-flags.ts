import { join } from 'node:path';

/**
 * Options of Node.js that save processor time in tests. Node.js 20 spends a sixth of that time optimizing functions, most of
 * which a test soon stops calling, so here it waits until a function is much hotter. Later versions don't have this option.
 * `npm run test:long` leaves the engine as it is in production.
 */
export const engineFlags =
  process.versions.node.startsWith('20.') && process.env.HOLDFAST_LONG_TESTS === undefined
    ? ['--interrupt-budget=1000000']
    : [];

/**
 * `engineFlags` for the compiled program, which then also starts from cached code. V8 rejects code that was cached under other
 * options, so this includes `--heap-growing-percent`, which a server would set while it starts.
 */
export const cachedCodeFlags =
  engineFlags.length === 0
    ? []
    : [
        ...engineFlags,
        '--heap-growing-percent=60',
        '--require',
        join(import.meta.dirname, 'cached-code.cjs'),
      ];
