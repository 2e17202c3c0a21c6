import { defineReasons } from '../../../chat/errors/chat-error.js';

export const botReasons = defineReasons({
  BOT_NAME_INVALID: [
    'INVALID_ARGUMENT',
    "This bot name isn't valid. It must be 1 to 27 characters long. Use only letters a to z, numbers, periods, hyphens and underscores.",
  ],
  BOT_NAME_TAKEN: [
    'ALREADY_EXISTS',
    'A bot with this name already exists in this or another channel. Choose another name, such as ops-alerts.',
  ],
  BOT_NOT_FOUND: ['NOT_FOUND', "This channel has no bot with this name. Check the channel's list of bots."],
  BOTS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A channel can have up to 100 bots, and removed bots count toward this limit. Reuse the name of a removed bot.',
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
    "The last 20 messages all came from bots, which may be replying to each other in a loop. Wait until a person posts, or use a bot that doesn't read the channel.",
  ],
  HOOK_URL_INVALID: [
    'INVALID_ARGUMENT',
    "The server isn't allowed to call this URL. Use a public HTTPS URL that doesn't contain a password, or ask the server operator to allow this URL.",
  ],
  HOOK_EVENTS_INVALID: [
    'INVALID_ARGUMENT',
    'Specify what triggers this outgoing webhook: either events or a slash command, but not both.',
  ],
  HOOK_COMMAND_INVALID: [
    'INVALID_ARGUMENT',
    "This command name isn't valid. It must start with a letter and can be up to 32 characters long. Use only lowercase letters, numbers, hyphens and underscores.",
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
    'The bot has too many button presses waiting. Try again when the bot is running.',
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
    'SetCommands accepts up to 50 commands. Each needs a unique name and a description. A description must be one line of up to 100 characters.',
  ],
});
