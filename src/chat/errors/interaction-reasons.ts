/** Reasons for refusals that concern buttons, ephemeral replies and commands. See `reasons` in chat-error.ts. */
export const interactionReasons = {
  BOTS_ONLY: ['PERMISSION_DENIED', 'Only bots can do this. Use a bot token.'],
  BUTTONS_INVALID: [
    'INVALID_ARGUMENT',
    'A message can have up to 25 buttons, totaling 8 KiB. Each needs a unique ID and a one-line label of up to 75 characters, and any URL must use HTTP or HTTPS.',
  ],
} as const;
