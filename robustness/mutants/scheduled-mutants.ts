import type { Mutant } from './mutant.js';

/** Servers that send scheduled messages wrongly. */
export const scheduledMutants: readonly Mutant[] = [
  {
    name: 'scheduled-keeps-text',
    does: 'acknowledges the new text of a scheduled message, and sends the old one',
    breaks: ['G6'],
    faults: ['restart', 'kill'],
    edits: [
      {
        file: 'features/messaging/scheduled-messages/scheduled-store.js',
        find: '...before, text,',
        replace: '...before,',
      },
    ],
  },
];
