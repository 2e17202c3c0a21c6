import { changesUrgent, type LogOperation } from '../commits/messages/message-operations.js';
import { firstAnnotation, type MessageCommitBuilder } from '../commits/messages/message-commit-builder.js';
import { nothingReferenced, type ReferencedMessages } from '../commits/messages/referenced-messages.js';
import type { StoredMessage } from '../message-log/message-log.js';
import type { AnnotationRecord } from '../tables/change-tables.js';
import type { MessageRecord } from '../tables/message-record.js';

/** Number of recent messages that are cached, and the maximum length of their texts. */
const remembered = 32;
const longestText = 1_000;
/** Maximum number of reactions to a cached message. */
const mostReactions = 200;

const noReactions: ReadonlyMap<string, number> = new Map();

type Known = {
  readonly stored: StoredMessage;
  readonly annotation: AnnotationRecord;
  /** All reactions by `reactionName`, with their order. */
  readonly reacted: ReadonlyMap<string, number>;
};

/** What a commit has written. */
type Written = {
  readonly appended: readonly { readonly seq: number; readonly record: MessageRecord }[];
  readonly messages: MessageCommitBuilder;
};

/**
 * Caches the last messages that this node has appended to a conversation, with their changes. Most edits and
 * reactions concern these, and then need no read before the commit. The cache is valid for one revision of
 * the conversation's head, because every change to a message also changes the head.
 */
export class RecentMessages {
  private readonly known = new Map<number, Known>();
  private revision: number | undefined;

  get size(): number {
    return this.known.size;
  }

  /**
   * The messages that these operations refer to, at this revision of the head. Undefined if they have to be
   * read from the store.
   */
  named(operations: readonly LogOperation[], revision: number | undefined): ReferencedMessages | undefined {
    const messages = new Map<number, StoredMessage>();
    const annotations = new Map<number, AnnotationRecord>();
    const reacted = new Map<string, number>();
    for (const operation of operations) {
      if (operation.type === 'delete' || operation.type === 'pin') return undefined;
      if (operation.type === 'append' ? operation.escalation : changesUrgent(operation)) return undefined;
      const seq = operation.type === 'append' ? operation.replyTo : operation.seq;
      if (seq === 0) continue;
      const known = this.revision === revision ? this.known.get(seq) : undefined;
      if (!known) return undefined;
      messages.set(seq, known.stored);
      annotations.set(seq, known.annotation);
      for (const [name, order] of known.reacted) reacted.set(name, order);
    }
    return messages.size === 0 ? nothingReferenced : { ...nothingReferenced, messages, annotations, reacted };
  }

  /** Updates the cache after a commit. `before`: the revision of the head on which the commit was based. */
  adopt({ appended, messages }: Written, before: number | undefined, revision: number): void {
    if (this.revision !== before) this.known.clear();
    this.revision = revision;
    for (const [seq, known] of messages.changesAny ? this.known : []) {
      const changed = messages.changedTo(seq, known);
      if (changed === known) continue;
      if (changed.reacted.size > mostReactions) this.known.delete(seq);
      else this.known.set(seq, changed);
    }
    for (const { seq, record } of appended) {
      if ((record.text?.length ?? 0) > longestText) continue;
      const stored = { seq, record, revision, appended: revision };
      this.known.set(seq, { stored, annotation: firstAnnotation(record), reacted: noReactions });
      const [oldest] = this.known.keys();
      if (this.known.size > remembered && oldest !== undefined) this.known.delete(oldest);
    }
  }
}
