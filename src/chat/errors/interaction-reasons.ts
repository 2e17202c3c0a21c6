/** Reasons for refusals that concern buttons, ephemeral replies and commands. See `reasons` in chat-error.ts. */
export const interactionReasons = {
  BOTS_ONLY: ['PERMISSION_DENIED', "Only bots can do this: use a bot's token."],
  BUTTONS_INVALID: [
    'INVALID_ARGUMENT',
    'A message can have 25 buttons of 8 KiB in all: give each a unique id, a label of one line and up to 75 characters, and no address but HTTP or HTTPS.',
  ],
} as const;
