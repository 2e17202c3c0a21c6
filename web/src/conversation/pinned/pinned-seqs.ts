import type { ChatEvent, Message } from '../../../../src/client/types.js';

/** The numbers of a conversation's pinned messages, so that events tell when to load these messages again. */
export class PinnedSeqs {
  /** Undefined until they are loaded. */
  private seqs: ReadonlySet<number> | undefined;

  constructor(private readonly conversationId: string) {}

  set(messages: readonly Pick<Message, 'seq'>[]): void {
    this.seqs = new Set(messages.map(({ seq }) => seq));
  }

  /** Whether the pinned messages have changed. */
  apply(event: ChatEvent): boolean {
    const { conversationId: id, seqs } = this;
    const about = event.type === 'messageChanged' ? event.message : event;
    if (!('conversationId' in about)) return false;
    if (about.conversationId !== id) return event.type === 'resync' && about.conversationId === undefined;
    if (!seqs) return true;
    switch (event.type) {
      case 'messageMarked': {
        const { seq, pinned } = event;
        if (pinned === seqs.has(seq)) return false;
        // Note it now: it can change again while the messages are being loaded.
        this.seqs = new Set(pinned ? [...seqs, seq] : [...seqs].filter((one) => one !== seq));
        return true;
      }
      case 'messageChanged':
        return event.message.pinned === true || seqs.has(event.message.seq);
      case 'messageDeleted':
        return event.seqs.some((seq) => seqs.has(seq));
      default:
        return event.type === 'resync';
    }
  }
}
