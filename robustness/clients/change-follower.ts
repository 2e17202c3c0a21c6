import { ConversationKind } from '../../src/api/holdfast/v1/conversation_pb.js';
import type { SubscribeResponse } from '../../src/api/holdfast/v1/message_pb.js';
import type { StreamEvent } from '../history/record.js';
import { seenState } from './change-caller.js';
import { Follower, lastText, type Beginning, type FollowerParts } from './follower.js';

/**
 * Keeps a copy of conversations in which messages change. Begins with their first messages, and resumes with
 * a token.
 */
export class ChangeFollower extends Follower {
  private chain = '';
  /** Whether the server has asked it to read the conversations again. */
  private isOutdated = false;

  constructor(
    parts: FollowerParts,
    private readonly conversations: readonly string[],
  ) {
    super(parts);
  }

  protected override begin(): Beginning {
    const kinds = [ConversationKind.DIRECT, ConversationKind.GROUP];
    const about = 'changes' as const;
    if (this.token !== '' && !this.isOutdated) {
      const call = { chain: this.chain, from: 'token' as const, about };
      return { call, message: { kinds, changes: true, resumeToken: this.token } };
    }
    this.chain = this.parts.recorder.nextId();
    this.isOutdated = false;
    this.lasts.clear();
    const cursors = Object.fromEntries(this.conversations.map((id) => [id, 0n]));
    return { call: { chain: this.chain, from: 'start', about }, message: { kinds, changes: true, cursors } };
  }

  protected override see({ event }: SubscribeResponse): StreamEvent {
    switch (event.case) {
      case 'message':
        if (event.value.text.startsWith(lastText)) this.lasts.add(event.value.conversationId);
        return { kind: 'state', state: seenState(event.value) };
      case 'messageChanged':
        return event.value.message
          ? { kind: 'state', state: seenState(event.value.message) }
          : { kind: 'heartbeat' };
      case 'messageMarked': {
        const { conversationId, seq, pinned, reactions, reacted } = event.value;
        return {
          kind: 'marked',
          conversation: conversationId,
          seq: Number(seq),
          pinned,
          reactions: reactions.map(({ emoji, count }) => ({ emoji, count })),
          reacted: reacted.map(({ emoji, accountId, removed }) => ({ emoji, account: accountId, removed })),
        };
      }
      case 'messageDeleted': {
        const { conversationId, seqs } = event.value;
        return { kind: 'erased', conversation: conversationId, seqs: seqs.map(Number) };
      }
      case 'resync':
        this.isOutdated = true;
        return { kind: 'resync', conversation: event.value.conversationId };
      default:
        return { kind: 'heartbeat' };
    }
  }
}
