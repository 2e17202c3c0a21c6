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
  { key: 'o', action: 'files', hint: 'download', help: 'download attached files' },
  { key: 'a', action: 'reply', hint: 'reply', help: 'reply' },
  { key: 't', action: 'thread', hint: 'thread', help: 'open the thread' },
  { key: '+', action: 'react', hint: 'react', help: 'add a reaction' },
  { key: 'e', action: 'edit', hint: 'edit', help: 'edit one of your sent or unsent messages', of: 'all' },
  { key: 'p', action: 'pin', hint: 'pin', help: 'pin or unpin' },
  { key: 'f', action: 'forward', hint: 'forward', help: 'forward' },
  {
    key: '!',
    action: 'report',
    hint: 'report',
    help: 'report to admins and moderators',
  },
  { key: 's', action: 'save', hint: 'save', help: 'add to your saved messages' },
  { key: 'v', action: 'versions', hint: 'history', help: 'view edit history' },
  { key: 'w', action: 'readers', hint: 'read by', help: 'view read receipts' },
  { key: 'm', action: 'move', hint: 'move', help: 'move into or out of a thread (channels only)' },
  { key: 'u', action: 'unread', hint: 'unread', help: 'mark as unread from this message on' },
  { key: 'l', action: 'remind', hint: 'remind me', help: 'set a reminder' },
  { key: 'x', action: 'drop', hint: 'discard', help: 'discard an unsent message', of: 'unsent' },
];

/** Its hint is always there. */
export const deleteKey = { key: 'd', hint: 'delete', help: 'delete for yourself or for everyone' };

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
