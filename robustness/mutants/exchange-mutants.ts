import type { Mutant } from './mutant.js';

/** Servers with bugs that only calls over an exchange can reveal. */
export const exchangeMutants: readonly Mutant[] = [
  {
    name: 'shuffle-frames',
    does: 'starts the calls of an exchange in another order than they arrive',
    breaks: ['G4'],
    faults: ['slow'],
    edits: [
      {
        file: 'transport/exchange/exchange-call.js',
        find: 'void this.run(context, body);',
        replace: 'setTimeout(() => this.run(context, body), 5 * Math.random());',
      },
    ],
  },
];
