/** Reasons for refusals that concern bots. See `reasons` in chat-error.ts. */
export const botReasons = {
  BOT_NOT_A_PERSON: [
    'INVALID_ARGUMENT',
    "This name belongs to a bot, not a person. Channel owners can add or remove it in the channel's list of bots.",
  ],
  BOT_CONTACT_DENIED: [
    'PERMISSION_DENIED',
    "A bot can only exchange direct messages with people who share a channel with it, or who message it first if it's available to everyone. Use a channel instead.",
  ],
  BOT_SCOPE_DENIED: [
    'PERMISSION_DENIED',
    "This bot token doesn't have permission to do that. Ask an owner of the bot's channel for a token with a different scope.",
  ],
  BOT_TOO_FAST: ['RESOURCE_EXHAUSTED', 'This token is sending too quickly. Wait a moment and try again.'],
} as const;
