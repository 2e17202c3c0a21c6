import type { Mutant } from './mutant.js';

/** Servers that trust their disks. */
export const repairMutants: readonly Mutant[] = [
  {
    name: 'skip-damage-check',
    does: 'starts etcd without checking its files',
    // An overloaded machine can cause a finding of G15 too, so only lost data counts.
    breaks: ['G1'],
    faults: ['stale-majority'],
    edits: [{ file: 'node/repair/self-repair.js', find: 'await this.findDamage(own)', replace: 'undefined' }],
  },
];
