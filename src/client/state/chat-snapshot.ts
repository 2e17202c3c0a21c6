import type { Folder } from '../../model/folder.js';
import type { ClientError } from '../client-error.js';
import type { ConversationList, ListedConversation } from '../conversations/conversation-list.js';
import type { StreamState } from '../event-stream.js';
import type { OutboxEntry } from '../outbox/outbox-entry.js';

export type ConnectionView =
  | { readonly state: 'connecting' }
  | StreamState
  /** The session has ended: the person has to log in again. */
  | { readonly state: 'ended'; readonly error: ClientError };

/** A person to whom messages are waiting, without a conversation yet. */
export type Beginning = { readonly username: string; readonly pending: number };

/** Everything that a client shows besides the open conversations. */
export type ChatSnapshot = {
  readonly connection: ConnectionView;
  /** Latest activity first; only the latest ones, until `loadMore`. */
  readonly conversations: readonly ListedConversation[];
  readonly beginnings: readonly Beginning[];
  /** Missing until `watchFolders` has loaded them on this device. */
  readonly folders?: readonly Folder[];
  /** There is a list: a server's, or what this device has kept of it. */
  readonly loaded: boolean;
  /** The list is a server's, since the session was opened. */
  readonly current: boolean;
  readonly hasMore: boolean;
  /** Some of those that are not loaded are archived. */
  readonly moreArchived?: boolean;
  /** Number of entries in the outbox that are not refused. */
  readonly waiting: number;
  readonly refused: number;
};

export function buildSnapshot(
  state: Pick<ChatSnapshot, 'connection' | 'current' | 'hasMore' | 'moreArchived'>,
  list: ConversationList,
  outbox: readonly OutboxEntry[],
): ChatSnapshot {
  const refused = outbox.filter((entry) => entry.state === 'refused').length;
  return {
    ...state,
    loaded: state.current || list.hasOld,
    conversations: list.sorted(outbox),
    beginnings: beginningsIn(outbox, list),
    ...(list.folders && { folders: list.folders }),
    waiting: outbox.length - refused,
    refused,
  };
}

function beginningsIn(outbox: readonly OutboxEntry[], list: ConversationList): readonly Beginning[] {
  const beginnings = new Map<string, Beginning>();
  for (const { target } of outbox) {
    const { conversationId, username: typed } = target;
    if (conversationId !== undefined || typed === undefined || list.with(typed)) continue;
    const name = typed.toLowerCase();
    const { username, pending } = beginnings.get(name) ?? { username: typed, pending: 0 };
    beginnings.set(name, { username, pending: pending + 1 });
  }
  return [...beginnings.values()];
}
