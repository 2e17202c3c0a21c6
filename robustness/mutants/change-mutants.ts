import type { Mutant } from './mutant.js';

const faults = ['restart', 'kill'] as const;

/** Servers with bugs in edits, reactions and deletions. */
export const changeMutants: readonly Mutant[] = [
  {
    name: 'edit-overtakes',
    does: 'does an edit that is sent again once more, over those that came after it',
    breaks: ['G3', 'G6'],
    faults,
    edits: [
      {
        file: 'chat/commits/messages/log-commit-builder.js',
        find: 'const done = edits.find((one) => isSameEdit(one, mark));',
        replace: 'const done = undefined;',
      },
    ],
  },
  {
    name: 'reaction-counts-twice',
    does: 'counts a reaction again that somebody repeats',
    breaks: ['G3'],
    faults,
    edits: [
      {
        file: 'chat/commits/messages/reaction-change.js',
        find: 'if ((before === undefined) !== remove) {',
        replace: 'if (!remove || before !== undefined) {',
      },
    ],
  },
  {
    name: 'edit-undoes-deletion',
    does: 'takes edits of deleted messages',
    breaks: ['G8'],
    faults,
    edits: [
      {
        file: 'chat/commits/messages/log-commit-builder.js',
        find: 'if (text === null) {',
        replace: "if (text === null && operation.type !== 'edit') {",
      },
    ],
  },
];
