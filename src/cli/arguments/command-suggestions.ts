import type { Command } from 'commander';
import { printable } from '../../client/display-text/printable.js';
import { nearest } from '../../platform/text/nearest.js';
import { shellWord } from '../../platform/text/shell-word.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { findCommand } from './find-command.js';
import { KnownOptions } from './known-options.js';

/** Names of commands in other programs, with the names here. */
const commonNames = new Map(
  Object.entries({
    inbox: 'read --unread',
    unread: 'read --unread',
    new: 'read --unread',
    chats: 'conversations',
    list: 'conversations',
    ls: 'conversations',
    messages: 'conversations',
    history: 'read',
    show: 'read',
    find: 'search',
    grep: 'search',
    people: 'account list',
    users: 'account list',
    contacts: 'account list',
    register: 'account create',
    signup: 'account create',
    passwd: 'account password',
    password: 'account password',
    signin: 'login',
    signout: 'logout',
    message: 'send',
    say: 'send',
    write: 'send',
    reply: 'send --reply-to',
    upload: 'send --file',
    attach: 'send --file',
    follow: 'watch',
    listen: 'watch',
    tail: 'watch',
    server: 'serve',
    start: 'serve',
    nodes: 'status',
    health: 'status',
    servers: 'help servers',
    scripting: 'help scripting',
    workspace: 'admin',
    version: '--version',
    group: 'channel',
    groups: 'channel list',
    channels: 'channel list',
    room: 'channel',
    rooms: 'channel list',
    join: 'channel join',
    leave: 'channel leave',
    part: 'channel leave',
    members: 'channel members',
    invite: 'channel invite',
    topic: 'channel set --topic',
    device: 'devices',
    sessions: 'devices',
    settings: 'account',
    details: 'channel show',
    waiting: 'outbox',
    later: 'schedule',
    vote: 'poll vote',
    acknowledge: 'ack',
    unpin: 'pin --remove',
    'unpin-conversation': 'pin-conversation --remove',
    unarchive: 'archive --remove',
    unsave: 'save --remove',
    unreact: 'react --remove',
    threads: 'thread list',
    topics: 'thread list',
    webhook: 'bot create',
    webhooks: 'bot list',
    notifications: 'mute',
    dnd: 'quiet now',
    snooze: 'quiet now',
    '2fa': 'account codes',
    mfa: 'account codes',
    totp: 'account codes',
    'quiet on': 'quiet now',
    'quiet off': 'quiet end',
    'quiet stop': 'quiet end',
    'thread reply': 'send --thread',
    'thread create': 'send --title',
    'thread new': 'send --title',
    'thread show': 'thread read',
    'thread unfollow': 'thread leave',
    'bot add': 'bot create',
    'bot webhook': 'bot create',
    'account 2fa': 'account codes',
    'account mfa': 'account codes',
    'account totp': 'account codes',
    'channel new': 'channel create',
    'channel make': 'channel create',
    'channel find': 'channel list',
    'channel search': 'channel list',
    'channel ls': 'channel list',
    'channel details': 'channel show',
    'channel links': 'channel invitations',
    'channel info': 'channel show',
    'channel settings': 'channel show',
    'channel who': 'channel members',
    'channel people': 'channel members',
    'channel kick': 'channel remove',
    'channel ban': 'channel remove --ban',
    'channel promote': 'channel role',
    'channel edit': 'channel set',
    'channel update': 'channel set',
    'channel change': 'channel set',
    'channel rename': 'channel set --title',
    'channel description': 'channel set --topic',
    'channel topic': 'channel set --topic',
    'channel quit': 'channel leave',
    'channel exit': 'channel leave',
    'channel link': 'channel invite',
    'channel uninvite': 'channel revoke',
    'account add': 'account create',
    'poll new': 'poll create',
    'poll results': 'poll show',
    'account new': 'account create',
    'account find': 'account list',
    'account search': 'account list',
    'account info': 'account show',
    'account remove': 'account delete',
    'account passwd': 'account password',
  }),
);

const callsHint = 'Calls are only available in the web app. Open your workspace in a browser.';

/** What only the page can do. */
const pageOnly = new Map(Object.entries({ call: callsHint, calls: callsHint }));

/** Arguments before which the second word of a command is missing. */
const shortCuts: readonly (readonly [first: string, argument: RegExp, command: string])[] = [
  ['quiet', /^\d+[a-z]+$/i, 'quiet now'],
  ['quiet', /^\d[\d:apm]*-\d/i, 'quiet hours'],
  ['thread', /^#/, 'thread list'],
  ['channel', /^#/, 'channel show'],
  ['poll', /^#/, 'poll create'],
  ['bot', /^#/, 'bot list'],
];

/** Throws CliError with a suggestion if a command has another name here, even if it is misspelt. */
export function requireKnownName(program: Command, words: readonly string[]): void {
  const options = new KnownOptions(program);
  const at = options.skip(words, 0);
  const [first = '', second = ''] = [words[at], words[options.skip(words, at + 1)]];
  const found = findCommand(program, first);
  const group = found && found.commands.length > 0 ? found : undefined;
  const name = group ? second : first;
  const commands = (group ?? program).commands.map((command) => command.name());
  if (name === '' || name === 'help' || commands.includes(name)) return;
  const typed = group ? `${first} ${second}` : first;
  const start = group ? `${first} ` : '';
  if (pageOnly.has(typed))
    throw new CliError(exitStatus.usage, `unknown command '${typed}'`, { hint: pageOnly.get(typed) });
  // The parser itself suggests commands with similar names.
  const meant =
    commonNames.get(start + name) ??
    completed(first, second) ??
    (nearest(name, commands).length > 0 ? undefined : misspelt(start, name));
  if (meant === undefined) return;
  const hint = `Did you mean ${meant}? (add --help for usage)`;
  throw new CliError(exitStatus.usage, `unknown command '${typed}'`, {
    hint,
    details: { suggestions: [meant] },
  });
}

function completed(first: string, argument: string): string | undefined {
  const [, , command] = shortCuts.find(([word, form]) => word === first && form.test(argument)) ?? [];
  return command && `${command} ${shellWord(printable(argument))}`;
}

/** Compares only the last word: a long first one would make any short word seem similar. */
function misspelt(start: string, name: string): string | undefined {
  const names = [...commonNames.keys()].filter((key) => key.startsWith(start));
  const [near] = nearest(
    name,
    names.map((key) => key.slice(start.length)),
  );
  return near && commonNames.get(start + near);
}
