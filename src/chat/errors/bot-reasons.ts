/** Reasons for refusals that concern bots. See `reasons` in chat-error.ts. */
export const botReasons = {
  BOT_NOT_A_PERSON: [
    'INVALID_ARGUMENT',
    'This is the name of a bot, not of a person: owners add and remove it in the list of bots.',
  ],
  BOT_CONTACT_DENIED: [
    'PERMISSION_DENIED',
    'A bot talks directly only with people who share a group with it, or who write first while it is available: use a group.',
  ],
  BOT_SCOPE_DENIED: [
    'PERMISSION_DENIED',
    "This bot's token does not permit that: ask an owner of its group for a token with another scope.",
  ],
  BOT_TOO_FAST: ['RESOURCE_EXHAUSTED', 'This token is sending too fast: wait a moment and try again.'],
} as const;
