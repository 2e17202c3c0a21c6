/** Reasons for refusals that concern buttons, ephemeral replies and commands. See `reasons` in chat-error.ts. */
export const interactionReasons = {
  BOTS_ONLY: ['PERMISSION_DENIED', "Only bots can do this: use a bot's token."],
  BUTTONS_INVALID: [
    'INVALID_ARGUMENT',
    'A message can have 25 buttons of 8 KiB in all: give each a unique id, a label of one line and up to 75 characters, and no address but HTTP or HTTPS.',
  ],
  BUTTON_NOT_FOUND: ['NOT_FOUND', 'This button or its bot is no longer there: look at the message again.'],
  PRESSES_TOO_MANY: [
    'FAILED_PRECONDITION',
    'The bot has not taken earlier presses yet: try again when it is running.',
  ],
  INTERACTION_ID_INVALID: [
    'INVALID_ARGUMENT',
    'The id of a press or a reply has 1 to 64 visible ASCII characters: choose another one.',
  ],
  EPHEMERAL_NOT_FOUND: [
    'NOT_FOUND',
    'This reply was dismissed or has expired: call PostEphemeral for a new one.',
  ],
  EPHEMERAL_RECIPIENT_INVALID: [
    'INVALID_ARGUMENT',
    "The recipient is not a person in this conversation: give a member's account id.",
  ],
  COMMANDS_INVALID: [
    'INVALID_ARGUMENT',
    'SetCommands takes up to 50 commands: give each a unique name, and a description of one line and up to 100 characters.',
  ],
} as const;
