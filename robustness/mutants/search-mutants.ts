import type { Edit, Mutant } from './mutant.js';

const faults = ['restart', 'kill'] as const;

/** The index never learns of edits and deletions. */
const forgetChanges: Edit = {
  file: 'features/messaging/search/index-source.js',
  find: 'if (part.changes >= head.deletions)',
  replace: 'if (part.changes < head.deletions) return { seqs: [], next: head.deletions }; else',
};

/** Servers that search in what was, instead of what is. */
export const searchMutants: readonly Mutant[] = [
  {
    name: 'search-forgets-changes',
    does: 'leaves edits out of the search index',
    breaks: ['G6'],
    faults,
    edits: [forgetChanges],
  },
  {
    name: 'search-trusts-index',
    does: 'shows what the search index suggests without comparing it with the messages',
    breaks: ['G6', 'G8'],
    faults,
    edits: [
      forgetChanges,
      {
        file: 'features/messaging/search/search-store.js',
        find: 'return record && text.matches(searchedTexts(record));',
        replace: 'return record;',
      },
      {
        file: 'features/messaging/search/search-store.js',
        find: 'return message && matches(message, wanted) ?',
        replace: 'return message ?',
      },
    ],
  },
];
