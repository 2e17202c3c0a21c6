import type { ContentInput } from '../../model/content/content.js';
import type { EditBase } from '../../model/edit-base.js';
import { withContent, withOwnReaction, withOwnVote } from '../rules/message-changes.js';
import { pollIn, unconfirmedContent } from '../rules/poll-changes.js';
import type { Message } from '../types.js';
import { expectedContent } from './unsent-content.js';

export type { EditBase };

/** A change of stored messages: plain data. */
export type MessageChange = { readonly conversationId: string } & (
  | {
      readonly kind: 'edit';
      readonly seq: number;
      readonly text: string;
      /** The outbox replaces `text` with its fallback. */
      readonly content?: ContentInput | undefined;
      readonly base?: EditBase | undefined;
    }
  | { readonly kind: 'react'; readonly seq: number; readonly emoji: string; readonly remove: boolean }
  | { readonly kind: 'vote'; readonly seq: number; readonly optionId: number; readonly remove: boolean }
  | { readonly kind: 'delete'; readonly seqs: readonly number[]; readonly forEveryone: boolean }
);

export function affects(
  change: MessageChange,
  { conversationId, seq }: Pick<Message, 'conversationId' | 'seq'>,
): boolean {
  if (change.conversationId !== conversationId) return false;
  return change.kind === 'delete' ? change.seqs.includes(seq) : change.seq === seq;
}

/**
 * The messages as the user sees them while changes are under way. A deletion for everyone shows only when it is done,
 * because others can read the message until then.
 */
export function withChanges(
  messages: readonly Message[],
  changes: readonly MessageChange[],
): readonly Message[] {
  return changes.reduce(
    (shown, change) =>
      shown.flatMap((message) => {
        if (!affects(change, message)) return message;
        if (change.kind === 'delete') return change.forEveryone ? message : [];
        if (message.deleted) return message;
        if (change.kind === 'react') return withOwnReaction(message, change.emoji, change.remove);
        if (change.kind === 'vote') return withOwnVote(message, change.optionId, change.remove);
        const input = expectedContent({ ...message, text: change.text, content: change.content });
        const { withoutText: _, ...rest } = withContent(
          message,
          message.content?.type === 'urgent'
            ? message.content
            : input && unconfirmedContent(input, pollIn(message)),
        );
        return { ...rest, text: change.text, ...(change.text === '' && { withoutText: true as const }) };
      }),
    messages,
  );
}
