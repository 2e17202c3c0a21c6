import type { Message, MessageExtras, OutboxTarget, Target } from '../types.js';
import type { MessageChange } from './outbox-change.js';

/** The calls that the outbox makes. All throw ClientError. */
export interface OutboxSender {
  /** Stores the message, unless it is stored already. */
  send(
    request: MessageExtras & {
      readonly target: Target;
      readonly text: string;
      readonly clientMessageId: string;
      readonly knownSeq: number;
    },
    signal: AbortSignal,
  ): Promise<Message>;
  /** Replaces the text of a stored message. */
  edit(message: Message, text: string, signal: AbortSignal): Promise<Message>;
  /** Needed for `Outbox.change`. `id` is the same for each attempt. Returns the message after an edit. */
  change?(change: MessageChange, id: string, signal: AbortSignal): Promise<Message | undefined>;
  /**
   * The conversation and the last message number that the caller can see; undefined if there is no message. Never for a
   * group. With `isUrgent`, also undefined if that message is in a failing bucket.
   */
  find(
    target: OutboxTarget,
    signal: AbortSignal,
    options?: { readonly isUrgent: boolean },
  ): Promise<{ readonly conversationId: string; readonly seq: number } | undefined>;
}
