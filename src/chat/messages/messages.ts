import type { ContentInput } from '../../model/content/content.js';
import type { Thread } from '../../model/threads.js';
import type {
  Kinds,
  Message,
  Page,
  PageRequest,
  Target,
  MessageRequest,
  TimeLimit,
} from '../context/types.js';
import type { ThreadSupport } from '../threads/threads.js';
import type { SendTurn } from '../writer/send-order.js';
import type { EncryptedText } from './encrypted-text.js';

export type SendRequest = {
  readonly target: Target | undefined;
  /** With the id of a direct conversation: the other person's account, so that this can be its first message. */
  readonly peerId?: string;
  readonly text: string;
  /** A poll or a call, in place of `text`, or the urgency of `text`. */
  readonly content?: ContentInput | undefined;
  /** In an encrypted conversation, in place of `text`. */
  readonly encrypted?: EncryptedText | undefined;
  readonly clientMessageId: string;
  readonly knownSeq: number | undefined;
  /** Number of the message that this one replies to, in the same conversation; 0 or missing: none. */
  readonly replyTo?: number;
  /** Does not notify the author of that message. */
  readonly quietly?: boolean;
  /** Forwards the text and files of a message that the caller can read. `text` must be empty then. */
  readonly forward?: MessageRequest | undefined;
  /** The caller's own files. `text` can be empty with them. */
  readonly fileIds?: readonly string[];
  /** Number of the first message, or of any answer, of the thread to answer in; 0 or missing: none. */
  readonly threadSeq?: number;
  /** Shows the answer in the conversation too. */
  readonly alsoToGroup?: boolean;
  /** In a group: begins a thread with this title. */
  readonly title?: string;
  /** An urgent message's sender will report a recovery, so the message stays listed as unresolved until then. */
  readonly isFiring?: boolean;
  /** It is stored in a full store too. Only for the message of an alert that has been accepted, which bounds their number. */
  readonly usesReserve?: boolean;
  readonly limit?: TimeLimit;
  readonly turn?: SendTurn;
};

export type ListMessagesRequest = PageRequest & {
  readonly target: Target | undefined;
  readonly beforeSeq: number | undefined;
  readonly afterSeq: number | undefined;
  /** Leaves out answers that are only in their threads, and returns the threads that the messages begin. */
  readonly threads?: boolean;
  /** The same for a direct conversation. */
  readonly directThreads?: boolean;
  /** Also reads a group that allows it before joining. */
  readonly preview?: boolean;
};

export type MessagePage = Page<Message> & { readonly threads?: readonly Thread[] };

/** Where the client shows threads, lists answers by the positions in their threads, and only of followed ones. */
export type ListUnreadRequest = PageRequest & ThreadSupport & { readonly kinds?: Kinds };

export type DeleteMessagesRequest = {
  readonly conversationId: string;
  readonly seqs: readonly number[];
  readonly forEveryone: boolean;
};
