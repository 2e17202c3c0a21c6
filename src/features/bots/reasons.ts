import { defineReasons } from '../../chat/errors/chat-error.js';

export const botReasons = defineReasons({
  BOT_NAME_INVALID: [
    'INVALID_ARGUMENT',
    "A bot's name has 1 to 27 letters from A to Z, digits, dots, hyphens and underscores: choose another one.",
  ],
  BOT_NAME_TAKEN: [
    'ALREADY_EXISTS',
    'A bot of this name exists, here or in another group: choose another name, such as ops-alerts.',
  ],
  BOT_NOT_FOUND: ['NOT_FOUND', 'The group has no bot of this name: check the list of its bots.'],
  BOTS_TOO_MANY: [
    'FAILED_PRECONDITION',
    'A group can have 100 bots, including removed ones: use the name of one of them.',
  ],
  BOT_EXTERNAL: ['PERMISSION_DENIED', 'This bot belongs to another group: ask an owner of that group.'],
  BOT_NOT_AVAILABLE: [
    'NOT_FOUND',
    'No bot of this name is available: ask an owner of its group to make it available.',
  ],
  BOT_REACH_DENIED: [
    'PERMISSION_DENIED',
    "This token works only in the bot's home group: ask an owner for one that reaches all.",
  ],
  BOT_SCOPE_MISSING: ['INVALID_ARGUMENT', 'Say what the token permits: post, read, write or manage.'],
  BOT_TOKENS_TOO_MANY: ['FAILED_PRECONDITION', 'A bot can have 10 tokens: revoke one first.'],
  BOT_LOOP: [
    'FAILED_PRECONDITION',
    'The last 20 messages are from bots that can read each other, which looks like a loop: wait for a person, or use a bot whose tokens only post.',
  ],
  HOOK_URL_INVALID: [
    'INVALID_ARGUMENT',
    "The server may not call this address: give a public one with HTTPS and without a password, or ask the server's operator to allow it.",
  ],
  HOOK_EVENTS_INVALID: [
    'INVALID_ARGUMENT',
    'A hook sends either events or a slash command: choose one of the two.',
  ],
  HOOK_COMMAND_INVALID: [
    'INVALID_ARGUMENT',
    'A command has up to 32 small letters, digits, hyphens and underscores, and begins with a letter: choose another one.',
  ],
  HOOK_COMMAND_TAKEN: ['ALREADY_EXISTS', 'The group has this command already: choose another one.'],
  HOOK_NOT_FOUND: ['NOT_FOUND', 'The group has no such hook: check the list of its bots.'],
  HOOKS_TOO_MANY: ['FAILED_PRECONDITION', 'A group can have 50 hooks and commands: delete one first.'],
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
});
