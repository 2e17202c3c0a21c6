import type { Hint } from './shortcut.js';

/** What can be done to the chosen message. `use`: unfold it, vote, tick its tasks, or go on to the text. */
export type MessageAction =
  | 'use'
  | 'reply'
  | 'thread'
  | 'move'
  | 'react'
  | 'edit'
  | 'pin'
  | 'forward'
  | 'report'
  | 'save'
  | 'remind'
  | 'unread'
  | 'files'
  | 'versions'
  | 'readers'
  | 'delete'
  | 'drop';

type MessageKey = {
  readonly key: string;
  readonly action: MessageAction;
  /** In the last row, while such a message is chosen. */
  readonly hint: string;
  /** Among all keys. */
  readonly help: string;
  /** Default: messages that were sent. */
  readonly of?: 'unsent' | 'all';
};

/** The keys of the chosen message, in the order in which they are shown. */
const messageKeys: readonly MessageKey[] = [
  { key: 'o', action: 'files', hint: 'download', help: 'download its files' },
  { key: 'a', action: 'reply', hint: 'reply', help: 'reply to it' },
  { key: 't', action: 'thread', hint: 'thread', help: 'open its thread, in a group' },
  { key: '+', action: 'react', hint: 'react', help: 'react to it' },
  { key: 'e', action: 'edit', hint: 'edit', help: 'edit your own one, sent or unsent', of: 'all' },
  { key: 'p', action: 'pin', hint: 'pin', help: 'pin it or unpin it' },
  { key: 'f', action: 'forward', hint: 'forward', help: 'forward it' },
  {
    ...{ key: '!', action: 'report', hint: 'report' },
    help: 'report it to the administrators and the moderators',
  },
  { key: 's', action: 'save', hint: 'save', help: 'add it to your saved messages' },
  { key: 'v', action: 'versions', hint: 'earlier texts', help: 'see what it said before' },
  { key: 'w', action: 'readers', hint: 'who has read it', help: 'who has read it' },
  { key: 'm', action: 'move', hint: 'move', help: 'move it into a thread, or out of one' },
  { key: 'u', action: 'unread', hint: 'unread', help: 'mark it and the later ones as unread' },
  { key: 'l', action: 'remind', hint: 'remind me', help: 'be reminded of it later' },
  { key: 'x', action: 'drop', hint: 'drop', help: 'drop an unsent message', of: 'unsent' },
];

/** Its hint is always there. */
export const deleteKey = { key: 'd', hint: 'delete', help: 'delete it, for yourself or for everyone' };

const actions: ReadonlyMap<string, MessageAction> = new Map<string, MessageAction>([
  ...messageKeys.map(({ key, action }) => [key, action] as const),
  [deleteKey.key, 'delete'],
  ['delete', 'delete'],
  ['enter', 'use'],
]);

export function messageActionOf(key: string): MessageAction | undefined {
  return actions.get(key);
}

/** `except`: what can't be done to this message. */
export function messageHints(
  which: 'sent' | 'unsent',
  except: ReadonlySet<MessageAction> = new Set(),
): readonly Hint[] {
  return messageKeys
    .filter(({ of = 'sent', action }) => (of === which || of === 'all') && !except.has(action))
    .map(({ key, hint }): Hint => [key, hint]);
}

export const messageHelp: readonly Hint[] = [...messageKeys, deleteKey].map(({ key, help }): Hint => [
  key,
  help,
]);
