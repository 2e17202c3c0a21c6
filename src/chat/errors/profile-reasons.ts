/** Reasons for refusals that concern profiles. See `reasons` in chat-error.ts. */
export const profileReasons = {
  DISPLAY_NAME_TOO_LONG: ['INVALID_ARGUMENT', 'This display name is too long. Use 64 characters or fewer.'],
  DISPLAY_NAME_INVALID: [
    'INVALID_ARGUMENT',
    "A display name must be a single line that doesn't start with @ or #. Choose another name.",
  ],
  STATUS_TOO_LONG: ['INVALID_ARGUMENT', 'This status is too long. Use 100 characters or fewer.'],
  STATUS_INVALID: [
    'INVALID_ARGUMENT',
    "A status can't contain line breaks or control characters. Remove them and try again.",
  ],
  PROFILES_TOO_MANY: [
    'INVALID_ARGUMENT',
    'A request can include up to 200 account IDs. Split them across several requests.',
  ],
  SEARCH_TEXT_TOO_LONG: ['INVALID_ARGUMENT', 'This search is too long. Use 128 characters or fewer.'],
} as const;
