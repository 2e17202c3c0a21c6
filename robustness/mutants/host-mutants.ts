import type { Mutant } from './mutant.js';

/** Servers that rely on their own machine where they need a majority. */
export const hostMutants: readonly Mutant[] = [
  {
    name: 'count-own-copy-twice',
    does: 'counts its own copy of a file twice towards the majority',
    breaks: ['G1'],
    faults: ['slow', 'cut', 'kill'],
    needsHosts: true,
    edits: [
      {
        file: 'node/blobs/replicated-blobs.js',
        find: '? [self] : []',
        replace: "? [self, 'localhost'] : []",
      },
    ],
  },
  {
    name: 'trust-own-clock',
    does: "goes by its machine's clock, whatever the other nodes say",
    breaks: ['G13'],
    faults: ['clock', 'clock-start'],
    needsHosts: true,
    edits: [
      {
        file: 'node/clock/service-clock.js',
        find: 'const offset = wall - time;',
        replace: "const offset = 0; return { state: 'confirmed', time: wall, offset };",
      },
    ],
  },
];
