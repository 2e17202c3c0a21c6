import type { Folder } from '../../model/folder.js';
import type { ListedConversation } from '../conversations/conversation-list.js';
import type { WindowState } from '../conversations/message-window.js';
import type { StreamPosition } from '../event-stream.js';
import { needsDecrypting } from '../rules/encrypted-messages.js';
import { threadKey } from '../rules/thread-key.js';
import type { Message, Profile, Thread, Time } from '../types.js';
import { parseCached } from './parse-cached.js';

// What a device keeps of a session, so that it is there at once the next time, also without a server. Plain data.

/** Where somebody reads: a message, and the number of pixels from the top of the list to its own. */
export type Place = { readonly seq: number; readonly top: number };

/** Parts of a conversation, as they were at the stream position of `CachedOverview`. */
export type CachedTimeline = {
  readonly conversationId: string;
  /** These are the answers of the thread with this root. */
  readonly threadSeq?: number | undefined;
  /** The other person, if the conversation was opened by that name. */
  readonly username?: string | undefined;
  /** The latest messages, if they were loaded. */
  readonly latest?: WindowState | undefined;
  /** What was shown, if the place is not among the latest messages. */
  readonly shown?: WindowState | undefined;
  /** Undefined at the end of the conversation. */
  readonly place?: Place | undefined;
  /** Everything was read when it was closed. Not set while it is open. */
  readonly wasRead?: boolean;
  /** Other messages to which these reply. */
  readonly quoted: readonly Message[];
  /** The threads that these begin or are in. */
  readonly threads?: readonly Thread[];
};

export type CachedOverview = {
  /** Data of other formats is ignored. */
  readonly format: number;
  readonly time: Time;
  /** Where the event stream continues, which brings what has changed since. */
  readonly position: StreamPosition;
  readonly conversations: readonly ListedConversation[];
  readonly folders?: readonly Folder[];
  /** The people in the conversations, with their names and pictures. */
  readonly profiles: readonly Profile[];
  readonly blocked: BlockedIds;
  /** Read cursors that no server has yet, by `threadKey`. */
  readonly read: readonly (readonly [key: string, seq: number])[];
  /** Names of the kept timelines, the most recently used one last. */
  readonly used: readonly string[];
  /** Ids of conversations with a message that only the answer to a send has told. */
  readonly unconfirmed: readonly string[];
};

export type BlockedIds = { readonly ids: readonly string[]; readonly names: readonly string[] };

export type CachedChat = { readonly overview: CachedOverview; readonly timelines: readonly CachedTimeline[] };

/** Maximum number of messages of a conversation that are kept. */
const mostMessages = 100;
/** About the maximum number of characters in them. */
const mostCharacters = 200_000;

/** The part of a window that is kept: messages around this number, by default the newest ones. */
function keptPart({ messages, hasOlder, hasNewer }: WindowState, seq = Infinity): WindowState {
  const { length } = messages;
  let to = messages.findLastIndex((message) => message.seq <= seq) + 1;
  let from = to;
  let characters = 0;
  while (to - from < mostMessages && characters < mostCharacters && to - from < length) {
    // As many before as after it, as long as there are.
    const isBefore = from > 0 && (to === length || (to - from) % 2 === 0);
    characters += messages[isBefore ? (from -= 1) : to++]?.text.length ?? 0;
  }
  if (to - from === length) return { messages, hasOlder, hasNewer };
  return {
    messages: messages.slice(from, to),
    hasOlder: hasOlder || from > 0,
    hasNewer: hasNewer || to < length,
  };
}

export function messagesIn({ shown, latest }: Pick<CachedTimeline, 'shown' | 'latest'>): readonly Message[] {
  return [...(shown?.messages ?? []), ...(latest?.messages ?? [])];
}

/** The parts of a timeline that are kept. */
export function cachedWindows(
  state: WindowState,
  latest: WindowState | undefined,
  place: Place | undefined,
): Pick<CachedTimeline, 'shown' | 'latest'> {
  const end = latest && keptPart(latest);
  const isAtEnd = place === undefined || end?.messages.some(({ seq }) => seq === place.seq) === true;
  return { latest: end, ...(!(end && isAtEnd) && { shown: keptPart(state, place?.seq) }) };
}

/** To be increased when kept data can't be shown any more. */
export const cacheFormat = 3;
/** The same format, as older clients marked it if it had an encrypted conversation. */
const encryptedCacheFormat = 1_003;

/** IDs of the conversations with messages that should be decrypted again. */
export function undecryptedIn({ overview, timelines }: CachedChat): string[] {
  const messages = [
    ...overview.conversations.map(({ lastMessage }) => lastMessage),
    ...timelines.flatMap((one) => [...messagesIn(one), ...one.quoted]),
  ];
  return messages.flatMap((one) => (one && needsDecrypting(one) ? one.conversationId : []));
}

/** Where a device keeps texts by their names. All of them belong to one state, so they are written together. */
export interface CacheStore {
  load(): Promise<ReadonlyMap<string, string>>;
  /**
   * Replaces some texts; undefined removes one. Returns false if another tab has written since: then nothing was written, and
   * the next call has to give all of them. `isWhole`: removes the others.
   */
  save(texts: ReadonlyMap<string, string | undefined>, isWhole: boolean): Promise<boolean>;
  /** Removes all texts. */
  clear(): Promise<void>;
  /** Whether this tab is the one to keep what it shows, if several are open. */
  readonly isInFront: () => boolean;
}

/** Name of the text with the overview. Timelines have `cacheKey`. */
export const overviewName = 'overview';

export function cacheKey({ conversationId, threadSeq }: CachedTimeline): string {
  return threadKey(conversationId, threadSeq);
}

/** Undefined if there is nothing that can be used. */
export function parseCache(texts: ReadonlyMap<string, string>): CachedChat | undefined {
  const text = texts.get(overviewName);
  const overview = text === undefined ? undefined : (parseCached(text) as CachedOverview);
  if (!overview || ![cacheFormat, encryptedCacheFormat].includes(overview.format)) return undefined;
  const timelines = overview.used.flatMap((id) => texts.get(id) ?? []);
  return { overview, timelines: timelines.map((one) => parseCached(one) as CachedTimeline) };
}
