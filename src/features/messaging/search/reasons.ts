import { defineReasons } from '../../../chat/errors/chat-error.js';

export const searchReasons = defineReasons({
  QUERY_MISSING: ['INVALID_ARGUMENT', 'Enter a word to search for, or a filter such as from:ben.'],
  QUERY_TOO_LONG: ['INVALID_ARGUMENT', 'This search is too long. Use 1,000 characters or fewer.'],
  QUERY_OR_INVALID: [
    'INVALID_ARGUMENT',
    'OR only works between two words or two filters of the same type. It doesn\'t work with dates or excluded terms. To search for the word "OR", put it in quotes.',
  ],
  SEARCH_UNAVAILABLE: [
    'UNAVAILABLE',
    "Search isn't available on this server right now. Try again later, or use another server.",
  ],
});
