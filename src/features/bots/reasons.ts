import { defineReasons } from '../../chat/errors/chat-error.js';

export const botReasons = defineReasons({
  BOT_NAME_INVALID: [
    'INVALID_ARGUMENT',
    "This bot name isn't valid. Use 1 to 27 letters (a to z), numbers, periods, hyphens or underscores.",
  ],
  BOT_NAME_TAKEN: [
    'ALREADY_EXISTS',
    'A bot with this name already exists in this or another channel. Choose another name, such as ops-alerts.',
  ],
  BOT_NOT_FOUND: ['NOT_FOUND', "This channel has no bot with this name. Check the channel's list of bots."],
  BOTS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A channel can have up to 100 bots, including removed ones. Reuse the name of one of them.',
  ],
  BOT_EXTERNAL: [
    'PERMISSION_DENIED',
    'This bot belongs to another channel. Ask an owner of that channel for help.',
  ],
  BOT_NOT_AVAILABLE: [
    'NOT_FOUND',
    "No bot with this name is available. Ask an owner of the bot's channel to make it available.",
  ],
  BOT_REACH_DENIED: [
    'PERMISSION_DENIED',
    "This token only works in the bot's home channel. Ask an owner for a token that works in all of the bot's conversations.",
  ],
  BOT_SCOPE_MISSING: ['INVALID_ARGUMENT', 'Specify a scope for the token: post, read, write or manage.'],
  BOT_TOKENS_TOO_MANY: ['FAILED_PRECONDITION', 'A bot can have up to 10 tokens. Revoke one first.'],
  BOT_LOOP: [
    'FAILED_PRECONDITION',
    'Bots seem to be replying to each other in a loop: they sent the last 20 messages. Wait until a person posts, or use a bot whose tokens can only post.',
  ],
  HOOK_URL_INVALID: [
    'INVALID_ARGUMENT',
    "The server isn't allowed to call this URL. Use a public HTTPS URL without a password, or ask the server operator to allow it.",
  ],
  HOOK_EVENTS_INVALID: [
    'INVALID_ARGUMENT',
    'An outgoing webhook needs either events or a slash command. Choose one, but not both.',
  ],
  HOOK_COMMAND_INVALID: [
    'INVALID_ARGUMENT',
    "This command name isn't valid. Start with a letter, and use up to 32 lowercase letters, numbers, hyphens or underscores.",
  ],
  HOOK_COMMAND_TAKEN: [
    'ALREADY_EXISTS',
    'This channel already has a command with this name. Choose another one.',
  ],
  HOOK_NOT_FOUND: [
    'NOT_FOUND',
    "This outgoing webhook doesn't exist in this channel. Check the channel's list of bots.",
  ],
  HOOKS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A channel can have up to 50 outgoing webhooks and commands. Delete one first.',
  ],
  BUTTON_NOT_FOUND: [
    'NOT_FOUND',
    'This button or its bot was removed. Check the latest version of the message.',
  ],
  PRESSES_TOO_MANY: [
    'FAILED_PRECONDITION',
    "The bot hasn't picked up earlier button presses yet. Try again when the bot is running.",
  ],
  INTERACTION_ID_INVALID: [
    'INVALID_ARGUMENT',
    'The ID of a button press or reply must be 1 to 64 visible ASCII characters.',
  ],
  EPHEMERAL_NOT_FOUND: [
    'NOT_FOUND',
    'This reply was dismissed or has expired. Call PostEphemeral to send a new one.',
  ],
  EPHEMERAL_RECIPIENT_INVALID: [
    'INVALID_ARGUMENT',
    "The recipient isn't a person in this conversation. Use a member's account ID.",
  ],
  COMMANDS_INVALID: [
    'INVALID_ARGUMENT',
    'SetCommands accepts up to 50 commands. Each needs a unique name and a one-line description of up to 100 characters.',
  ],
});
