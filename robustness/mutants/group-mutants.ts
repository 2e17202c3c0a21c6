import { forwardOnlyCommits } from './forwarding-mutants.js';
import type { Mutant } from './mutant.js';

const faults = ['restart', 'kill'] as const;

/** Servers with bugs in groups. */
export const groupMutants: readonly Mutant[] = [
  {
    name: 'deliver-after-removal',
    does: 'goes on delivering to somebody who was taken out of a group',
    breaks: ['G11'],
    faults,
    edits: [
      {
        file: 'chat/delivery/feed.js',
        find: 'else if (this.leave(conversationId, listener, revision)) {',
        replace: 'else if (false) {',
      },
      {
        file: 'chat/delivery/feed.js',
        find: 'if (!entry || entry.joined)',
        replace: 'if (entry || !entry)',
      },
    ],
  },
  {
    name: 'count-deleted-in-groups',
    does: "counts a group's deleted messages as unread",
    breaks: ['G12'],
    faults,
    edits: [
      {
        file: 'chat/commits/groups/group-commit-builder.js',
        find: 'withoutSenders(senders, [i])',
        replace: 'senders',
      },
    ],
  },
  {
    name: 'removal-without-head',
    does: 'changes members without a sign of it in the head, so that other nodes go on with those that they know',
    breaks: ['G11', 'G6', 'G1'],
    faults,
    edits: [
      forwardOnlyCommits,
      {
        file: 'chat/commits/groups/group-commit-builder.js',
        find: '{ ...head, changes: head.changes + 1, ...change }',
        replace: '{ ...head, ...change }',
      },
    ],
  },
  {
    name: 'newcomer-reads-before',
    does: 'shows newcomers what was said before they came',
    breaks: ['G11'],
    faults,
    edits: [
      {
        file: 'chat/commits/groups/group-roster.js',
        find: 'const readable = openedAt(union(union(earlier, draft.group.newcomers), granted), since);',
        replace: 'const readable = [1];',
      },
    ],
  },
  {
    name: 'number-given-twice',
    does: 'gives newcomers of a group the number that somebody has',
    breaks: ['G1', 'G11', 'G6', 'G3'],
    faults,
    edits: [
      {
        file: 'chat/commits/groups/group-commit-builder.js',
        find: 'this.changeHead({ lastNumber: number });',
        replace: 'this.changeHead(this.before ? {} : { lastNumber: number });',
      },
    ],
  },
];
