import { defineReasons } from '../../chat/errors/chat-error.js';

export const searchReasons = defineReasons({
  QUERY_MISSING: ['INVALID_ARGUMENT', 'Say what to search for: a word, or a filter such as from:ben.'],
  QUERY_TOO_LONG: ['INVALID_ARGUMENT', 'A search has at most 1,000 characters: use fewer words.'],
  QUERY_OR_INVALID: [
    'INVALID_ARGUMENT',
    'OR joins words, or filters of one kind, but no days and nothing with a dash. To find the word, write "OR".',
  ],
  SEARCH_UNAVAILABLE: [
    'UNAVAILABLE',
    'This server cannot search messages now. Try again later, or through another server.',
  ],
});
