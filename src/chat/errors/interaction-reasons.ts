/** Reasons for refusals that concern buttons, ephemeral replies and commands. See `reasons` in chat-error.ts. */
export const interactionReasons = {
  BOTS_ONLY: ['PERMISSION_DENIED', 'Only bots can do this. Use a bot token.'],
  BUTTONS_INVALID: [
    'INVALID_ARGUMENT',
    'A message can have up to 25 buttons, with a total size of up to 8 KiB. Each button needs a unique ID and a label. A label must be one line of up to 75 characters. URLs must use HTTP or HTTPS.',
  ],
} as const;
